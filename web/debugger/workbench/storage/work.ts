/** A piece of work: one program in memory, and how it differs from its record in the database. */
import { signal, type ReadonlySignal } from '@preact/signals';
import type { StoredKey } from '../../../src/state/browser/stored-keys';
import type { Program } from '../../../src/files/program';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { firstTitleOf } from '../../../src/state/learner/step-titles';
import type { WorkRecord } from '../../../src/state/learner/program-records';
import { ORIGINAL_OWNER, type Owner } from '../../../src/lessons/answers/owner';

export const isSameCode = (one: Program, other: Program): boolean =>
  one.main === other.main && JSON.stringify(one.files) === JSON.stringify(other.files);

/** Tells steps apart. A teacher's step counts with its first title too, because teachers reuse the form's default id. */
export function stepKey(step: unknown): string {
  if (typeof step !== 'object' || step === null) return JSON.stringify(step ?? null);
  const { id, title } = step as Record<string, unknown>;
  return JSON.stringify([id, firstTitleOf({ id: String(id), title: String(title) })]);
}

export const isSameWork = (one: SharedProgram, other: SharedProgram): boolean =>
  stepKey(one.step) === stepKey(other.step) && isSameCode(one, other);

export function programIn(file: string): SharedProgram | null {
  const read = readProgramFile(file);
  return 'files' in read ? read : null;
}

/** Whether two files hold the same code, whatever their tests and seeds. */
export function haveSameCode(one: string, other: string | null): boolean {
  if (one === other || other === null) return one === other;
  const [first, second] = [programIn(one), programIn(other)];
  return first !== null && second !== null && isSameCode(first, second);
}

// `crypto.randomUUID` is missing on hosts without HTTPS.
export const newId = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-');

export class Work {
  id: string;
  /** Whether the user wrote or edited it, as opposed to an untouched starter or link. */
  isOwn: boolean;
  changedAt: number;
  /** The random id of the page that changed it last. */
  writer: string;
  readonly owner: Owner;
  /** The record's file as this tab last read or wrote it; null if there was no record. */
  base: string | null;
  /** The names of its backups in `localStorage`. */
  readonly backups = new Set<StoredKey>();
  #read: string;
  readonly #program = signal<SharedProgram | null>(null);
  readonly #isDirty = signal(false);
  readonly #isOnlyCopy = signal(false);

  /** Null if this release cannot read the stored file. It can still be saved as a file. */
  readonly program: ReadonlySignal<SharedProgram | null> = this.#program;
  /** Whether it has to be written. */
  readonly isDirty: ReadonlySignal<boolean> = this.#isDirty;
  /** Whether its code has changes that exist only in this tab's memory. */
  readonly isOnlyCopy: ReadonlySignal<boolean> = this.#isOnlyCopy;

  constructor({ id, file, isOwn, changedAt, writer, owner }: WorkRecord, base: string | null) {
    this.id = id;
    this.isOwn = isOwn;
    this.changedAt = changedAt;
    this.writer = writer;
    this.owner = typeof owner === 'string' ? owner : ORIGINAL_OWNER;
    this.#program.value = programIn(file);
    this.base = base;
    this.#isDirty.value = base !== file;
    this.#read = file;
  }

  get record(): WorkRecord {
    const { id, isOwn, changedAt, writer, owner } = this;
    const program = this.program.peek();
    return { id, file: program ? programFile(program) : this.#read, isOwn, changedAt, writer, owner };
  }

  /** Takes the version that another tab has stored. */
  adopt({ file, isOwn, changedAt }: WorkRecord): void {
    this.isOwn = isOwn;
    this.changedAt = changedAt;
    this.base = this.#read = file;
    this.#program.value = programIn(file);
  }

  /** Changes only this tab's memory. `edit` in `works.ts` also stores it. */
  replaceProgram(program: SharedProgram): void {
    this.#program.value = program;
  }

  markDirty(): void {
    this.#isDirty.value = true;
  }

  markCodeEdited(): void {
    this.#isOnlyCopy.value = true;
    this.isOwn = true;
  }

  markSavedAsFile(): void {
    this.#isOnlyCopy.value = false;
  }

  markStored(): void {
    this.#isOnlyCopy.value = false;
    this.#isDirty.value = false;
  }
}
