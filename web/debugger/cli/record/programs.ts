/** Keeps the `CheckRecord` of each program in a folder. The core must be loaded. */
import { relative, resolve } from 'node:path';
import type { Playback } from '../../../src/engine/playback/events';
import { linesOf } from '../../../src/engine/playback/format';
import { listOf, objectOf, optional, TEXT, WHOLE, wholeNumber } from '../../../src/engine/playback/rules';
import { milestoneRuns } from '../../grading/check/milestones';
import {
  recordFor,
  titleOfBug,
  titleOfTest,
  type CheckRecord,
  type KnownFailure,
} from '../../grading/check/record';
import { foundIn } from '../../grading/found-schedule';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { inCache, readCached, removeCached, writeCached } from '../user-cache';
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
      failures: stored ? this.#saved : releasedFailures(main),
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
    return (readSection(this.folder, 'programs', PROGRAM) ?? []) as StoredProgram[];
  }

  #fileOf({ title }: KnownFailure): string {
    return inRecord(this.folder, `${shortHash(`${this.#name}\n${title}`, 8)}.program.json`);
  }
}

function replayIn(file: string): SharedProgram | undefined {
  const read = readProgramFile(readCached(file));
  return 'files' in read ? read : undefined;
}

/** Earlier releases kept only the last failing run, in a file of its own. */
function releasedFailures(main: string): KnownFailure[] {
  const replay = replayIn(inCache('check', `${shortHash(resolve(main))}.program.json`));
  if (!replay?.test) return [];

  const known = { message: 'It failed in an earlier check.', key: '', code: '', seed: replay.seed, replay };
  const found = foundIn(replay);
  if (found) return [{ ...known, stage: 'search', title: titleOfBug(found.fault.name) }];

  const { name } = replay.test;
  const milestone = milestoneRuns()
    .flatMap(({ stages }) => stages)
    .find(({ id }) => name === `milestone ${id}`);
  return [{ ...known, stage: milestone?.id ?? 'tests', title: milestone?.title ?? titleOfTest(name) }];
}
