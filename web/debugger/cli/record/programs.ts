/** Keeps the `CheckRecord` of each program in a folder. */
import { relative } from 'node:path';
import type { Playback } from '../../../src/engine/playback/events';
import { linesOf } from '../../../src/engine/playback/format';
import { listOf, objectOf, optional, TEXT, WHOLE, wholeNumber } from '../../../src/engine/playback/rules';
import { recordFor, type CheckRecord, type KnownFailure } from '../../grading/check/record';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { readCached, removeCached, writeCached } from '../user-cache';
import { inRecord, readSection, shortHash, writeSection } from './folder-record';

interface StoredProgram extends CheckRecord {
  /** Its main file, or "" for a whole folder. */
  name: string;
}

const COUNT = wholeNumber(0, 1e9);
const FAILURE = objectOf({
  stage: TEXT,
  title: TEXT,
  message: TEXT,
  key: TEXT,
  code: TEXT,
  seed: optional(WHOLE),
});
const PROGRAM = objectOf({
  name: TEXT,
  code: TEXT,
  schedules: COUNT,
  rounds: COUNT,
  failures: listOf(FAILURE),
});

export class ProgramRecord {
  readonly folder: string;
  readonly record: CheckRecord;
  readonly #name: string;
  /** The failures whose files exist. */
  readonly #saved: KnownFailure[];

  /** `main` is the folder itself, or a file in it. `code` is a text that changes with the code. */
  constructor(folder: string, main: string, code: string) {
    this.folder = folder;
    this.#name = relative(folder, main);

    const stored = this.#all().find(({ name }) => name === this.#name);
    this.#saved =
      stored?.failures.map((failure) => ({ ...failure, replay: replayIn(this.#fileOf(failure)) })) ?? [];
    this.record = {
      ...recordFor(shortHash(code), stored),
      failures: this.#saved,
    };
  }

  /** Returns the file of the newest failure's run, if this check has found it and it can be written. */
  save(playback: Playback | undefined): string | undefined {
    const { failures } = this.record;
    for (const gone of this.#saved.filter((failure) => !failures.includes(failure)))
      removeCached(this.#fileOf(gone));

    let newest: string | undefined;
    for (const failure of failures) {
      if (!failure.replay || this.#saved.includes(failure)) continue;

      const file = this.#fileOf(failure);
      if (writeCached(file, programFile(failure.replay))) newest ??= file;
    }

    const own = {
      ...this.record,
      name: this.#name,
      failures: failures.map((failure) => ({ ...failure, replay: undefined })),
    };
    writeSection(this.folder, 'programs', [own, ...this.#all().filter(({ name }) => name !== this.#name)]);
    if (!playback) return newest;

    const file = inRecord(this.folder, `${shortHash(this.#name, 8)}.playback.jsonl`);
    return writeCached(file, [...linesOf(playback)].join('')) ? file : undefined;
  }

  #all(): StoredProgram[] {
    return readSection(this.folder, 'programs', PROGRAM) as StoredProgram[];
  }

  #fileOf({ title }: KnownFailure): string {
    return inRecord(this.folder, `${shortHash(`${this.#name}\n${title}`, 8)}.program.json`);
  }
}

function replayIn(file: string): SharedProgram | undefined {
  const read = readProgramFile(readCached(file));
  return 'files' in read ? read : undefined;
}
