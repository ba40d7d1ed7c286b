/** The checker that every report of a planted bug passes through must be able to fail. Version 1.0.0 gave such reports. */
import { expect, test } from 'vitest';
import { bugText } from '../../cli/search/bug-text';
import { Terminal } from '../../../cli/terminal';
import type { FullReport, ReportEvent } from '../../core/pkg/raft_debugger.js';
import { contradictionsIn, expectConsistent, expectConsistentOutput } from '../programs/contradictions';
import { printedReports } from '../programs/printed-reports';

const DENIED: FullReport = {
  title: 'No progress',
  headline: 'From 1.000 s to 11.000 s, no election has a winner.',
  rule:
    'Peer 1 and Peer 2 deny each other their votes, even in terms in which they vote for nobody else. ' +
    'Adopt a higher term and clear the vote before you decide, and grant the vote to an equal log too.',
  manual: 'rules.html#no-progress',
  excerpts: [],
  facts: [],
  goroutines: [],
  events: [],
  logs: {
    head: ['', 'term', 'role', 'commit', '1', '2'],
    rows: [
      ['Peer 0', '1', 'leader', '2', 't1 101', 't1 102'],
      ['Peer 1', '24', '', '1', 't1 101', ''],
      ['Peer 2', '24', '', '1', 't1 101', ''],
    ],
    marked: [],
  },
};

const wins = (seconds: number, term: number): ReportEvent => ({
  at: seconds * 1e6,
  kind: 'election',
  text: `Peer 1 becomes the leader of term ${term}.`,
});

function inHandler(lastLogTerm: number, shown: string): FullReport {
  const place = { file: 'raft/raft.go', line: 150, function: 'RequestVote' };
  const facts = [
    `Peer 2 was handling RequestVote{Term: 24, LastLogIndex: 1, LastLogTerm: ${lastLogTerm}} from Peer 1.`,
    `State of ${shown}: term 1, leader, commitIndex 2.`,
  ];
  return { ...DENIED, excerpts: [{ place, lines: [], facts }] };
}

test('a report must not deny the winners in its timeline', () => {
  const summary = [
    'From 1.000 s until the failure at 11.000 s, the cluster spent 10.000 s without a leader.',
  ];

  expect(contradictionsIn({ ...DENIED, events: [wins(0.4, 1)] }, { summary })).toEqual([]);
  expect(contradictionsIn({ ...DENIED, events: [wins(0.4, 1), wins(9, 20)] }, { summary })).toEqual([
    '"no election has a winner", but: Peer 1 becomes the leader of term 20.',
    '"spent 10.000 s without a leader.", but: Peer 1 becomes the leader of term 20.',
  ]);
});

test('a report must not blame the voter for a false request, nor show a replica that takes no part', () => {
  expect(contradictionsIn(inHandler(1, 'Peer 2'))).toEqual([]);
  expect(contradictionsIn(inHandler(0, 'Peer 0'))).toEqual([
    '"Peer 1 and Peer 2 deny each other", but the state is that of Peer 0',
    'the voter is blamed, but the last entry of Peer 1 has term 1',
  ]);
  expect(() => expectConsistent(inHandler(0, 'Peer 2'))).toThrow('contradicts itself');
});

test.each([
  [
    'Peer 0 leads term 1 with votes from 1 of 3 replicas.',
    'Peer 0 leads term 2 with votes from 1 of 3 replicas.',
  ],
  [
    'Peer 0 commits entry 2, which only 1 of 3 replicas holds.',
    'Peer 0 commits entry 1, which only 1 of 3 replicas holds.',
  ],
  [
    'Peer 1 asks for votes with lastLogTerm 0, although its log ends with entry 1 of term 1.',
    'Peer 0 asks for votes with lastLogTerm 0, although its log ends with entry 1 of term 1.',
  ],
])('a headline must agree with the table: %s', (right, wrong) => {
  expect(contradictionsIn({ ...DENIED, headline: right, rule: '' })).toEqual([]);
  expect(contradictionsIn({ ...DENIED, headline: wrong, rule: '' })).toHaveLength(1);
});

function printed(label: string, report: FullReport): string {
  const printing = { terminal: new Terminal({}), pathOf: (file: string) => file, isVerbose: false };
  return bugText(label, { ...report, cluster: '3 peers.', notes: ['A note.'] }, [], printing);
}

test.each([
  ['none', inHandler(1, 'Peer 2'), 0],
  ['the timeline', { ...DENIED, events: [wins(0.4, 1), wins(9, 20)] }, 1],
  ['the state and the request', inHandler(0, 'Peer 0'), 2],
  ['the table', { ...DENIED, headline: 'Peer 0 commits entry 1, which only 1 of 3 replicas holds.' }, 1],
])('a printed report keeps its contradictions: %s', (_, report, count) => {
  const [read] = printedReports(printed('bug 1 of 1', report));

  expect(read!.report.logs).toEqual(report.logs);
  expect(contradictionsIn(read!.report)).toEqual(contradictionsIn(report));
  expect(contradictionsIn(read!.report)).toHaveLength(count);
});

test("the command line's output fails with a contradiction, as text and as JSON", () => {
  const report = { ...DENIED, headline: 'Nothing is committed.', rule: 'Look.', events: [wins(9, 20)] };
  const summary = [
    'From 1.000 s until the failure at 11.000 s, the cluster spent 10.000 s without a leader.',
  ];
  const text = printed('Finding 1 (possibly unrelated)', report);
  const explanation = { result: 'explained', groups: [{}], summary, reports: [{ report }] };

  expect(() => expectConsistentOutput(text)).not.toThrow();
  expect(() => expectConsistentOutput(`Why T failed\n  ${summary[0]!}\n\n${text}`)).toThrow(
    'contradicts itself',
  );
  expect(() => expectConsistentOutput(JSON.stringify({ failure: { explanation } }))).toThrow(
    'contradicts itself',
  );
  expect(() => expectConsistentOutput(printed('Problem 1', report))).toThrow('cannot read');
});
