/** The bugs that are known of the draft, the most likely first. The browser keeps the last list for its program. */
import { batch, computed, effect, signal } from '@preact/signals';
import { loadCoreOnPage } from '../../core/on-page';
import type { Recheck } from '../../core/pkg/raft_debugger.js';
import { foundIn, isFoundSchedule, type FoundSchedule } from '../../grading/found-schedule';
import { actionLinesOf, type ProgramBug } from '../../grading/search-program';
import { writeStorage, readStorage } from '../../../src/state/browser/storage';
import { readOnly } from '../../../src/state/read-only';
import { draft } from '../draft';
import { openWork } from '../storage/works';
import { codeOf, isOfThisCode, searchPanel, version } from './panel';

export interface KnownBug extends ProgramBug {
  /** The last verdict, and the version of the code that it is about. */
  check?: Recheck & { version: string };
  /** Whether it only showed in the last check of another bug. The next check starts without it. */
  isNew?: boolean;
}

const state = {
  knownBugs: signal<readonly KnownBug[]>([]),
};

export const { knownBugs } = readOnly(state);

/** "found": the search saw it in this very code. "unchecked": nothing is known about this code. */
export type BugStatus = Recheck['verdict'] | 'found' | 'unchecked';

export function statusOfBug({ found, check }: KnownBug): BugStatus {
  if (check?.version === version.value) return check.verdict;
  return isOfThisCode(found) ? 'found' : 'unchecked';
}

export const areAllFixed = computed(
  () => knownBugs.value.length > 0 && knownBugs.value.every((bug) => statusOfBug(bug) === 'fixed'),
);

/** Go numbers the closures of a function, as in "ticker.func1". */
const functionOf = ({ fault }: FoundSchedule) => fault.place?.function?.replace(/\.func\d.*/, '');

/** A bug is its title and its function. Until a run is traced, the function is not known. */
export function isSameBug(one: FoundSchedule, other: FoundSchedule): boolean {
  const [first, second] = [functionOf(one), functionOf(other)];
  return one.fault.name === other.fault.name && (!first || !second || first === second);
}

/** Changes the list. The open report follows its bug to a new schedule, and closes if the bug has left the list. */
export function setBugs(bugs: readonly KnownBug[]): void {
  const open = searchPanel.found.peek();
  const isListedIn = (list: readonly KnownBug[]): boolean => list.some(({ found }) => found === open);
  batch(() => {
    if (open && isListedIn(knownBugs.peek()) && !isListedIn(bugs))
      searchPanel.openReport((bugs.find(({ found }) => isSameBug(found, open)) ?? bugs[0])?.found ?? null);
    state.knownBugs.value = bugs;
  });
}

/** Opens the report that the draft brings along from a link, a file or a reload. `replaces` a listed one of the same bug. */
export function openBugOfDraft(replaces: boolean): void {
  const program = draft.peek();
  const found = program && foundIn(program);
  if (!found) return;
  if (program.test?.code === version.peek())
    codeOf.set(found, { files: program.files, version: version.peek() });
  const [bugs, brought] = [knownBugs.peek(), { found, later: [], isShrunk: true }];
  const listed = bugs.find((bug) => isSameBug(bug.found, found));
  if (!listed) state.knownBugs.value = [...bugs, brought];
  else if (replaces) state.knownBugs.value = bugs.map((bug) => (bug === listed ? brought : bug));
  searchPanel.openReport(listed && !replaces ? listed.found : found);
  void refuseIfDamaged(found, program.files);
}

async function refuseIfDamaged(found: FoundSchedule, files: unknown): Promise<void> {
  const mistake = await loadCoreOnPage().then(
    () => actionLinesOf(found),
    () => [],
  );
  if (!('place' in mistake)) return;
  setBugs(knownBugs.peek().filter((bug) => bug.found !== found));
  searchPanel.say(`Its schedule cannot run. ${mistake.place}: ${mistake.message}.`, false, files);
}

const STORAGE_KEY = 'raft-playground.known-bugs';

interface Stored {
  work: string;
  bugs: (KnownBug & { foundIn?: string | undefined })[];
}

function stored(): Stored | null {
  try {
    const { work, bugs } = JSON.parse(readStorage(STORAGE_KEY) ?? '') as Stored;
    return { work, bugs: bugs.filter(({ found, later }) => isFoundSchedule(found) && Array.isArray(later)) };
  } catch {
    return null;
  }
}

/** Starts the list of the program that was just opened. */
export function loadBugs(): void {
  const last = stored();
  const bugs = last !== null && last.work === openWork.peek()?.id ? last.bugs : [];
  for (const bug of bugs)
    if (bug.foundIn === version.peek())
      codeOf.set(bug.found, { files: draft.peek()!.files, version: bug.foundIn });
  batch(() => {
    state.knownBugs.value = bugs;
    searchPanel.openReport(bugs[0]?.found ?? null);
    openBugOfDraft(false);
  });
}

export function forgetBugs(): void {
  if (stored()?.work === openWork.peek()?.id) writeStorage(STORAGE_KEY, null);
  batch(() => {
    state.knownBugs.value = [];
    searchPanel.openReport(null);
  });
}

effect(() => {
  const bugs = knownBugs.value.map((bug) => ({ ...bug, foundIn: codeOf.get(bug.found)?.version }));
  const work = openWork.peek()?.id;
  if (work !== undefined && bugs.length > 0)
    writeStorage(STORAGE_KEY, JSON.stringify({ work, bugs } satisfies Stored));
});
