/** The program that a person works on in this tab. `works.ts` stores it, and all the others. */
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

// Another tab's version may lack the file.
draft.subscribe((now) => {
  if (now && !(shown.peek().file in now.files)) shown.value = { file: now.main };
});

/** Counts requests to open the editor's search. The editor loads later. */
export const findsAsked = signal(0);

export const isLoaded = signal(false);

/** The work itself, or else the current student's code for the same step. */
export function availableFor(work: Work): Work | null {
  if (isAvailable(work)) return work;
  return worksOnStep(work.program.peek()?.step)[0] ?? null;
}

export const loaded: Promise<void> = load().then((ofOldRelease) => {
  const readable = works.peek().filter((work) => work.program.peek() !== null);
  const withId = (id: string | null) => readable.find((work) => work.id === id);
  const last =
    withId(readStorage(OPEN, 'sessionStorage')) ??
    ofOldRelease ??
    withId(readStorage(OPEN)) ??
    readable[0] ??
    null;
  openWork.value = last && availableFor(last);
  isLoaded.value = true;
  // A conflict gives the open work a new id, and changes the list.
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

export function change(parts: Partial<SharedProgram>): void {
  const [work, program] = [openWork.peek(), draft.peek()];
  if (work && program) edit(work, { ...program, ...parts });
}

/** The works whose latest code the browser has refused, and that are in no file either. */
export const atRisk = computed(() =>
  refusal.value === null ? [] : works.value.filter((work) => work.isOnlyCopy.value),
);

/** Opens the next program. Set while it waits for the user to decide about code that the browser has refused. */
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
 * browser refuses the draft, the workbench asks the user first.
 */
export async function whenStored(open: () => void): Promise<void> {
  await loaded;
  await sync();
  const mustAsk = atRisk.peek().some((work) => work === openWork.peek());
  postponed.value = mustAsk ? open : null;
  if (!mustAsk) open();
}

/** Counts the changes to another program. A new version of the open program is not one. */
export const programsOpened = signal(0);

export function reopen(work: Work, isNewVersion = false): void {
  batch(() => {
    if (work !== openWork.peek() && !isNewVersion) programsOpened.value += 1;
    openWork.value = work;
    shown.value = { file: work.program.peek()!.main };
    if (!isNewVersion || !['Bugs', 'Progress'].includes(tab.peek())) tab.value = 'Code';
  });
}

/** Opens a program as a piece of work of its own. `isOwn`: it comes from the user's files, not from a starter or a link. */
export function replace(next: Program & Partial<SharedProgram>, isOwn = false): void {
  const before = draft.peek();
  // People who edit elsewhere drop the same file again and again.
  const earlier = before?.main === next.main && !before.go ? before : null;
  reopen(add({ ...(earlier ?? UNPLAYED), typed: false, ...next }, isOwn), isOwn && earlier !== null);
}
