/** The figures that run the playground's engine. */
import type { Variant } from '../runs/film';
import { act, crash, get, heal, isolate, joined, partition, put, restart, timeOut } from './figure';
import type { Figure, FigureStep } from './figure';

const S1_LEADS = { actions: [timeOut(1, 'S1')], ms: 100 };
const WITH_A = { actions: [timeOut(1, 'S1'), put(90, 'C1', 'S1', 'A')], ms: 200 };

const bothWays = (a: string, b: string): [string, string][] => [
  [a, b],
  [b, a],
];

const ALL_THREE = ['S1', 'S2', 'S3'];

/** Parts (a) to (c) of the paper's Figure 8, which has two endings. */
const FIGURE_8_UP_TO_C: FigureStep[] = [
  {
    id: 'first',
    tells: ['lost'],
    actions: [partition(1, 'S1 S2', 'S3 S4 S5'), put(5, 'C1', 'S1', 'A')],
    ms: 70,
    shows: { S1: 'log A1, commit 0', S2: 'log A1', S3: 'log' },
  },
  {
    id: 'second',
    actions: [timeOut(1, 'S5'), isolate(45, 'S5'), put(50, 'C2', 'S5', 'B')],
    ms: 95,
    shows: { S5: 'leader, term 2, log B2', S3: 'term 2, log', S4: 'term 2, log' },
  },
  {
    id: 'third',
    tells: ['copy', 'commits', 'holdsBack'],
    // S4 takes part in the election, so that it later rejects S5's B from term 2. It is cut off before it gets A.
    actions: [partition(1, 'S1 S2 S3 S4', 'S5'), timeOut(100, 'S1'), partition(145, 'S1 S2 S3', 'S4', 'S5')],
    ms: 244,
    shows: { S2: 'log A1', S3: 'log A1', S4: 'term 3, log' },
    off: { S1: 'leader, term 3, commit 1, x=A' },
    on: { S1: 'leader, term 3, commit 0' },
  },
];

/** Part (d). The `slow` messages are S5's requests to S2 and S3, so that S4 votes first and the next vote decides. */
function figure8d(only: Variant, slow: number[]): FigureStep {
  const delays = slow.map((message) => act(51, { do: 'delay', message, by_ms: 44 }));
  return {
    id: 'fourth',
    only,
    actions: [partition(1, 'S1', 'S2 S3 S4 S5'), timeOut(50, 'S5'), ...delays],
    ms: 239,
    shows: { S5: 'leader, term 4', S2: 'log B2', S3: 'log B2', S4: 'log B2' },
    off: { S1: 'x=A', S5: 'x=B' },
    on: { S1: 'commit 0' },
  };
}

export const RAFT: Record<string, Figure> = {
  votes: {
    source: { replicas: 3, rules: ['VoteOncePerTerm'] },
    clients: 2,
    layers: ['terms'],
    harm: 'diverged',
    setup: { actions: [act(0, { do: 'cut', links: bothWays('S1', 'S3') })], ms: 1 },
    steps: [
      {
        id: 'race',
        tells: ['ask-vote', 'vote'],
        actions: [timeOut(1, 'S1'), timeOut(13, 'S3')],
        ms: 100,
        shows: { S1: 'leader, term 1' },
        off: { S3: 'leader, term 1' },
        on: { S3: 'candidate, votes 1' },
      },
      {
        id: 'both',
        tells: ['ok'],
        actions: [put(1, 'C1', 'S1', 'A'), put(13, 'C2', 'S3', 'B')],
        ms: 100,
        shows: { S1: 'x=A', C1: 'ok' },
        off: { S3: 'x=B', C2: 'ok' },
        on: { S2: 'x=A', C2: 'waiting' },
      },
    ],
    pause: {
      variant: 'off',
      step: 'race',
      at: 27,
      compares: [
        ['S2', 'vote'],
        ['S3', 'term'],
      ],
      assumes: { S1: 'candidate, votes 1', S3: 'candidate, votes 1' },
    },
  },

  'split-vote': {
    source: {
      replicas: 3,
      rules: ['RandomizedTimeouts'],
      settings: { raft: { election_timeout_ms: [150, 300], heartbeat_ms: 100 } },
    },
    clients: 2,
    layers: ['terms', 'timers'],
    harm: 'unanswered',
    setup: WITH_A,
    steps: [
      {
        id: 'crash',
        tells: ['ask-vote'],
        actions: [crash(1, 'S1')],
        ms: 340,
        off: { S2: 'candidate, term 3, votes 1', S3: 'candidate, term 3, votes 1' },
        on: { S2: 'follower, term 2', S3: 'leader, term 2' },
      },
      {
        id: 'put',
        actions: [put(1, 'C2', 'S3', 'B')],
        ms: 150,
        off: { C2: 'waiting', S2: 'candidate, term 4', S3: 'candidate, term 4' },
        on: { C2: 'ok', S3: 'x=B' },
      },
    ],
    pause: {
      variant: 'off',
      step: 'crash',
      at: 60,
      compares: [
        ['S2', 'timer'],
        ['S3', 'timer'],
      ],
      assumes: { S1: 'down', S2: 'follower', S3: 'follower' },
    },
  },

  'old-leader': {
    source: { replicas: 3, rules: ['RefuseStaleTerm', 'StepDownOnHigherTerm'] },
    clients: 2,
    layers: ['terms'],
    harm: 'diverged',
    setup: WITH_A,
    steps: [
      {
        id: 'elect',
        actions: [isolate(1, 'S1'), timeOut(10, 'S3'), put(72, 'C2', 'S3', 'B')],
        ms: 160,
        shows: { S3: 'leader, term 2, x=B', C2: 'ok', S1: 'leader, term 1' },
      },
      {
        id: 'back',
        tells: ['heartbeat', 'rejected'],
        actions: [act(1, { do: 'heal', links: bothWays('S1', 'S2') })],
        ms: 105,
        shows: { S3: 'leader' },
        off: { S1: 'leader, term 2' },
        on: { S1: 'follower, term 2' },
      },
      {
        id: 'put',
        tells: ['ok'],
        actions: [put(1, 'C1', 'S1', 'C')],
        ms: 90,
        shows: { S3: 'x=B' },
        off: { S1: 'x=C', C1: 'ok' },
        on: { S1: 'x=A', C1: 'waiting' },
      },
    ],
    pause: {
      variant: 'on',
      step: 'back',
      at: 62,
      compares: [
        ['S1', 'term'],
        ['S2', 'term'],
      ],
      assumes: { S1: 'leader, reaches S2', S3: 'leader, reaches S2' },
    },
  },

  log: {
    columns: 3,
    source: { replicas: 3 },
    clients: 1,
    layers: ['terms', 'logs'],
    setup: S1_LEADS,
    steps: [
      {
        id: 'put',
        tells: ['put', 'copy'],
        actions: [put(1, 'C1', 'S1', 'A')],
        // It stops while the followers' replies are on their way, so that the entry is still dashed.
        ms: 49,
        shows: { S1: 'log A1, commit 0', S2: 'log A1, commit 0', S3: 'log A1, commit 0', C1: 'waiting' },
      },
      {
        id: 'commit',
        tells: ['stored', 'commits', 'ok'],
        actions: [],
        ms: 41,
        shows: { S1: 'log A1, commit 1, x=A', S3: 'log A1, commit 1, x=A', C1: 'ok' },
      },
      {
        id: 'miss',
        actions: [crash(1, 'S3'), put(5, 'C1', 'S1', 'B'), put(90, 'C1', 'S1', 'C')],
        ms: 180,
        shows: { S2: 'log A1 B1 C1, commit 3, x=C', S3: 'down, log A1', C1: 'ok' },
      },
      {
        id: 'back',
        tells: ['copy'],
        actions: [restart(1, 'S3')],
        ms: 200,
        shows: { S3: 'log A1 B1 C1, commit 3, x=C' },
      },
    ],
    pause: {
      variant: 'on',
      step: 'back',
      at: 4,
      compares: [
        ['S1', 'last'],
        ['S3', 'last'],
      ],
      assumes: { S1: 'log A1 B1 C1', S3: 'follower, log A1' },
    },
  },

  'consistency-check': {
    source: { replicas: 3, rules: ['ConsistencyCheck'] },
    clients: 2,
    layers: ['terms', 'logs'],
    harm: 'diverged',
    setup: WITH_A,
    steps: [
      {
        id: 'cut',
        tells: ['lost'],
        actions: [isolate(1, 'S1'), put(5, 'C1', 'S1', 'B')],
        ms: 50,
        shows: { S1: 'log A1 B1, commit 1' },
      },
      {
        id: 'elect',
        actions: [timeOut(1, 'S2'), put(65, 'C2', 'S2', 'C')],
        ms: 170,
        shows: { S2: 'leader, log A1 C2, commit 2', S3: 'log A1 C2, commit 2' },
      },
      {
        id: 'back',
        tells: ['heartbeat'],
        only: 'off',
        actions: [timeOut(1, 'S3'), heal(30)],
        ms: 85,
        shows: { S3: 'leader, term 3, x=C', S1: 'log A1 B1, commit 2, x=B' },
      },
      {
        id: 'back',
        tells: ['heartbeat'],
        only: 'on',
        actions: [timeOut(1, 'S3'), heal(30)],
        // It stops while the rejection is on its way.
        ms: 71,
        shows: { S3: 'leader, term 3, x=C', S1: 'log A1 B1, commit 1, x=A, rejects 2' },
      },
      {
        id: 'repair',
        tells: ['copy'],
        only: 'on',
        actions: [],
        ms: 55,
        shows: { S1: 'log A1 C2, commit 2, x=C' },
      },
    ],
    pause: {
      variant: 'off',
      step: 'back',
      at: 54,
      compares: [
        ['S3', 'entry', 2],
        ['S1', 'entry', 2],
      ],
      assumes: { S3: 'leader, commit 2, reaches S1', S1: 'log A1 B1, x=A' },
    },
  },

  'next-index': {
    columns: 4,
    source: { replicas: 3 },
    clients: 2,
    layers: ['terms', 'logs'],
    nextIndexOf: 'S2',
    printedStop: 2,
    // A rejection has a hint that can save the leader some tries. With these logs it saves none, as in the paper.
    setup: joined([
      { actions: [timeOut(1, 'S1'), put(90, 'C1', 'S1', 'A')], ms: 200 },
      { actions: [isolate(1, 'S1'), put(5, 'C1', 'S1', 'B')], ms: 50 },
      { actions: [timeOut(1, 'S2'), isolate(45, 'S2'), put(50, 'C2', 'S2', 'C'), crash(80, 'S2')], ms: 100 },
      { actions: [heal(1), timeOut(200, 'S1'), put(330, 'C1', 'S1', 'D')], ms: 450 },
      { actions: [timeOut(1, 'S3'), restart(30, 'S2')], ms: 41 },
    ]),
    steps: [
      {
        id: 'first',
        tells: ['rejected'],
        actions: [],
        ms: 31,
        shows: { S2: 'log A1 C2, rejects 3', S3: 'leader, log A1 B1 D3, next S2 4' },
      },
      {
        id: 'second',
        tells: ['rejected'],
        actions: [],
        ms: 40,
        shows: { S2: 'log A1 C2, rejects 2', S3: 'next S2 3' },
      },
      { id: 'third', tells: ['copy'], actions: [], ms: 55, shows: { S2: 'log A1 B1 D3', S3: 'next S2 4' } },
    ],
    pause: {
      variant: 'on',
      step: 'second',
      at: 22.4,
      compares: [
        ['S3', 'entry', 2],
        ['S2', 'entry', 2],
      ],
      assumes: { S3: 'next S2 3', S2: 'log A1 C2' },
    },
  },

  commit: {
    source: { replicas: 4, rules: ['MajorityOfVoters'] },
    clients: 2,
    layers: ['terms', 'logs'],
    harm: 'diverged',
    setup: WITH_A,
    steps: [
      {
        id: 'cut',
        tells: ['commits'],
        actions: [partition(1, 'S1 S2', 'S3 S4'), put(5, 'C1', 'S1', 'B')],
        ms: 90,
        shows: { S2: 'log A1 B1', S3: 'log A1' },
        off: { S1: 'commit 2, x=B', C1: 'ok' },
        on: { S1: 'commit 1, x=A', C1: 'waiting' },
      },
      {
        id: 'elect',
        tells: ['commits'],
        actions: [timeOut(1, 'S4'), put(65, 'C2', 'S4', 'C')],
        ms: 155,
        off: { S4: 'leader, log A1 C2, commit 2, x=C', C2: 'ok' },
        on: { S4: 'candidate, votes 2, x=A', C2: 'waiting' },
      },
    ],
    pause: {
      variant: 'off',
      step: 'elect',
      at: 12,
      compares: [
        ['S1', 'reach'],
        ['S4', 'reach'],
      ],
      assumes: { S1: 'commit 2', S2: 'log A1 B1', S3: 'log A1', S4: 'candidate, log A1' },
    },
  },

  'commit-index': {
    columns: 3,
    // With one entry at a time, a request can cover less than is committed.
    source: {
      replicas: 3,
      settings: { raft: { commit_at_once: false, max_batch: 1, window: 1, heartbeat_ms: 250 } },
    },
    clients: 1,
    layers: ['terms', 'logs'],
    showsCommitIndexes: true,
    printedStop: 5,
    setup: { actions: [...WITH_A.actions, isolate(405, 'S3')], ms: 410 },
    steps: [
      {
        id: 'put',
        tells: ['copy'],
        actions: [put(1, 'C1', 'S1', 'B')],
        ms: 51,
        shows: { S1: 'commit 1, match S2 1', S2: 'log A1 B1, commit 1' },
      },
      {
        id: 'reply',
        tells: ['commits'],
        actions: [],
        ms: 35,
        shows: { S1: 'commit 2, match S2 2, match S3 1', S2: 'commit 1' },
      },
      {
        id: 'next',
        actions: [put(1, 'C1', 'S1', 'C')],
        ms: 31,
        shows: { S1: 'log A1 B1 C1, commit 2', S2: 'log A1 B1, commit 1' },
      },
      {
        id: 'learn',
        tells: ['commits'],
        actions: [],
        ms: 55,
        shows: { S1: 'commit 3, match S2 3', S2: 'log A1 B1 C1, commit 2' },
      },
      { id: 'back', actions: [heal(1)], ms: 109, shows: { S1: 'commit 3', S3: 'log A1, commit 1' } },
      { id: 'limit', actions: [], ms: 35, shows: { S1: 'match S3 2', S3: 'log A1 B1, commit 2' } },
    ],
  },

  'election-restriction': {
    columns: 3,
    source: { replicas: 3, rules: ['CandidateLogUpToDate'] },
    clients: 2,
    layers: ['terms', 'logs'],
    harm: 'outdated',
    setup: WITH_A,
    steps: [
      {
        id: 'miss',
        tells: ['commits'],
        actions: [isolate(1, 'S3'), put(5, 'C1', 'S1', 'B')],
        ms: 90,
        shows: { S1: 'log A1 B1, commit 2', S2: 'log A1 B1', S3: 'log A1', C1: 'ok' },
      },
      {
        id: 'elect',
        tells: ['vote'],
        actions: [crash(1, 'S1'), heal(10), timeOut(20, 'S3')],
        ms: 105,
        off: { S3: 'leader, log A1' },
        on: { S3: 'candidate, votes 1' },
      },
      { id: 'other', only: 'on', actions: [timeOut(1, 'S2')], ms: 125, shows: { S2: 'leader, log A1 B1' } },
      {
        id: 'get',
        only: 'off',
        actions: [get(1, 'C2', 'S3')],
        ms: 90,
        shows: { C2: 'read A', S2: 'log A1 get2' },
      },
      { id: 'get', only: 'on', actions: [get(1, 'C2', 'S2')], ms: 90, shows: { C2: 'read B', S3: 'x=B' } },
    ],
    pause: {
      variant: 'off',
      step: 'get',
      at: 12,
      compares: [
        ['S3', 'role'],
        ['S2', 'role'],
      ],
      assumes: { C1: 'ok', C2: 'waiting', S3: 'leader, log A1', S2: 'log A1 B1' },
    },
  },

  overlap: {
    columns: 1,
    source: { replicas: 5 },
    clients: 1,
    layers: ['terms', 'logs'],
    majorities: 'overlap',
    setup: { actions: [...S1_LEADS.actions, partition(95, 'S1 S2 S3', 'S4 S5')], ms: 100 },
    steps: [
      {
        id: 'put',
        tells: ['commits'],
        actions: [put(1, 'C1', 'S1', 'A')],
        ms: 90,
        shows: { S1: 'commit 1', S2: 'log A1', S3: 'log A1', S4: 'log', S5: 'log' },
      },
      {
        id: 'lose',
        actions: [crash(1, 'S1'), crash(1, 'S2'), heal(25), timeOut(30, 'S5')],
        ms: 80,
        shows: { S5: 'candidate, votes 2' },
      },
      {
        id: 'win',
        actions: [timeOut(1, 'S3')],
        ms: 125,
        shows: { S3: 'leader', S4: 'log A1', S5: 'log A1' },
      },
    ],
  },

  'figure-8': {
    source: { replicas: 5, rules: ['CommitOnlyCurrentTerm'], settings: { raft: { commit_at_once: false } } },
    clients: 2,
    layers: ['terms', 'logs'],
    harm: 'diverged',
    setup: S1_LEADS,
    steps: [...FIGURE_8_UP_TO_C, figure8d('off', [72, 73]), figure8d('on', [71, 72])],
    pause: {
      variant: 'off',
      step: 'fourth',
      at: 95,
      compares: [
        ['S5', 'last'],
        ['S3', 'last'],
      ],
      assumes: {
        S1: 'log A1',
        S2: 'log A1',
        S3: 'term 3, log A1',
        S4: 'log',
        S5: 'candidate, votes 2, log B2',
      },
    },
  },

  'figure-8e': {
    source: { replicas: 5, settings: { raft: { commit_at_once: false } } },
    clients: 2,
    layers: ['terms', 'logs'],
    setup: joined([S1_LEADS, ...FIGURE_8_UP_TO_C]),
    steps: [
      {
        id: 'put',
        tells: ['commits'],
        actions: [put(1, 'C1', 'S1', 'C')],
        ms: 90,
        shows: { S1: 'leader, log A1 C3, commit 2', S2: 'log A1 C3', S3: 'log A1 C3', C1: 'ok' },
      },
      {
        id: 'elect',
        actions: [partition(1, 'S1', 'S2 S3 S4 S5'), timeOut(115, 'S5')],
        ms: 165,
        shows: { S5: 'candidate, term 4, votes 2', S2: 'term 4, log A1 C3', S3: 'term 4, log A1 C3' },
      },
    ],
    pause: {
      variant: 'on',
      step: 'elect',
      at: 128,
      compares: [
        ['S5', 'last'],
        ['S3', 'last'],
      ],
      assumes: { S1: 'log A1 C3', S2: 'log A1 C3', S3: 'term 3, log A1 C3', S5: 'candidate, log B2' },
    },
  },

  retry: {
    source: { replicas: 3, rules: ['ApplyOnce'], settings: { asking: { retry_ms: 340, sessions: true } } },
    clients: 2,
    layers: ['terms', 'logs'],
    columns: 4,
    // The entries before it open the two sessions, and write A.
    firstIndex: 5,
    sessionOf: 'C1',
    harm: 'repeated',
    // A client's first request opens its session.
    setup: {
      actions: [timeOut(1, 'S1'), put(90, 'C1', 'leader', 'A'), put(90, 'C2', 'leader', 'A')],
      ms: 400,
    },
    steps: [
      {
        id: 'lose',
        // Message 54 is the answer.
        actions: [put(1, 'C1', 'leader', 'B'), act(75, { do: 'drop', message: 54 })],
        ms: 105,
        shows: { S1: 'x=B', C1: 'waiting' },
      },
      { id: 'get', actions: [get(1, 'C2', 'leader')], ms: 90, shows: { C2: 'read B' } },
      {
        id: 'put',
        actions: [put(1, 'C2', 'leader', 'C')],
        ms: 105,
        shows: { S1: 'x=C', C2: 'ok', C1: 'waiting' },
      },
      {
        id: 'retry',
        tells: ['put'],
        actions: [],
        ms: 195,
        shows: { C1: 'ok' },
        off: { S1: 'x=B' },
        on: { S1: 'x=C' },
      },
    ],
    pause: {
      variant: 'off',
      step: 'retry',
      at: 117,
      compares: [
        ['C1', 'request'],
        ['S1', 'store'],
      ],
      assumes: { C1: 'waiting', S1: 'x=C' },
    },
  },

  'stale-read': {
    source: { replicas: 3, rules: ['ReadAfterConfirmation'], settings: { raft: { reads: 'read_index' } } },
    clients: 2,
    layers: ['terms'],
    harm: 'outdated',
    setup: WITH_A,
    steps: [
      {
        id: 'elect',
        actions: [isolate(1, 'S1'), timeOut(15, 'S3')],
        ms: 100,
        shows: { S1: 'leader', S3: 'leader' },
      },
      { id: 'put', actions: [put(1, 'C2', 'S3', 'B')], ms: 90, shows: { S3: 'x=B', C2: 'ok' } },
      {
        id: 'get',
        tells: ['get'],
        actions: [get(1, 'C1', 'S1')],
        ms: 70,
        off: { C1: 'read A' },
        on: { C1: 'waiting' },
      },
    ],
    pause: {
      variant: 'off',
      step: 'get',
      at: 12,
      compares: [
        ['S1', 'store'],
        ['S3', 'store'],
      ],
      assumes: { C1: 'waiting', S1: 'leader, x=A', S3: 'x=B' },
    },
  },

  snapshot: {
    columns: 4,
    source: { replicas: 3 },
    clients: 1,
    layers: ['terms', 'logs'],
    setup: { actions: [crash(0, 'S3'), ...WITH_A.actions], ms: 200 },
    steps: [
      {
        id: 'put',
        actions: [put(1, 'C1', 'S1', 'B'), put(16, 'C1', 'S1', 'C'), put(31, 'C1', 'S1', 'D')],
        ms: 120,
        shows: { S1: 'log A1 B1 C1 D1, x=D', S3: 'down, log' },
      },
      {
        id: 'compact',
        actions: [act(1, { do: 'compact', replica: 'S1' }), act(10, { do: 'compact', replica: 'S2' })],
        ms: 20,
        shows: { S1: 'snapshot 4, log', S2: 'snapshot 4, log' },
      },
      { id: 'back', actions: [restart(1, 'S3')], ms: 200, shows: { S3: 'snapshot 4, x=D' } },
    ],
    pause: {
      variant: 'on',
      step: 'back',
      at: 0.5,
      compares: [
        ['S1', 'snapshot'],
        ['S3', 'last'],
      ],
      assumes: { S1: 'snapshot 4, log', S3: 'down, log' },
    },
  },

  membership: {
    printedStop: 2,
    columns: 4,
    source: { replicas: 5, settings: { voters: 3 } },
    clients: 1,
    layers: ['terms', 'logs'],
    majorities: 'joint',
    setup: { actions: [timeOut(1, 'S3'), put(90, 'C1', 'S3', 'A')], ms: 200 },
    steps: [
      {
        id: 'add',
        actions: [act(1, { do: 'configure', voters: ALL_THREE, learners: ['S4', 'S5'] })],
        ms: 110,
        shows: { S4: 'learner, x=A', S5: 'learner, x=A', S3: 'log A1 learner1' },
      },
      {
        id: 'joint',
        actions: [
          partition(1, 'S1 S2', 'S3 S4 S5'),
          act(5, { do: 'configure', voters: [...ALL_THREE, 'S4', 'S5'] }),
        ],
        ms: 60,
        shows: { S3: 'log A1 learner1 joint1, commit 2' },
      },
      {
        id: 'finish',
        tells: ['commits'],
        actions: [heal(1)],
        ms: 200,
        shows: { S3: 'log A1 learner1 joint1 voters1, commit 4', S4: 'voter', S5: 'voter' },
      },
    ],
    pause: {
      variant: 'on',
      step: 'joint',
      at: 36,
      compares: [
        ['S3', 'oldList'],
        ['S3', 'newList'],
      ],
      assumes: { S2: 'log A1 learner1', S4: 'log A1 learner1 joint1', S5: 'log A1 learner1 joint1' },
    },
  },

  disk: {
    source: { replicas: 3, rules: ['PersistBeforeReply'] },
    clients: 2,
    layers: ['terms', 'logs', 'disks'],
    harm: 'outdated',
    setup: { actions: [...WITH_A.actions, act(195, { do: 'tune', disk: { sync_ms: 150 } })], ms: 200 },
    steps: [
      {
        id: 'put',
        tells: ['stored', 'ok'],
        actions: [put(1, 'C1', 'S1', 'B')],
        ms: 90,
        shows: { S2: 'log A1 B1, durable 1', S3: 'log A1 B1, durable 1' },
        off: { C1: 'ok' },
        on: { C1: 'waiting' },
      },
      {
        id: 'crash',
        actions: ALL_THREE.map((name) => crash(5, name)),
        ms: 20,
        shows: { S1: 'down, log A1', S2: 'down, log A1', S3: 'down, log A1' },
      },
      {
        id: 'get',
        actions: [
          // Fast disks keep the election short.
          act(1, { do: 'tune', disk: { sync_ms: 0 } }),
          ...ALL_THREE.map((name) => restart(2, name)),
          timeOut(20, 'S3'),
          get(85, 'C2', 'S3'),
        ],
        ms: 175,
        shows: { C2: 'read A' },
        on: { C1: 'waiting' },
      },
    ],
    pause: {
      variant: 'off',
      step: 'crash',
      at: 2,
      compares: [
        ['S2', 'last'],
        ['S2', 'saved'],
      ],
      assumes: { C1: 'ok', S2: 'follower, log A1 B1, durable 1' },
    },
  },
};
