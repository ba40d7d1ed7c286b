/** The summary and "Why?" agree on the leader, the majority and lasting trouble. */
import { expect, test } from 'vitest';
import { fieldOf } from '../../../src/engine/protocol/packed';
import { REPLICA, type Action } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { NOTES } from '../../../src/stage/replicas/role-label';
import { textOf } from '../../../src/stage/steps/sentence';
import { summaryOf } from '../../../src/stage/guide/summary';
import { newRun } from '../../../src/state/run/scenarios';
import { randomBelow, seeds } from '../random';
import { randomAction } from '../random-action';
import { realCore } from '../real-core';
import { frameOf } from '../replies';

const load = await realCore();

/** Each run begins with one of these, since random actions seldom cause them. */
const OPENINGS: Action[] = [
  { do: 'remove', replica: 'S3' },
  {
    do: 'cut',
    links: [
      ['S1', 'S3'],
      ['S2', 'S3'],
    ],
  },
  {
    do: 'cut',
    links: [
      ['S1', 'S3'],
      ['S3', 'S1'],
    ],
  },
  { do: 'tune', network: { loss: 1 } },
  { do: 'isolate', replica: 'S1' },
];

/** Pairs of a summary and the answer to "Why?" at the same moment. */
function momentsOf(seed: number, opening: Action): [summary: string, why: string][] {
  const below = randomBelow(seed);
  const simulator = new Simulator(load, () => 0);
  const actions = [
    { at_ms: 10, do: 'time_out', replica: 'S1' },
    { at_ms: 150, ...opening },
  ];
  const scenario = { ...newRun('Random', [12, 22]), seed, replicas: 3 + 2 * below(2), actions };
  simulator.answer({ type: 'open', text: JSON.stringify(scenario) });

  const moments: [string, string][] = [];
  for (let ms = 200; ms < 4000; ms += 50) {
    const frame = frameOf(simulator.answer({ type: 'advance', to: 1000 * ms }));
    const reply = simulator.answer({ type: 'explain', question: { about: 'leader' } });
    if (frame.violation || reply.type !== 'explained') break;

    const { verdict, reasons } = reply.answer;
    moments.push([textOf(summaryOf(frame, {})), [verdict, ...reasons.map(({ text }) => text)].join('\n')]);
    if (ms > 1000 && below(3) === 0) simulator.answer({ type: 'act', action: randomAction(frame, below) });
  }
  return moments;
}

const DISRUPTS = /^(S\d) (?:can send|was removed).*has deposed/gm;

function disagreement(summary: string, why: string): string | undefined {
  const [verdict = ''] = why.split('\n');
  const isPowerless = /but .* a majority/.test(verdict);
  const isHopeless = /^No leader can be elected|every replica is down/.test(verdict);

  const disruptors = Array.from(why.matchAll(DISRUPTS), ([, name]) => name);
  const named = /^(S\d) keeps forcing/.exec(summary)?.[1];
  if (named) {
    const isNamed = /^S\d leads/.test(verdict) || new RegExp(`${named} [^.]* keeps forcing`).test(verdict);
    return isNamed && (disruptors.length === 0 || disruptors.includes(named)) ? undefined : 'lasting trouble';
  }
  if (/keeps forcing/.test(verdict) || (disruptors.length > 0 && /alive/.test(summary)))
    return 'lasting trouble';
  if (summary.startsWith('Leaders keep changing')) return /soon deposed/.test(why) ? undefined : 'cut link';

  if (/^Every replica|loses every message/.test(summary))
    return isPowerless || isHopeless || /paused|frozen|although/.test(verdict) ? undefined : 'majority';

  const leader = /^(S\d) leads/.exec(verdict)?.[1];
  if (/^(S\d) leads/.exec(summary)?.[1] !== leader) return 'leader';
  if (summary.includes('but is frozen') || summary.startsWith('There is no leader, but')) return undefined;

  const lacksMajority = /^No leader can|but has no majority/.test(summary);
  return lacksMajority === (isPowerless || isHopeless) ? undefined : 'majority';
}

test.for([
  {
    inSummary: 'S4 stays a learner',
    inWhy: /S4 stays a learner/,
    scenario: {
      replicas: 4,
      voters: 3,
      actions: [
        { at_ms: 10, do: 'time_out', replica: 'S1' },
        { at_ms: 100, do: 'crash', replica: 'S4' },
        { at_ms: 200, do: 'add', replica: 'S4', as: 'voter' },
        { at_ms: 4000, do: 'restart', replica: 'S4' },
      ],
    },
  },
  {
    inSummary: 'Elections keep failing',
    inWhy: /Votes can split again and again/,
    scenario: { replicas: 5, network: { latency_ms: [20, 20] }, raft: { election_timeout_ms: [150, 150] } },
  },
])('both know that $inSummary', ({ inSummary, inWhy, scenario }) => {
  const simulator = new Simulator(load, () => 0);
  simulator.answer({ type: 'open', text: JSON.stringify({ ...scenario, seed: 1 }) });
  const summaryAt = (ms: number) =>
    textOf(summaryOf(frameOf(simulator.answer({ type: 'advance', to: 1000 * ms })), {}));

  expect(summaryAt(250)).not.toContain(inSummary);
  expect(summaryAt(6000)).toContain(inSummary);
  expect(JSON.stringify(simulator.answer({ type: 'explain', question: { about: 'leader' } }))).toMatch(inWhy);
});

const at = (at_ms: number, fault: string, replica: string) => ({ at_ms, do: fault, replica });

test.for<[string, boolean, object[]]>([
  ['beside an old leader', true, [at(100, 'isolate', 'S1')]],
  ['of a minority', false, [at(100, 'isolate', 'S3'), at(2800, 'crash', 'S1'), { at_ms: 2900, do: 'heal' }]],
  [
    'before a majority is back',
    false,
    [at(100, 'crash', 'S1'), at(100, 'crash', 'S2'), at(2900, 'restart', 'S2')],
  ],
  ['with lost votes', false, [at(100, 'crash', 'S1'), { at_ms: 100, do: 'tune', network: { loss: 0.9 } }]],
])('timeouts are blamed for failed elections %s: %s', ([, isBlamed, faults]) => {
  const simulator = new Simulator(load, () => 0);
  const scenario = {
    ...newRun('Equal timeouts', [20, 20]),
    replicas: 3,
    raft: { election_timeout_ms: [150, 150] },
    actions: [at(1, 'time_out', 'S1'), ...faults],
  };
  simulator.answer({ type: 'open', text: JSON.stringify(scenario) });

  const frame = frameOf(simulator.answer({ type: 'advance', to: 2_910_000 }));
  expect(frame.situation?.canElect).toBe(true);
  expect(textOf(summaryOf(frame, {})).includes('keep failing')).toBe(isBlamed);
});

const cutBetween = (at_ms: number, one: string, other: string) => ({
  at_ms,
  do: 'cut',
  links: [
    [one, other],
    [other, one],
  ],
});

/** The frame at 2 s of a run that S1 leads at first. */
function frameAfter(actions: object[], settings: object = {}) {
  const simulator = new Simulator(load, () => 0);
  const scenario = {
    ...newRun('Cause', [10, 10]),
    ...settings,
    actions: [at(20, 'time_out', 'S1'), ...actions],
  };
  simulator.answer({ type: 'open', text: JSON.stringify(scenario) });
  return frameOf(simulator.answer({ type: 'advance', to: 2_000_000 }));
}

test.for<[string, object[], object?]>([
  ['The link between S2 and S3 is cut, but S1 still reaches everyone.', [cutBetween(200, 'S2', 'S3')]],
  [
    'No leader can be elected. Only S5 reaches a majority, and its log is behind.',
    [
      at(200, 'crash', 'S5'),
      { at_ms: 220, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
      at(400, 'crash', 'S1'),
      cutBetween(400, 'S2', 'S3'),
      cutBetween(400, 'S2', 'S4'),
      cutBetween(400, 'S3', 'S4'),
      at(400, 'restart', 'S5'),
    ],
  ],
  [
    'S4 and S5 are cut off, but three of four voters are enough.',
    [
      at(200, 'remove', 'S5'),
      {
        at_ms: 250,
        do: 'partition',
        groups: [
          ['S1', 'S2', 'S3'],
          ['S4', 'S5'],
        ],
      },
    ],
  ],
  [
    'S6 and S7 are down, so the new voters have no majority.',
    [
      { at_ms: 200, do: 'configure', voters: ['S1', 'S6', 'S7'] },
      at(250, 'crash', 'S6'),
      at(250, 'crash', 'S7'),
    ],
    { replicas: 7, voters: 5 },
  ],
])('the summary says: %s', ([words, actions, settings]) => {
  expect(textOf(summaryOf(frameAfter(actions, settings), {}))).toContain(words);
});

test('a replica with a slow disk is marked', () => {
  const frame = frameAfter([{ at_ms: 200, do: 'fault', kind: 'slow_disk', target: 'S2', sync_ms: 100 }]);

  expect([0, 1].map((row) => NOTES[fieldOf(frame, row, REPLICA.NOTE)])).toEqual(['', 'slow disk']);
  expect(textOf(summaryOf(frame, {}))).toContain('S2 has a slow disk, but the others are enough.');
});

test.for(seeds(6))('with seed %i', (seed) => {
  const moments = OPENINGS.flatMap((opening, nth) => momentsOf(seed + nth, opening));
  const findings = moments.flatMap(([summary, why]) => {
    const subject = disagreement(summary, why);
    return subject ? [{ subject, summary, why }] : [];
  });

  expect(findings.slice(0, 2)).toEqual([]);
  for (const words of ['keeps forcing', 'will force', 'loses every', 'no majority', 'still leads'])
    expect(
      moments.some(([summary]) => summary.includes(words)),
      words,
    ).toBe(true);
});
