/** How the search lists several bugs. The core is real, and the outcomes of its runs are made up. */
import { expect, test } from 'vitest';
import {
  type BugReport,
  type FindingReport,
  type Rechecked,
  type TrialJob,
  type TrialOutcome,
  drawn_schedule,
} from '../../core/pkg/raft_debugger.js';
import { FAULTS } from '../../../src/grading/step-checks';
import {
  planFor,
  searchProgram,
  type ProgramResult,
  type SearchHooks,
  type SearchPlan,
} from '../../grading/search-program';
import { Pool } from '../../../src/workers/pool';
import { realCore } from '../real-core';

await realCore();

/** Among our replicas and without Raft's rules, the search has no baseline run and only random schedules. */
const PLAN: SearchPlan = {
  protocol: { name: 'course', amongOurs: true },
  faults: [...FAULTS],
  seeds: 30,
  all: true,
};
const SEEDS = Array.from({ length: PLAN.seeds }, (_, nth) => drawn_schedule(PLAN, nth).seed);

interface Planted {
  title: string;
  in: string;
  rule?: FindingReport['rule'];
  harm?: string;
  harmIn?: string;
  followers?: string[];
  /** A finding between this one and its consequence. */
  between?: Planted;
  severity?: BugReport['severity'];
  /** The line of the finding, and the earlier line that explains it. */
  line?: number;
  after?: number;
  stall?: BugReport['stall'];
  formerly?: string[];
  more?: Partial<BugReport>;
}

const REMOVED: Planted = { title: 'Entry removed', in: 'append', rule: 'TruncateOnlyOnConflict' };
const VOTES: Planted = { title: 'Two votes', in: 'vote', rule: 'VoteOncePerTerm', harm: 'Two leaders' };
const STALE: Planted = { title: 'Stale read', in: 'get', rule: 'ReadFresh', severity: 'stale-read' };

/** The bugs of each schedule, by its number. */
type Script = (nth: number, job: TrialJob) => Planted[] | undefined;

function outcomeOf({ plan }: TrialJob, planted: Planted[]): TrialOutcome {
  // As in Python, only a traced run has lines.
  const finding = (name: string, where: string, line = 1): FindingReport => ({
    ...{ name, at: 9_000_000, text: `${name}.` },
    ...(plan.traces && { place: { file: 'raft.py', line, function: where } }),
  });
  const bugs = planted.slice(0, plan.goesOn ? undefined : 1).map((bug): BugReport => ({
    finding: {
      ...finding(bug.title, bug.in, bug.line),
      ...(bug.rule && { rule: bug.rule }),
      ...(bug.after !== undefined && { also: ['it was sent', { file: 'raft.py', line: bug.after }] }),
    },
    ...(bug.formerly && { formerly: bug.formerly }),
    ...(bug.stall && { stall: bug.stall }),
    ...bug.more,
    ...(bug.harm !== undefined && { consequence: finding(bug.harm, bug.harmIn ?? 'correct') }),
    followers: [
      ...(bug.between ? [{ ...finding(bug.between.title, bug.between.in), at: 8_999_999 }] : []),
      ...(bug.followers ?? []).map((name) => finding(name, 'correct')),
    ],
    severity: bug.severity ?? (bug.harm === undefined ? 'latent' : 'visible'),
  }));
  return {
    ...{ bugs, isLimited: false, isSlow: false, readsBack: false, hasLostLogs: false, needsRequests: false },
    isLeaderless: false,
    ...{
      excess: null,
      signsOfLife: null,
      measured: null,
      hasReached: true,
      actions: [],
      faultsEnd: null,
      baseline: null,
    },
    ...{ steps: 1, end: 9_000_000 },
  };
}

/** Later jobs often end before earlier ones. A schedule keeps its bugs only with its seed and at least two actions. */
function searched(script: Script, plan: Partial<SearchPlan> = {}, hooks: SearchHooks = {}, workers = 1) {
  let jobs = 0;
  const trial = async (_: unknown, job: TrialJob): Promise<TrialOutcome> => {
    for (let turns = (jobs++ * 37) % 50; turns > 0; turns--) await Promise.resolve();
    const nth = SEEDS.indexOf(job.plan.setup.seed);
    return outcomeOf(job, (nth >= 0 && job.plan.actions.length >= 2 && script(nth, job)) || []);
  };
  const pool = new Pool(() => ({ isOpen: true, close() {} }), workers, workers);
  return searchProgram(pool, trial, { ...PLAN, ...plan }, hooks);
}

const listOf = ({ bugs }: ProgramResult): string[] =>
  bugs.map(({ found: { fault } }) => `${fault.name} in ${fault.place?.function ?? '?'}`);

const THREE: Script = (nth) =>
  ({ 1: [REMOVED], 2: [STALE], 5: [REMOVED, VOTES], 6: [STALE], 9: [VOTES] })[nth];

test('each bug is reported once and shrunk, the most visible first', async () => {
  const counts = new Set<number>();
  const result = await searched(THREE, {}, { onBugs: (bugs) => counts.add(bugs.length) });
  expect(listOf(result)).toEqual(['Two votes in vote', 'Stale read in get', 'Entry removed in append']);
  expect(result.bugs.map(({ found }) => found.actions.length)).toEqual([2, 2, 2]);
  expect([...counts]).toEqual([1, 2, 3]);
  expect(result).toMatchObject({ result: 'broken', tried: 30, found: { harm: { name: 'Two leaders' } } });
});

test('the result is the same with one worker and with three', async () => {
  expect(await searched(THREE, {}, {}, 3)).toEqual(await searched(THREE));
});

test('without "all" the search stops at the first bug', async () => {
  const result = await searched(THREE, { all: false });
  expect([listOf(result), result.tried]).toEqual([['Entry removed in append'], 2]);
});

const TWO_FUNCTIONS: Script = (nth) => [nth < 3 ? REMOVED : { ...REMOVED, in: 'install' }];

test('one title in two functions is two bugs, but a closure belongs to its function', async () => {
  expect(listOf(await searched(TWO_FUNCTIONS))).toEqual([
    'Entry removed in append',
    'Entry removed in install',
  ]);
  const closures = await searched((nth) => [{ ...REMOVED, in: `append.func${nth + 1}` }]);
  expect(listOf(closures)).toEqual(['Entry removed in append.func1']);
});

test('a later schedule adds the consequence, and the bug moves up', async () => {
  const harmful = { ...REMOVED, harm: 'Committed entry lost' };
  const result = await searched((nth) => ({ 0: [STALE], 1: [REMOVED], 20: [harmful] })[nth]);
  expect(listOf(result)).toEqual(['Entry removed in append', 'Stale read in get']);
  expect(result.found).toMatchObject({ seed: SEEDS[20], harm: { name: 'Committed entry lost' } });
});

test('a split after a broken rule drives it to a consequence, unless cuts are left out', async () => {
  const harmful = { ...REMOVED, harm: 'Committed entry lost' };
  // The drawn schedules have no faults this late.
  const isSplit = ({ at, action }: TrialJob['plan']['actions'][number]) =>
    at > 9_000_000 && action.do === 'partition';
  const script: Script = (_, { plan }) => [plan.actions.some(isSplit) ? harmful : REMOVED];
  expect((await searched(script)).found).toMatchObject({ harm: { name: 'Committed entry lost' } });
  expect((await searched(script, { faults: ['crashes'] })).found).not.toHaveProperty('harm');
});

test('what comes after a bug in any schedule is listed under it, without a line', async () => {
  const lost: Planted = { title: 'Lost put', in: 'correct', severity: 'consequence-only' };
  const followed = { ...REMOVED, followers: ['Commit without a majority', 'Lost put'] };
  const result = await searched((nth) => ({ 0: [REMOVED], 2: [followed], 4: [lost] })[nth]);
  expect(listOf(result)).toEqual(['Entry removed in append']);
  expect(result.bugs[0]!.later.map(({ name, place }) => [name, place])).toEqual([
    ['Commit without a majority', undefined],
    ['Lost put', undefined],
  ]);
  expect(listOf(await searched((nth) => ({ 0: [REMOVED], 4: [lost] })[nth]))).toContain(
    'Lost put in correct',
  );
});

test('no fault comes first, then the faults of the tests, and then ours, however bad the bug is', async () => {
  const plan: SearchPlan = { ...PLAN, protocol: { name: 'course' }, faults: ['crashes', 'restarts'] };
  const trial = (_: unknown, job: TrialJob) => {
    const does = (name: string) => job.plan.actions.some(({ action }) => action.do === name);
    const planted = does('restart') ? VOTES : does('crash') ? STALE : REMOVED;
    return Promise.resolve(outcomeOf(job, planted === REMOVED ? [REMOVED] : [planted, REMOVED]));
  };
  const { bugs } = await searchProgram(new Pool(() => ({ isOpen: true, close() {} }), 1, 1), trial, plan);
  expect(bugs.map(({ found, trigger }) => [found.fault.name, trigger?.text])).toEqual([
    ['Entry removed', 'Happens without any fault; no consequence seen.'],
    ['Stale read', "Happens with a crash, as in the course's tests."],
    ['Two votes', "Happens with a restart, in a way that the course's tests don't try."],
  ]);
});

test('of two bugs that are alike, the one that more schedules hit comes first', async () => {
  const other: Planted = { title: 'Term falls', in: 'step', rule: 'TermNeverFalls' };
  const result = await searched((nth) => (nth === 0 ? [REMOVED] : nth < 6 ? [other] : []));
  expect(result.bugs.map(({ found, trigger }) => [found.fault.name, trigger?.schedules])).toEqual([
    ['Term falls', 5],
    ['Entry removed', 1],
  ]);
});

test.each([0, 9])('a bug does not claim the symptom of one that schedule %i shows alone', async (alone) => {
  const order: Planted = { title: 'Applied out of order', in: 'apply', severity: 'consequence-only' };
  const borrows = { ...REMOVED, harm: order.title, harmIn: order.in };
  const result = await searched((nth) => ({ [alone]: [order], 4: [borrows] })[nth]);
  expect(listOf(result)).toEqual(['Applied out of order in apply', 'Entry removed in append']);
  expect(result.bugs[1]!.found).not.toHaveProperty('harm');
  expect(result.bugs[1]!.found.inTests?.noticed).toBe(false);
});

test('a bug does not claim a consequence that another listed bug also precedes', async () => {
  const votes = { ...VOTES, harm: 'Committed entry lost', between: REMOVED };
  const harmOfVotes = ({ bugs }: ProgramResult) =>
    bugs.find(({ found }) => found.fault.name === VOTES.title)!.found.harm?.name;
  expect(harmOfVotes(await searched((nth) => ({ 0: [votes] })[nth]))).toBe(votes.harm);
  expect(harmOfVotes(await searched((nth) => ({ 0: [votes], 3: [REMOVED] })[nth]))).toBeUndefined();
});

test('a bug that is traced back to the line of another is listed under that one', async () => {
  const sends: Planted = { title: 'No majority', in: 'retry', rule: 'MajorityOfVoters', line: 40 };
  const obeys = { ...REMOVED, harm: 'Committed entry lost', after: 40 };
  const result = await searched((nth) => ({ 0: [obeys], 3: [sends] })[nth]);
  expect(listOf(result)).toEqual(['No majority in retry']);
  expect(result.bugs[0]!.later.map(({ name }) => name)).toEqual(['Entry removed', 'Committed entry lost']);
  expect((await searched((nth) => ({ 0: [{ ...obeys, after: 41 }], 3: [sends] })[nth])).bugs).toHaveLength(2);
});

test.each([
  [1, 1],
  [2, 2],
])(
  'after the log became unreadable at line %i, a panic and a removal at line 1 make %i bugs',
  async (line, count) => {
    const more = { logLostAt: { file: 'raft.py', line } };
    const panic: Planted = { title: 'Error', in: 'apply', line: 9, severity: 'visible', more };
    const result = await searched((nth) => ({ 0: [panic], 3: [REMOVED] })[nth]);
    expect(listOf(result)).toContain('Entry removed in append');
    expect(result.bugs).toHaveLength(count);
  },
);

test('the same mistake in Get and Put, or two stalls with one cause, are one bug with both lines', async () => {
  const functionsOf = async (first: Planted, second: Planted) => {
    const { bugs } = await searched((nth) => [nth < 3 ? first : second]);
    return bugs.map(({ found, otherPlaces = [] }) =>
      [found.fault.place, ...otherPlaces].map((place) => place?.function ?? '?').sort(),
    );
  };
  const early: Planted = { title: 'Early answer', in: 'KVServer.Get' };
  expect(await functionsOf(early, { ...early, in: 'KVServer.Put', line: 20 })).toEqual([
    ['KVServer.Get', 'KVServer.Put'],
  ]);
  const sends: Planted = { title: 'No majority', in: 'append', more: { sendsUnelected: true } };
  expect(await functionsOf(sends, { ...sends, in: 'install', line: 20 })).toEqual([['append', 'install']]);
  expect(await functionsOf(sends, { title: 'No majority', in: 'count', line: 20 })).toHaveLength(2);
  expect(await functionsOf(REMOVED, { title: 'Leader overwrites', in: 'append' })).toHaveLength(1);
  expect(await functionsOf(REMOVED, { title: 'Leader overwrites', in: 'append', line: 20 })).toHaveLength(2);
  const stall: Planted = { title: 'No progress', in: 'send', severity: 'visible', stall: 'Rejected' };
  expect(await functionsOf(stall, { ...stall, in: 'reply', line: 20 })).toEqual([['reply', 'send']]);
  expect(await functionsOf(stall, { ...stall, in: 'apply', stall: 'NotApplied' })).toHaveLength(2);
});

test.each(['VoteOncePerTerm', 'two votes', 'vote'])('ignoring "%s" skips that bug only', async (word) => {
  const result = await searched(THREE, { ignore: [word, 'ticker'] });
  expect(listOf(result)).toEqual(['Stale read in get', 'Entry removed in append']);
  expect(result.notes).toEqual([
    expect.stringMatching(/^Found and ignored: Two votes\./),
    expect.stringMatching(/^Nothing was ignored for "ticker"/),
  ]);
});

test('ignoring a function leaves the same title in another, and ignoring all is no complete pass', async () => {
  expect(listOf(await searched(TWO_FUNCTIONS, { ignore: ['append'] }))).toEqual(['Entry removed in install']);
  const none = await searched(TWO_FUNCTIONS, { ignore: ['Entry removed'] });
  expect(none).toMatchObject({ result: 'nothing broke', isComplete: false, bugs: [] });
});

test('a rerun tells its own bug from another', async () => {
  const again = (await searched(() => [REMOVED], { all: false })).found!;
  const rerun = async (plantedUnder: (seed: number) => Planted[]) => {
    const pool = new Pool(() => ({ isOpen: true, close() {} }), 1, 1);
    const trial = (_: unknown, job: TrialJob) =>
      Promise.resolve(outcomeOf(job, plantedUnder(job.plan.setup.seed - again.seed)));
    const result = await searchProgram(pool, trial, planFor(again, {}), { again });
    return [result.result, result.isAnotherBug, listOf(result)[0]];
  };
  const elsewhere = { ...REMOVED, in: 'install' };
  expect(await rerun(() => [])).toEqual(['nothing broke', false, undefined]);
  expect(await rerun(() => [VOTES])).toEqual(['broken', true, 'Two votes in vote']);
  expect(await rerun(() => [elsewhere])).toEqual(['broken', true, 'Entry removed in install']);
  const renamed = { ...VOTES, formerly: [REMOVED.title] };
  expect(await rerun(() => [renamed])).toEqual(['broken', false, 'Two votes in vote']);
  for (const other of [VOTES, elsewhere])
    expect(await rerun((seed) => [seed === 2 ? REMOVED : other])).toEqual([
      'broken',
      false,
      'Entry removed in append',
    ]);
});

test('a search that is stopped, or whose worker fails, keeps the bugs so far', async () => {
  const interrupt = new AbortController();
  const onBugs = (bugs: unknown[]): void => {
    if (bugs.length === 2) interrupt.abort(new Error('enough'));
  };
  const stopped = await searched(THREE, {}, { signal: interrupt.signal, onBugs });
  expect(listOf(stopped)).toEqual(['Stale read in ?', 'Entry removed in append']);
  expect(stopped).toMatchObject({ result: 'broken', isComplete: false, tried: 3 });
  expect(stopped.notes.join(' ')).toMatch(/stopped after 3 schedules. Reason: enough\..*not been shrunk/);

  const hangsAt =
    (last: number): Script =>
    (nth, job) => {
      if (nth === last) throw new Error('it hangs');
      return THREE(nth, job);
    };
  expect(listOf(await searched(hangsAt(4)))).toEqual(['Stale read in get', 'Entry removed in append']);
  await expect(searched(hangsAt(0))).rejects.toThrow('it hangs');
});

test('a known bug gets a verdict of its own, and another bug does not pass for its fix', async () => {
  const again = (await searched(() => [REMOVED], { all: false })).found!;
  const recheck = async (
    planted: (seed: number) => Planted[],
    parts: Partial<TrialOutcome> = {},
    rechecks: Rechecked = { at: again.fault.at },
  ) => {
    const pool = new Pool(() => ({ isOpen: true, close() {} }), 1, 1);
    const trial = (_: unknown, job: TrialJob) =>
      Promise.resolve({ ...outcomeOf(job, planted(job.plan.setup.seed - again.seed)), ...parts });
    const { recheck } = await searchProgram(pool, trial, planFor(again, {}), {
      again,
      rechecks,
    });
    return recheck?.verdict === 'not-known' ? recheck.why : recheck?.verdict;
  };
  expect(await recheck(() => [])).toBe('fixed');
  expect(await recheck(() => [VOTES])).toBe('fixed');
  expect(await recheck((seed) => [seed === 9 ? REMOVED : VOTES])).toBe('still-fails');
  expect(await recheck(() => [VOTES], { end: again.fault.at - 1 })).toMatch(/^"Two votes" ends most runs/);
  expect(await recheck(() => [{ ...VOTES, followers: ['Entry removed'] }])).toMatch(/only after "Two votes"/);
  expect(await recheck(() => [{ ...REMOVED, in: 'install' }])).toMatch(/in another function/);
  expect(await recheck(() => [], { isLimited: true })).toMatch(/limit/);
  const stall: Planted = { title: 'No progress', in: 'tick', rule: 'Progress', severity: 'visible' };
  expect(await recheck(() => [stall])).toMatch(/^The cluster now stops making progress/);
  expect(await recheck((seed) => (seed === 3 ? [stall] : []))).toBe('fixed');
  // Among our replicas, the rule of this bug is off.
  expect(await recheck(() => [], {}, again.fault)).toMatch(/^Its rule is off/);
});
