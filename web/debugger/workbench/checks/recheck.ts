/** Follows the draft: after each edit, runs the schedules of its known bugs and saved tests again. */
import { effect, signal, untracked } from '@preact/signals';
import type { ObstacleReport } from '../../core/pkg/raft_debugger.js';
import { headingOf } from '../../../src/grading/report';
import type { ProgramBug } from '../../grading/search-program';
import { Sandbox } from '../../runtimes/sandbox/sandbox';
import { workbench } from '../../../src/panels/layout/workbench';
import type { SharedProgram } from '../../../src/share/shared-program';
import { Pool } from '../../../src/workers/pool';
import { readOnly } from '../../../src/state/read-only';
import { draft, programsOpened } from '../draft';
import { onStage } from '../running';
import { tab } from '../panes';
import {
  isSameBug,
  knownBugs,
  loadBugs,
  openBugOfDraft,
  setBugs,
  statusOfBug,
  type KnownBug,
} from './known-bugs';
import { isOfThisCode, isOnStage, runAgain, searchPanel, version } from './panel';

/** A check waits this long after the last key, in real ms. */
const TYPING_PAUSE = 1000;

/** The checks run while the person types, and each sandbox for Python takes seconds to start. */
const MAX_WORKERS = 4;

const state = {
  /** True from an edit until its check has ended. */
  isChecking: signal(false),
  /** Why a version of the code could not be checked. */
  obstacle: signal<(Pick<ObstacleReport, 'text' | 'place'> & { version: string }) | null>(null),
};

export const { isChecking, obstacle } = readOnly(state);

/** Stays open from one check to the next, so that Python does not start again. */
let pool: Pool<Sandbox> | undefined;
let running: object | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

function closePool(): void {
  pool?.close();
  pool = undefined;
}

export function stopChecking(): void {
  clearTimeout(timer);
  if (running) closePool();
  running = undefined;
  state.isChecking.value = false;
}

/** A step has a check of its own, and the saved tests are from other programs. */
const hasSavedTests = (): boolean => draft.peek()?.step === undefined && searchPanel.fittingTests.length > 0;

function checkAfter(delay: number): void {
  stopChecking();
  // A search that is running calls `checkIfOutdated` at its end.
  if (searchPanel.progress.peek() !== null || (knownBugs.peek().length === 0 && !hasSavedTests())) return;
  state.isChecking.value = true;
  timer = setTimeout(() => void checkBugs().then(showOpenBug), delay);
}

/** The stage keeps up with a report that the person is looking at. */
function showOpenBug(isDone: boolean): void {
  const open = searchPanel.found.peek();
  if (isDone && tab.peek() === 'Bugs' && open && isOfThisCode(open) && !isOnStage(open))
    void searchPanel.show(open);
}

export function checkIfOutdated(): void {
  const isBusy = isChecking.peek() || searchPanel.progress.peek() !== null;
  const isOutdated = knownBugs.peek().some((bug) => statusOfBug(bug) === 'unchecked');
  if (isOutdated && !isBusy && obstacle.peek()?.version !== version.peek()) void checkBugs();
}

/** Resolves with false if the check was stopped. */
export async function checkBugs(): Promise<boolean> {
  stopChecking();
  const [mine, now] = [(running = {}), version.peek()];
  const isCurrent = (): boolean => running === mine;
  const workers = (pool ??= new Pool(() => new Sandbox(), MAX_WORKERS));
  state.isChecking.value = true;
  state.obstacle.value = null;
  try {
    await checkEach(workers, now, isCurrent);
    if (isCurrent() && hasSavedTests()) await searchPanel.checkTests(workers, isCurrent);
  } catch (failure) {
    if (isCurrent()) state.obstacle.value = { text: (failure as Error).message, version: now };
  }
  if (!isCurrent()) return false;
  running = undefined;
  state.isChecking.value = false;
  return true;
}

async function checkEach(workers: Pool<Sandbox>, now: string, isCurrent: () => boolean): Promise<void> {
  const bugs = knownBugs.peek().filter((bug) => !bug.isNew);
  const news: KnownBug[] = [];
  const isUnknown = ({ found }: ProgramBug) => ![...bugs, ...news].some((bug) => isSameBug(bug.found, found));
  for (const [nth, bug] of bugs.entries()) {
    const result = await runAgain(workers, bug.found);
    if (!isCurrent()) return;
    if (result.obstacle && (result.result === 'does not compile' || bugs.length === 1)) {
      const text = `${headingOf(result.result)}: ${result.obstacle.text}`;
      state.obstacle.value = { ...result.obstacle, text, version: now };
      break;
    }
    const check = { ...result.recheck!, version: now };
    const again = check.verdict === 'still-fails' && result.bugs[0];
    // The search has seen many schedules, so it knows better than this check what the bug takes.
    bugs[nth] = { ...bug, ...again, ...(bug.trigger && { trigger: bug.trigger }), check };
    for (const other of result.bugs) if (isUnknown(other)) news.push({ ...other, isNew: true });
    setBugs([...bugs, ...news]);
  }
  setBugs([...bugs, ...news]);
}

let before: { opened: number; program: SharedProgram | null; version: string } | undefined;

function follow(now: NonNullable<typeof before>): void {
  const [last, program] = [before, now.program];
  before = now;
  if (last?.opened !== now.opened || last.program?.main !== program?.main || !program) {
    // One program must not get to tamper with the sandboxes of the next.
    stopAll();
    loadBugs();
    return;
  }
  if (now.version === last.version) {
    const isBrought =
      program.test !== last.program?.test && program.actions !== searchPanel.found.peek()?.actions;
    if (isBrought) openBugOfDraft(true);
    return;
  }
  if (program.go && searchPanel.progress.peek() !== null) {
    searchPanel.cancel();
    searchPanel.say('The search stopped because you saved a new version.', false);
  }
  checkAfter(program.typed === true ? TYPING_PAUSE : 0);
}

/** A result must not take the stage once the person has moved on. */
function stopAll(): void {
  searchPanel.cancel();
  stopChecking();
  closePool();
}

effect(() => {
  const now = { opened: programsOpened.value, program: draft.value, version: version.value };
  untracked(() => follow(now));
});
workbench.subscribe(stopAll);
// Run is the person's consent to run code that came from a link or a file.
onStage.subscribe((stage) => {
  if (stage) checkIfOutdated();
});
