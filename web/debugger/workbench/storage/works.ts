/**
 * All the programs that the browser stores. Each edit is written at once, and only `remove` deletes. No tab overwrites
 * code that it has not seen: if two tabs edit one program, the second one's version gets a record of its own.
 *
 * A `Work` is a program in this tab's memory, and a record is its copy in IndexedDB. A backup is an emergency copy in
 * `localStorage`. A step is a coding exercise. An owner is a student, alone or within one assignment.
 */
import { askForPersistence } from '../../../src/state/browser/persistence';
import { batch, signal } from '@preact/signals';
import type { SharedProgram } from '../../../src/share/shared-program';
import { writeStorage } from '../../../src/state/browser/storage';
import { notify } from '../../../src/state/browser/notices';
import { readAll, update, type WorkRecord } from '../../../src/state/learner/program-records';
import { backups, storeBackup, oldPrograms } from './local-programs';
import { haveSameCode, isSameCode, isSameWork, newId, programIn, stepKey, Work } from './work';
import {
  isHeir,
  keyOfOwner,
  ORIGINAL_OWNER,
  studentOf,
  type Owner,
} from '../../../src/lessons/answers/owner';
import { readWork, writeWork } from '../../../src/state/browser/saved-work';
import { markHasPrograms } from '../../../src/state/learner/student';
import { readOnly } from '../../../src/state/read-only';
import { ownerOfStep } from './owned';

const THIS_PAGE = newId();

const state = {
  /** The latest change first. */
  works: signal<readonly Work[]>([]),
  /** The work in this tab's editor. */
  openWork: signal<Work | null>(null),
  /** Why the database last failed. Null again after a successful write. */
  refusal: signal<'full' | 'unavailable' | null>(null),
};

export const { works, openWork, refusal } = readOnly(state);

/** Null leaves the editor empty. */
export function switchWork(work: Work | null): void {
  state.openWork.value = work;
}

/** Sorts the works and publishes them in `works`. */
function list(all: readonly Work[] = works.peek()): void {
  state.works.value = all.toSorted((one, other) => other.changedAt - one.changedAt);
}

/** Keeps the order of changes even if the clock is set back. */
const now = (): number => Math.max(Date.now(), (works.peek()[0]?.changedAt ?? 0) + 1);

let queue: Promise<unknown> = Promise.resolve();

/** Runs one job on the database at a time. Resolves with false if the browser refuses it. */
function enqueue(job: () => Promise<void>): Promise<boolean> {
  const done = queue.then(job).then(
    () => true,
    (error: unknown) => {
      state.refusal.value = (error as Error | null)?.name === 'QuotaExceededError' ? 'full' : 'unavailable';
      return false;
    },
  );
  queue = done;
  return done;
}

let nextFlush: Promise<boolean> | undefined;
let removeOldPrograms: (() => void) | undefined;

/** Writes what has changed. All keystrokes during one write share the next write. */
export function flush(): Promise<boolean> {
  return (nextFlush ??= enqueue(async () => {
    nextFlush = undefined;
    const dirty = works.peek().filter((work) => work.isDirty.peek());
    const errors: unknown[] = [];
    for (const work of dirty) {
      try {
        await write(work);
      } catch (error) {
        errors.push(error);
        // A full disk may still take a smaller program.
        if ((error as Error | null)?.name !== 'QuotaExceededError') break;
      }
    }
    if (errors.length > 0) throw errors[0];
    if (dirty.length > 0) state.refusal.value = null;
    if (works.peek().some((work) => work.isDirty.peek())) return;
    removeOldPrograms?.();
    removeOldPrograms = undefined;
  }));
}

/**
 * The record to write for `mine`, given what is stored under its id. Undefined if there is nothing new to write.
 * `base` is the stored file as this tab last saw it. If both tabs changed the code since, `mine` gets a new id.
 */
function resolved(mine: WorkRecord, base: string | null, stored?: WorkRecord): WorkRecord | undefined {
  if (!stored) return mine;
  // A backup can be older or newer than the last write of its page.
  if (stored.writer === mine.writer)
    return stored.changedAt > mine.changedAt ? undefined : { ...stored, ...mine };
  if (haveSameCode(stored.file, base) || haveSameCode(stored.file, mine.file)) return { ...stored, ...mine };
  return haveSameCode(mine.file, base) ? undefined : { ...mine, id: newId() };
}

async function write(work: Work): Promise<void> {
  const [program, record, base] = [work.program.peek(), work.record, work.base];
  // Its copy in `localStorage` goes next, so the record must be on disk first.
  const durability = base === null || work.backups.size > 0 ? 'strict' : 'default';
  const written = await update(work.id, (stored) => resolved(record, base, stored), durability);
  if (written) work.base = written.file;
  if (work.program.peek() === program) {
    work.markStored();
    dropBackups(work);
  }
  if (written && written.id !== work.id) {
    work.id = written.id;
    list();
    notify(
      `Another tab changed ${program?.main ?? 'this program'} too. Both versions are under “Steps and programs”.`,
    );
    await read();
  }
}

function dropBackups(work: Work): void {
  for (const name of work.backups) writeStorage(name, null);
  work.backups.clear();
}

async function read(): Promise<void> {
  const records = new Map((await readAll()).map((record) => [record.id, record]));
  const all = works
    .peek()
    .filter((work) => work.isDirty.peek() || records.has(work.id) || work === openWork.peek());
  batch(() => {
    for (const work of all) {
      const record = records.get(work.id);
      records.delete(work.id);
      if (record && !work.isDirty.peek() && !haveSameCode(record.file, work.base)) work.adopt(record);
    }
    list([...all, ...Array.from(records.values(), (record) => new Work(record, record.file))]);
  });
}

/** Writes this tab's changes, then takes over those of other tabs. */
export async function sync(): Promise<void> {
  void flush();
  await enqueue(read);
}

/** Reads the database, and moves into it what `localStorage` holds. Returns the work that release 0.1 had open. */
export async function load(): Promise<Work | undefined> {
  for (const { name, backup } of backups()) {
    // Two tabs may have left different versions of one program.
    const work = isTaken(backup.id)
      ? new Work({ ...backup, id: newId() }, null)
      : new Work(backup, backup.base);
    work.markDirty();
    work.backups.add(name);
    list([...works.peek(), work]);
  }
  await sync();
  const wasOpen = migrate();
  await flush();
  return wasOpen;
}

const isTaken = (id: string): boolean => works.peek().some((work) => work.id === id);

/** Turns the programs that release 0.1 kept in `localStorage` into works. Returns the one that was open. */
function migrate(): Work | undefined {
  const { programs, remove } = oldPrograms();
  const first = now() + programs.length;
  let open: Work | undefined;
  programs.forEach(({ id, file, isOfStep, wasOpen }, nth) => {
    const program = programIn(file);
    let work = program
      ? find(program, ORIGINAL_OWNER)
      : works.peek().find(({ record }) => record.file === file);
    if (!work) {
      const isOwn = isOfStep || program?.typed === true;
      const record = {
        id: isTaken(id) ? newId() : id,
        file,
        isOwn,
        changedAt: first - nth,
        writer: THIS_PAGE,
      };
      work = new Work(record, null);
      list([...works.peek(), work]);
    } else if (wasOpen && program) edit(work, program);
    if (wasOpen) open = work;
  });
  removeOldPrograms = remove;
  return open;
}

/** The work with this code and step. */
const find = (program: SharedProgram, owner: Owner): Work | undefined =>
  works.peek().find((work) => {
    const stored = work.program.peek();
    return work.owner === owner && stored !== null && isSameWork(stored, program);
  });

/** Everyone's own code for a step, the latest first. */
const allOnStep = (step: unknown): Work[] =>
  works.peek().filter((work) => work.isOwn && stepKey(work.program.peek()?.step) === stepKey(step));

/** Gives an assignment its own copy of the code that earlier releases stored for a step. */
function inherit(step: unknown, owner: Owner): void {
  const all = allOnStep(step);
  const copiedKey = keyOfOwner(owner, `copied-code ${stepKey(step)}`);
  if (all.some((work) => work.owner === owner) || readWork(copiedKey) !== null) return;

  // Two tabs that do this at once choose the same IDs, and so write one record.
  const originals = all.filter((work) => work.owner === ORIGINAL_OWNER);
  const copies = originals.map(
    ({ record }) => new Work({ ...record, id: `${owner} ${record.id}`, owner, writer: THIS_PAGE }, null),
  );
  if (copies.length === 0) return;

  list([...works.peek(), ...copies]);
  // A copy that the student deletes must not come back.
  void flush().then((isStored) => isStored && writeWork(copiedKey, 'yes', { asksBeforeClosing: false }));
}

/** One owner's code for a step, the latest first. */
export function worksOnStep(step: unknown, owner = ownerOfStep(step)): Work[] {
  if (isHeir(owner)) inherit(step, owner);
  return allOnStep(step).filter((work) => work.owner === owner);
}

const hasFile = (work: Work, main: string): boolean => main in (work.program.peek()?.files ?? {});

/** The student's latest code for a step, in the language of `main`. */
export const workOnStep = (step: unknown, main: string): Work | undefined =>
  worksOnStep(step).find((work) => hasFile(work, main));

/** The same from any of the student's assignments, for a step that builds on an earlier one. */
export function earlierWorksOnStep(step: unknown, main: string): Work[] {
  const student = studentOf(ownerOfStep(step));
  return allOnStep(step).filter((work) => studentOf(work.owner) === student && hasFile(work, main));
}

/** Stores a program. If its code is stored already, that work takes its test and seed. */
export function add(program: SharedProgram, isOwn = false, owner = ownerOfStep(program.step)): Work {
  let work = find(program, owner);
  if (work) {
    const typed = work.program.peek()!.typed === true || program.typed === true;
    if (isOwn) [work.isOwn, work.changedAt] = [true, now()];
    // Keep a Go program's origin, so that the `open` command goes on building it.
    const { go } = work.program.peek()!;
    const withOrigin =
      go?.origin !== undefined && program.go ? { go: { ...program.go, origin: go.origin } } : {};
    edit(work, { ...program, ...withOrigin, typed });
    list();
  } else {
    work = new Work({ id: newId(), file: '', isOwn, changedAt: now(), writer: THIS_PAGE, owner }, null);
    work.replaceProgram(program);
    markHasPrograms(studentOf(owner));
    list([work, ...works.peek()]);
    void flush();
  }
  return work;
}

/** Stores code that its owner wrote elsewhere, with its own date. Returns null if it is stored already. */
export function addDated(program: SharedProgram, owner: Owner, changedAt: number): Work | null {
  const known = find(program, owner);
  if (known?.isOwn) return null;

  const work = add(program, true, owner);
  work.changedAt = changedAt;
  list();
  askForPersistence();
  return work;
}

export function edit(work: Work, program: SharedProgram): void {
  const before = work.program.peek();
  work.markDirty();
  work.writer = THIS_PAGE;
  batch(() => {
    work.replaceProgram(program);
    if (before && isSameCode(before, program)) return;
    work.markCodeEdited();
    work.changedAt = now();
    list();
    askForPersistence();
  });
  void flush();
}

/** Deletes a work, unless another tab has changed its code since this one looked. */
export async function remove(work: Work): Promise<void> {
  const isAnswered = await enqueue(async () => {
    const unlessChanged = (stored?: WorkRecord) =>
      stored && !haveSameCode(stored.file, work.base) ? undefined : null;
    if (work.base !== null && (await update(work.id, unlessChanged)) !== null) {
      await read();
      notify('Another tab has just changed this program, so it was not deleted.');
      return;
    }
    dropBackups(work);
    batch(() => {
      if (openWork.peek() === work) state.openWork.value = null;
      list(works.peek().filter((other) => other !== work));
    });
  });
  if (!isAnswered) notify('The browser could not delete this program.', 'bad');
  // Now there may be room for what was refused.
  await flush();
}

/**
 * Copies unwritten edits to `localStorage`, for a page that is about to end: the browser may abort its transactions,
 * but this write is synchronous. Returns false if some code is still only in memory.
 */
export function backUp(): boolean {
  const names = works
    .peek()
    .filter((work) => work.isOnlyCopy.peek())
    .map((work) => {
      const name = storeBackup({ ...work.record, base: work.base });
      if (name !== null) work.backups.add(name);
      return name;
    });
  return !names.includes(null);
}
