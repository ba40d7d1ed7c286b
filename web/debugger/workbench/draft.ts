/**
 * The workbench's state in this browser tab: which program is open, and which pane, file and line the user sees.
 *
 * A program is source files (its code) with settings such as the test and the seed. A `Work` is one stored program with
 * its id and its owner; `storage/works.ts` holds them all. The draft is the program of the open work.
 */
import { batch, computed, effect, signal } from '@preact/signals';
import type { SourceLocation } from '../../src/engine/playback/events';
import type { Program } from '../../src/files/program';
import { UNPLAYED, type SharedProgram } from '../../src/share/shared-program';
import { writeStorage, readStorage } from '../../src/state/browser/storage';
import { download, fileName } from '../../src/ui/download';
import type { Work } from './storage/work';
import { add, backUp, edit, load, openWork, refusal, sync, works, worksOnStep } from './storage/works';
import { isAvailable } from './storage/owned';

export { isSameCode } from './storage/work';

/** The id of the open work: in `sessionStorage` for this tab's reload, and in `localStorage` for a new tab. */
const OPEN = 'raft-playground.open-program';

/** Null until `loaded` resolves, and while no program is open. */
export const draft = computed(() => openWork.value?.program.value ?? null);

export type Tab = 'Code' | 'Progress' | 'Variables' | 'Tests' | 'Bugs' | 'Diff' | 'Overview';
export const tab = signal<Tab>('Code');

/** What the overview shows: the steps, or the ways to bring a program. Null until the user has chosen. */
export type Path = 'learn' | 'own';
export const path = signal<Path | null>(null);

/** Whether the user has chosen Go under "Bring your own". Go has no steps and no starters. */
export const bringsGo = signal(false);

/** The file in the editor, and a line to go to. */
export const shown = signal<{ file: string; line?: number }>({ file: '' });

export const cursorLine = signal(1);

// Another browser tab may have edited the draft and removed the file that the editor shows.
draft.subscribe((now) => {
  if (now && !(shown.peek().file in now.files)) shown.value = { file: now.main };
});

/** Counts requests to open the editor's search. The editor loads later. */
export const findsAsked = signal(0);

/** Whether `loaded` has resolved. */
export const isLoaded = signal(false);

/** `work` if the current student may open it. Otherwise that student's own work on the same step, if any. */
export function availableFor(work: Work): Work | null {
  if (isAvailable(work)) return work;
  return worksOnStep(work.program.peek()?.step)[0] ?? null;
}

/** Resolves once the stored works are read and the most recently used one is open. */
export const loaded: Promise<void> = load().then((openInOldRelease) => {
  const readable = works.peek().filter((work) => work.program.peek() !== null);
  const withId = (id: string | null) => readable.find((work) => work.id === id);
  // Prefer what this tab had open before a reload. Next comes what release 0.1 had open, if `load` has just migrated
  // its storage. Then what any tab opened last, and finally the work that changed last.
  const lastUsed =
    withId(readStorage(OPEN, 'sessionStorage')) ??
    openInOldRelease ??
    withId(readStorage(OPEN)) ??
    readable[0] ??
    null;
  openWork.value = lastUsed && availableFor(lastUsed);
  isLoaded.value = true;

  // If two tabs edit the same work, the later one's copy gets a new id. An id is not a signal, but `works` changes
  // along with it, so the id is looked up there.
  const openId = computed(() => works.value.find((work) => work === openWork.value)?.id ?? null);
  effect(() => {
    writeStorage(OPEN, openId.value, 'sessionStorage');
    writeStorage(OPEN, openId.value);
  });
});

const catchUp = (): void => void loaded.then(sync);
addEventListener('focus', catchUp);
// Phones end a hidden page without another event.
addEventListener('visibilitychange', () => (document.hidden ? backUp() : catchUp()));
addEventListener('pagehide', backUp);
addEventListener('beforeunload', (event) => {
  if (!backUp() || atRisk.peek().length > 0) event.preventDefault();
});

/** Counts the requests to put the focus into the editor. */
export const focusAsked = signal(0);

export function showLine(place: SourceLocation): void {
  shown.value = { ...place };
  tab.value = 'Code';
}

/** Edits the draft and stores it. */
export function change(parts: Partial<SharedProgram>): void {
  const [work, program] = [openWork.peek(), draft.peek()];
  if (work && program) edit(work, { ...program, ...parts });
}

/** The works that closing the page would lose: storage is full or blocked (`refusal`), and no saved file has their code. */
export const atRisk = computed(() =>
  refusal.value === null ? [] : works.value.filter((work) => work.isOnlyCopy.value),
);

/** A call that will open another program. It waits here while the user decides what to do with a draft that is at risk. */
export const postponed = signal<(() => void) | null>(null);

/** A step's code in this browser and in an opened file. Set until the student has chosen one. */
export const rivalVersions = signal<{ here: Work; ofFile: Work } | null>(null);

export function saveAsFile(work: Work): void {
  const name = fileName(work.program.peek()?.main.replace(/\.\w+$/, '') ?? '', 'replica');
  download(`${name}.program.json`, 'application/json', work.record.file);
  work.isOnlyCopy.value = false;
}

/**
 * Calls `open`, which may call `replace` or `reopen`, once the draft is stored and other tabs' work is known. If the
 * browser cannot store the draft, the workbench asks the user first.
 */
export async function whenStored(open: () => void): Promise<void> {
  await loaded;
  await sync();
  const mustAsk = atRisk.peek().some((work) => work === openWork.peek());
  postponed.value = mustAsk ? open : null;
  if (!mustAsk) open();
}

/** Counts how often the user has switched to a different program. Opening a new version does not count. */
export const programsOpened = signal(0);

/** Opens a stored work. `isNewVersion`: it is the open program again, after the user has edited it outside the page. */
export function reopen(work: Work, isNewVersion = false): void {
  batch(() => {
    if (work !== openWork.peek() && !isNewVersion) programsOpened.value += 1;
    openWork.value = work;
    shown.value = { file: work.program.peek()!.main };
    if (!isNewVersion || !['Bugs', 'Progress'].includes(tab.peek())) tab.value = 'Code';
  });
}

/**
 * Stores `next` as a work and opens it in place of the draft, whose work stays stored.
 * `isOwn`: `next` comes from the user's files, not from a starter or a link.
 */
export function replace(next: Program & Partial<SharedProgram>, isOwn = false): void {
  const before = draft.peek();
  // People who use another editor drop the same file again and again. Keep their test, seed and other settings.
  const earlierVersion = before?.main === next.main && !before.go ? before : null;
  const defaults = earlierVersion ?? UNPLAYED;

  const work = add({ ...defaults, typed: false, ...next }, isOwn);
  const isNewVersion = isOwn && earlierVersion !== null;
  reopen(work, isNewVersion);
}
