/** Reads what `test --json` printed. */
import { readText } from '../../../cli/files';
import { Failure } from '../../../cli/status';
import { MAX_RUNS } from './options';
import { ENDING_OF_KIND, ENDINGS, runsIn, STATUS, verdictOfTests, type FolderResult } from './results';
import {
  fitsRule,
  FLAG,
  TEXT,
  oneOf,
  listOf,
  objectOf,
  optional,
  wholeNumber,
} from '../../../src/engine/playback/rules';

const COUNT = wholeNumber(0, MAX_RUNS);

export const TALLY = objectOf(Object.fromEntries(ENDINGS.map((ending) => [ending, COUNT])));

const GROUP = objectOf({
  kind: oneOf(...Object.keys(ENDING_OF_KIND)),
  message: TEXT,
  place: optional(TEXT),
  key: TEXT,
  details: listOf(TEXT),
  count: COUNT,
  seeds: listOf(wholeNumber(0), 1),
  replay: TEXT,
  pause: optional(TEXT),
  isReplayable: optional(FLAG),
  log: optional(TEXT),
  files: optional(TEXT),
});

const FOLDER_RESULT = objectOf({
  folder: TEXT,
  command: oneOf('test'),
  result: oneOf(...Object.keys(STATUS)),
  error: optional(TEXT),
  plan: objectOf({
    version: TEXT,
    scheduler: optional(wholeNumber(1)),
    run: TEXT,
    seed: wholeNumber(0),
    count: COUNT,
    race: FLAG,
    slowPlaces: optional(['true', (value) => value === true]),
    timeout: wholeNumber(1),
  }),
  shard: optional(objectOf({ index: wholeNumber(1), of: wholeNumber(1, 999_999), folders: wholeNumber(1) })),
  package: optional(TEXT),
  code: optional(TEXT),
  testCode: optional(TEXT),
  go: optional(TEXT),
  notRun: optional(listOf(TEXT)),
  tests: listOf(
    objectOf({
      name: TEXT,
      planned: COUNT,
      runs: TALLY,
      processorMs: wholeNumber(0),
      warning: optional(TEXT),
      excused: optional(objectOf({ count: COUNT, seed: wholeNumber(0), message: TEXT })),
      groups: listOf(GROUP),
    }),
  ),
});

export function isFolderResult(value: unknown): value is FolderResult {
  if (!fitsRule(value, FOLDER_RESULT)) return false;
  const { result, shard, tests } = value as FolderResult;
  if (shard !== undefined && shard.index > shard.of) return false;
  if (tests.length === 0) return result !== 'passed' && result !== 'failed';
  return result === verdictOfTests(tests) && tests.every(({ runs, planned }) => runsIn(runs) <= planned);
}

export async function readResults(file: string): Promise<FolderResult[]> {
  const results: FolderResult[] = [];
  for (const [nth, line] of (await readText(file)).split(/\r\n?|\n/).entries()) {
    if (line.trim() === '') continue;
    let result: unknown;
    try {
      result = JSON.parse(line);
    } catch {
      // The message below fits this case too.
    }
    if (!isFolderResult(result))
      throw new Failure(`${file}: line ${nth + 1}: this is not a complete result from test --json`);
    results.push(result);
  }
  return results;
}
