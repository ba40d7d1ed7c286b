/** "Find bugs" for the draft: its options, and the search itself. */
import { signal } from '@preact/signals';
import type { LabPart, RawNodePart } from '../../core/pkg/raft_debugger.js';
import { variablesIn } from '../../../src/engine/playback/variables';
import { NO_RESTARTS, OFFERED_FAULTS, RESTARTS, type FaultKind } from '../../grading/found-schedule';
import { FAULTS } from '../../../src/grading/step-checks';
import { readOnly } from '../../../src/state/read-only';
import {
  DEFAULT_SCHEDULES,
  type ProgramBug,
  type ProgramResult,
  type SearchPlan,
} from '../../grading/search-program';
import { protocolOf } from '../../protocols/protocols';
import { change, draft } from '../draft';
import { openProgram } from '../open';
import { leaveStage } from '../running';
import { showTab, tab } from '../panes';
import { forgetBugs, setBugs } from './known-bugs';
import { isOnStage, runSearch, searchPanel, version } from './panel';
import { checkIfOutdated, stopChecking } from './recheck';

const state = {
  seeds: signal(DEFAULT_SCHEDULES),
  faults: signal<readonly FaultKind[]>(FAULTS),
  part: signal<LabPart | RawNodePart | ''>(''),
};

export const { seeds, faults, part } = readOnly(state);

/** The test that the search keeps to. Each protocol has its own tests, so read it with `likeTest`. */
const like = signal('');

export function chooseScheduleCount(count: number): void {
  state.seeds.value = count;
}

export function choosePart(chosen: LabPart | RawNodePart | ''): void {
  state.part.value = chosen;
}

export function mimicTest(name: string): void {
  like.value = name;
}

export const likeTest = (): string =>
  protocolOf(draft.value).likeTests?.includes(like.value) ? like.value : '';

/** A trial run before each search decides on restarts, until the person ticks or clears one of their boxes. */
let hasChosenRestarts = false;

export function chooseFaults(kinds: FaultKind[]): void {
  hasChosenRestarts ||= RESTARTS.some((kind) => kinds.includes(kind) !== faults.peek().includes(kind));
  state.faults.value = kinds;
}

/** The top bug so far is open, until the person begins to work with a report. */
let isReading = false;

export const keepOpenBug = (): void => void (isReading = true);

async function list(bugs: ProgramBug[]): Promise<void> {
  setBugs(bugs);
  const [top, open] = [bugs.find((bug) => bug.isShrunk)?.found, searchPanel.found.peek()];
  const wanted = isReading && open ? open : top;
  if (wanted && !isOnStage(wanted) && (wanted !== open || tab.peek() === 'Bugs'))
    await searchPanel.show(wanted);
}

/** Null only if every schedule ran to its end and passed. */
export async function searchDraft(plan: SearchPlan, annotate?: (result: ProgramResult) => void) {
  stopChecking();
  forgetBugs();
  isReading = false;
  let shown: Promise<unknown> = Promise.resolve();
  const found = await searchPanel.search(
    plan.seeds,
    async (pool, onProgress, isCurrent) => {
      const onBugs = (bugs: ProgramBug[]): void => {
        if (isCurrent()) shown = list(bugs);
      };
      const result = await runSearch(pool, plan, { onProgress, onBugs });
      if (!result.obstacle) annotate?.(result);
      return result;
    },
    () => shown,
  );
  checkIfOutdated();
  return found;
}

export async function findInProgram(): Promise<void> {
  openProgram();
  showTab('Bugs');
  const [{ amongOurs, meanings }, protocol, test] = [draft.peek()!, protocolOf(draft.peek()), likeTest()];
  const probes = !hasChosenRestarts;
  const options = { seeds: seeds.peek(), amongOurs, variables: variablesIn(meanings) };
  const kinds = OFFERED_FAULTS.filter(
    (kind) => faults.peek().includes(kind) || (probes && RESTARTS.includes(kind)),
  );
  // The test decides the faults and the part.
  const plan = test
    ? { ...protocol.plan(options), like: test }
    : protocol.plan({ ...options, faults: kinds, probes, part: part.peek() || undefined });
  const found = await searchDraft({ ...plan, all: true }, (result) => {
    if (protocol.choosesFaults && !test) state.faults.value = result.faults;
    if (result.faults.length < plan.faults.length)
      result.notes.push(`${NO_RESTARTS} Select them under “Search options” to try them anyway.`);
    if (protocol.choosesVariables && result.rulesOff.length > 0 && !amongOurs)
      result.notes.push('You can choose the right variable under Variables.');
  });
  if (found === null) forgetFixedSchedule();
}

/** A reload must not bring back a bug of earlier code. */
function forgetFixedSchedule(): void {
  const test = draft.peek()?.test;
  if (test?.fault === undefined || test.code === version.peek()) return;
  change({ test: null, actions: [], now: 0 });
  leaveStage();
}
