/**
 * No report may contradict its own evidence. The tests and the benches that run planted bugs pass every report through
 * this. It reads a report as a student does: its sentences, its timeline, its states and its table of logs.
 */
import type { FullReport, LogTable, TestExplanation } from '../../core/pkg/raft_debugger.js';
import type { FoundSchedule } from '../../grading/found-schedule';
import { fullReportOf } from '../../grading/full-report';
import type { Program } from '../../../src/files/program';
import { printedReports } from './printed-reports';

interface Event {
  at: number;
  text: string;
}

/** Each claim, with an event that must not lie in the period that the claim is about. */
const EXCLUDED: [claim: RegExp, event: RegExp][] = [
  [/no election has a winner|end in a split vote|nobody starts an election/, /becomes the leader/],
  [/spent [\d.]+ s without a leader\./, /becomes the leader/],
  [/sends? no AppendEntries|(nobody|no winner) sends (AppendEntries|a heartbeat)/, /receives AppendEntries/],
  [/no server ever stores it/, /applies the write/],
  [/It received no reply/, /attempt \d+, .* (receives a reply|returns)/],
];

function againstTimeline(claims: string, events: Event[]): string[] {
  const period = /From ([\d.]+) s (?:to|until the failure at) ([\d.]+) s/.exec(claims);
  const [from, to] = period ? [Number(period[1]) * 1e6, Number(period[2]) * 1e6] : [-1, Infinity];
  // The times in a sentence are rounded.
  const during = events.filter(({ at }) => at > from + 1000 && at < to);

  return EXCLUDED.flatMap(([claim, excluded]) => {
    const said = claim.exec(claims);
    const event = during.find(({ text }) => excluded.test(text));
    return said && event ? [`"${said[0]}", but: ${event.text}`] : [];
  });
}

/** One replica in a report's table. A number that the table lacks is NaN, so every comparison with it is false. */
class Row {
  readonly #cells: Map<string, string>;

  constructor(head: string[], cells: string[]) {
    this.#cells = new Map(head.map((heading, nth) => [heading, cells[nth] ?? '']));
  }

  get name(): string {
    return this.#cells.get('')!;
  }

  get role(): string {
    return this.#cells.get('role')!;
  }

  get term(): number {
    return Number.parseInt(this.#cells.get('term') ?? '');
  }

  get commit(): number {
    return Number.parseInt(this.#cells.get('commit') ?? '');
  }

  /** Empty if the log is shorter, and undefined if the table does not show that index. */
  entry(index: number): string | undefined {
    return this.#cells.get(String(index));
  }

  get lastTerm(): number {
    const entries = [...this.#cells].filter(([heading, cell]) => /^(\d+|last)$/.test(heading) && cell !== '');
    return Number(/\bt(\d+)/.exec(entries.at(-1)?.[1] ?? '')?.[1]);
  }
}

const rowsOf = (table: LogTable | undefined): Row[] =>
  table?.rows.map((cells) => new Row(table.head, cells)) ?? [];

const copiesOf = (index: number, owner: Row, all: Row[]): number =>
  owner.entry(index) ? all.filter((row) => row.entry(index) === owner.entry(index)).length : NaN;

const lacks = (row: Row, index: number, term: number): boolean =>
  row.entry(index) !== undefined && row.entry(index)!.split(' ')[0] !== `t${term}`;

const isOther = (shown: number, said: number): boolean => shown < said || shown > said;

/** Each claim about a replica, whose name stands in place of WHO, and when the table contradicts the claim's numbers. */
const REFUTED: [claim: string, isRefuted: (row: Row, numbers: [number, number], all: Row[]) => boolean][] = [
  // A thread may act on a term after its replica has left it.
  ['WHO leads term (\\d+)', (row, [term]) => row.term < term],
  ['WHO votes for .* in term (\\d+), but already', (row, [term]) => row.term < term],
  ['WHO votes for .* but stays in term (\\d+)', (row, [term]) => isOther(row.term, term)],
  ['WHO goes back from term (\\d+)', (row, [term]) => row.term >= term],
  ['the leader WHO', (row) => row.role === 'down'],
  [
    'WHO commits entry (\\d+), which only (\\d+) of',
    (row, [index, holders], all) => row.commit < index || copiesOf(index, row, all) > holders,
  ],
  [
    'holds entry (\\d+) \\((\\d+) of \\d+ replicas\\), but the leader WHO does not raise',
    (row, [index, holders], all) => row.commit >= index || copiesOf(index, row, all) < holders,
  ],
  [
    'WHO leads term \\d+ and commits entry (\\d+) of term (\\d+)',
    (row, [index, term]) => lacks(row, index, term),
  ],
  [
    'WHO asks for votes .* its log ends with entry (\\d+) of term (\\d+)',
    (row, [index, term]) => lacks(row, index, term) || Boolean(row.entry(index + 1)),
  ],
  [
    'WHO sends prevLogIndex .* its entry (\\d+) has term (\\d+)',
    (row, [index, term]) => lacks(row, index, term),
  ],
];

function againstTable(claims: string, rows: Row[]): string[] {
  const found: string[] = [];
  for (const [claim, isRefuted] of REFUTED) {
    for (const row of rows) {
      const said = new RegExp(claim.replace('WHO', `\\b${row.name}\\b`)).exec(claims);
      if (said && isRefuted(row, [Number(said[1]), Number(said[2])], rows))
        found.push(`"${said[0]}", but the table shows otherwise`);
    }
  }
  return found;
}

/** The state beside the marked line must be that of a replica which the claim names. */
function againstState({ headline, excerpts, facts }: FullReport, claims: string, rows: Row[]): string[] {
  const allFacts = [...facts, ...excerpts.flatMap((excerpt) => excerpt.facts)];
  const leads = allFacts.find((fact) => /^State of [^:]+: term \d+, leader/.test(fact));
  if (leads && claims.includes('has been a candidate')) return [`"has been a candidate", but: ${leads}`];

  // An earlier cause has its own introduction, and may lie in any replica.
  const isAboutOne =
    rows.some(({ name }) => headline.startsWith(name)) && !excerpts.some(({ intro }) => intro);
  const ofElection = /(?:Peer|Server) \d (?:and (?:Peer|Server) \d deny each other|asks for votes with)/;
  const named = ofElection.exec(claims)?.[0] ?? (isAboutOne ? headline : undefined);
  if (named === undefined) return [];

  return allFacts.flatMap((fact) => {
    const shown = /^State of ([^:]+):/.exec(fact)?.[1];
    return shown && !named.includes(shown) ? [`"${named}", but the state is that of ${shown}`] : [];
  });
}

/** A voter cannot be at fault for its answer to a request that misstates the candidate's last term. */
function againstRequest({ title, excerpts }: FullReport, claims: string, rows: Row[]): string[] {
  const isAboutVoter = title === 'Vote for an older log' || claims.includes('deny each other their votes');
  const doubtsVoter = claims.includes('Check both the request') || excerpts[0]?.intro !== undefined;
  if (!isAboutVoter || doubtsVoter) return [];

  return excerpts
    .flatMap(({ facts }) => facts)
    .flatMap((fact) => {
      const request = /was handling \w+\{.*last_?log_?term: (-?\d+).* from (.+)\.$/i.exec(fact);
      const candidate = rows.find(({ name }) => name === request?.[2]);
      // Only a later leader can have changed the candidate's log since.
      if (!request || !candidate || rows.some((row) => row.role === 'leader' && row.term >= candidate.term))
        return [];
      return isOther(candidate.lastTerm, Number(request[1]))
        ? [`the voter is blamed, but the last entry of ${candidate.name} has term ${candidate.lastTerm}`]
        : [];
    });
}

/** Our services keep their clerks in client.go. */
function againstLayer({ title, headline, excerpts }: FullReport): string[] {
  const file = excerpts[0]?.place.file;
  if (!file || title === 'Stuck call') return [];

  const otherLayer = file.endsWith('client.go') ? 'In the service' : 'In the clerk';
  return headline.startsWith(otherLayer) ? [`"${otherLayer}", but the line is in ${file}`] : [];
}

/** What only a recorded test has: the sentences above its reports, and a service's lines in place of events. */
interface Surroundings {
  summary?: string[];
  story?: Event[] | undefined;
}

export function contradictionsIn(
  report: FullReport,
  { summary = [], story = [] }: Surroundings = {},
): string[] {
  const claims = `${report.headline} ${report.rule ?? ''}`;
  const events = [...report.events.filter(({ kind }) => kind !== 'bug'), ...story];
  const rows = rowsOf(report.logs);

  return [
    ...[claims, ...summary].flatMap((text) => againstTimeline(text, events)),
    ...againstTable(claims, rows),
    ...againstState(report, claims, rows),
    ...againstRequest(report, claims, rows),
    ...againstLayer(report),
  ];
}

/** This throws by itself, since the benches run without vitest. */
export function expectConsistent(report: FullReport, surroundings?: Surroundings): void {
  const found = contradictionsIn(report, surroundings);
  if (found.length > 0)
    throw new Error(`A report contradicts itself: ${found.join('; ')}\n${JSON.stringify(report, null, 1)}`);
}

export function expectConsistentBug<Found extends FoundSchedule | null | undefined>(
  program: Program,
  found: Found,
): Found {
  const report = found && fullReportOf(found, program.files);
  if (report) expectConsistent(report);
  return found;
}

export function expectConsistentExplanation(explanation: TestExplanation): TestExplanation {
  // With several groups, a sentence of the summary may be about another one.
  const summary = explanation.groups.length === 1 ? explanation.summary : [];
  for (const { report, story } of [...explanation.reports, ...(explanation.leads ?? [])])
    expectConsistent(report, { summary, story: story?.lines });
  return explanation;
}

/** `test` and `check` put their explanations at different depths. */
function explanationsIn(json: unknown): TestExplanation[] {
  if (typeof json !== 'object' || json === null) return [];
  if ('result' in json && json.result === 'explained') return [json as unknown as TestExplanation];
  return Object.values(json).flatMap(explanationsIn);
}

/** Takes what `search`, `test` or `check` has printed, as text or with `--json`. */
export function expectConsistentOutput(stdout: string): void {
  if (!stdout.startsWith('{')) {
    for (const { report, summary } of printedReports(stdout)) expectConsistent(report, { summary });
    return;
  }

  // Several programs get one line each.
  for (const json of stdout.split(/^(?=\{)/m))
    explanationsIn(JSON.parse(json)).forEach(expectConsistentExplanation);
}
