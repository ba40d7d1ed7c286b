/**
 * Opens and edits the workbench's program in this browser tab.
 *
 * A program is source files (its code) with settings such as the test and the seed. A `Work` is one stored program with
 * its id and its owner; `storage/works.ts` holds them all. The draft is the program of the open work.
 */
import { batch, computed, effect, signal } from '@preact/signals';
import type { Program } from '../../src/files/program';
import { UNPLAYED, type SharedProgram } from '../../src/share/shared-program';
import { writeStorage, readStorage } from '../../src/state/browser/storage';
import { askBeforeLeaving } from '../../src/state/browser/leaving';
import { readOnly } from '../../src/state/read-only';
import { download, fileName } from '../../src/ui/download';
import type { Work } from './storage/work';
import {
  add,
  backUp,
  edit,
  load,
  openWork,
  refusal,
  switchWork,
  sync,
  works,
  worksOnStep,
} from './storage/works';
import { isAvailable } from './storage/owned';
import { loadInEditor, shown, showTab, tab } from './panes';

export { isSameCode } from './storage/work';

/** The id of the open work: in `sessionStorage` for this tab's reload, and in `localStorage` for a new tab. */
const OPEN = 'raft-playground.open-program';

interface RivalVersions {
  here: Work;
  ofFile: Work;
}

/** Null until `loaded` resolves, and while no program is open. */
export const draft = computed(() => openWork.value?.program.value ?? null);

// Another browser tab may have edited the draft and removed the file that the editor shows.
draft.subscribe((now) => {
  if (now && !(shown.peek().file in now.files)) loadInEditor({ file: now.main });
});

const state = {
  /** Whether `loaded` has resolved. */
  isLoaded: signal(false),
  /** A call that will open another program. It waits here while the user decides what to do with a draft that is at risk. */
  postponed: signal<(() => void) | null>(null),
  /** A step's code in this browser and in an opened file. Set until the student has chosen one. */
  rivalVersions: signal<RivalVersions | null>(null),
  /** Counts how often the user has switched to a different program. Opening a new version does not count. */
  programsOpened: signal(0),
};

export const { isLoaded, postponed, rivalVersions, programsOpened } = readOnly(state);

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
  switchWork(lastUsed && availableFor(lastUsed));
  state.isLoaded.value = true;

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
askBeforeLeaving(() => !backUp() || atRisk.peek().length > 0);

/** Edits the draft and stores it. */
export function change(parts: Partial<SharedProgram>): void {
  const [work, program] = [openWork.peek(), draft.peek()];
  if (work && program) edit(work, { ...program, ...parts });
}

/** The works that closing the page would lose: storage is full or blocked (`refusal`), and no saved file has their code. */
export const atRisk = computed(() =>
  refusal.value === null ? [] : works.value.filter((work) => work.isOnlyCopy.value),
);

export function saveAsFile(work: Work): void {
  const name = fileName(work.program.peek()?.main.replace(/\.\w+$/, '') ?? '', 'replica');
  download(`${name}.program.json`, 'application/json', work.record.file);
  work.markSavedAsFile();
}

/**
 * Calls `open`, which may call `replace` or `reopen`, once the draft is stored and other tabs' work is known. If the
 * browser cannot store the draft, the workbench asks the user first.
 */
export async function whenStored(open: () => void): Promise<void> {
  await loaded;
  await sync();
  const mustAsk = atRisk.peek().some((work) => work === openWork.peek());
  state.postponed.value = mustAsk ? open : null;
  if (!mustAsk) open();
}

/** Makes the call that was postponed, because the user has saved her work or gives it up. */
export function openPostponed(): void {
  const open = postponed.peek();
  cancelPostponed();
  open?.();
}

export function cancelPostponed(): void {
  state.postponed.value = null;
}

export function askWhichVersion(rivals: RivalVersions): void {
  state.rivalVersions.value = rivals;
}

export function dropVersionQuestion(): void {
  state.rivalVersions.value = null;
}

/** Opens a stored work. `isNewVersion`: it is the open program again, after the user has edited it outside the page. */
export function reopen(work: Work, isNewVersion = false): void {
  batch(() => {
    if (work !== openWork.peek() && !isNewVersion) state.programsOpened.value += 1;
    switchWork(work);
    loadInEditor({ file: work.program.peek()!.main });
    if (!isNewVersion || !['Bugs', 'Progress'].includes(tab.peek())) showTab('Code');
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
