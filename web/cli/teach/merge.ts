/** The command `merge`, which combines the `--json` results of several runs. A "shard" is one run's results. */
import { statSync } from 'node:fs';
import { decoded } from '../../src/files/decoded';
import type { Item } from '../../src/grading/class/marks/items';
import { latestMarks, taskId, type Mark, type Marks } from '../../src/grading/class/marks/marks';
import { isShare, markAt } from '../../src/grading/class/marks/marks-file';
import { isMissing } from '../../src/grading/class/class-table/class-table';
import type { Result, ShardNumber, TaskOverride } from '../../src/grading/results';
import { isValidPoints } from '../../src/share/assignment';
import { command, type Command } from '../command';
import { loadCore } from '../core';
import { readText } from '../files';
import { output, type Values } from '../options';
import { plain, warn } from '../output';
import { refusal } from '../overwrite';
import { pathKey } from '../paths';
import { migratedResult } from './earlier-results';
import { assignmentOf, gradeOptions, gradeOutputOf } from './grades';
import { readMarks } from './marks';
import { checkFiles, outputResults, resultOptions } from './results';
import { Failure, OK, WRONG } from '../status';
import { isAssignmentName } from '../../src/share/assignment-id';
import { resultInJson } from './result-json';

const OPTIONS = { ...resultOptions, junit: output("write test's results as JUnit XML") };

type MergeValues = Values<typeof OPTIONS>;

/** A line of `search --json` or `test --json`. */
interface FolderResult {
  folder: string;
}

interface TestedPart {
  file: string;
  result: FolderResult;
}

/** The debugger's part of `merge`. Each output gets only the lines that its own check has accepted. */
export interface ProgramResults {
  isSearched(line: unknown): line is FolderResult;
  outputSearched(all: FolderResult[], values: MergeValues, hasLostLine: boolean): Promise<number>;
  isTested(line: unknown): line is FolderResult;
  outputTested(all: readonly TestedPart[], values: MergeValues, hasLostLine: boolean): Promise<number>;
}

export const merge = (programs?: ProgramResults): Command =>
  command({
    name: 'merge',
    summary: 'Combine results from several machines',
    usage: 'SHARD... [options]',
    description:
      'Combines --json output from verify, search or test, and reports it as that command would. If a submission has several results, the last one counts. Truncated lines are skipped with a warning.',
    operands: { SHARD: 'a results file, or - for standard input' },
    options: OPTIONS,
    examples: [['Combine shards into one table', 'merge shard-*.jsonl --csv class.csv']],
    exitStatus: 'the same as verify, search or test on all results, or 2 if results are missing.',
    run: ({ values, positionals }) => mergeShards(positionals, values, programs),
  });

/** In `merge --csv shard-*.jsonl`, the shell makes a shard the output. One that had nothing to do is empty. */
function checkIsNoEmptyShard(values: MergeValues): void {
  for (const name of ['csv', 'grades', 'gradescope', 'junit'] as const) {
    const path = values[name] ?? '';
    if (/\.(jsonl|ndjson)$/.test(path) && statSync(path, { throwIfNoEntry: false })?.size === 0)
      throw refusal({ name: `--${name}`, path }, 'a shard without results');
  }
}

async function mergeShards(
  positionals: string[],
  values: MergeValues,
  programs?: ProgramResults,
): Promise<number> {
  if (positionals.length === 0)
    throw new Failure('merge needs files that verify, search or test printed with --json');
  checkIsNoEmptyShard(values);
  await checkFiles(values);

  const marksInFiles = await readMarks(values.marks);
  const marksInShards: Mark[] = [];
  const results = new Map<string, Result | FolderResult>();
  const tested: TestedPart[] = [];
  const cutOff: (string | undefined)[] = [];
  const numbers: ShardNumber[] = [];

  for (const name of positionals) {
    const shard = await readShard(name, programs);
    cutOff.push(...shard.cutOff);
    // An empty file may come from an empty shard, or from one that was killed.
    if (shard.results.length + shard.tested.length === 0)
      warn(`${name} has no results: was its shard stopped early?`);
    for (const result of shard.tested) tested.push({ file: name, result });
    for (const result of shard.results) {
      if (isResult(result) && result.marks) {
        marksInShards.push(...result.marks.map((mark) => markAt(mark, 'mark')));
        delete result.marks;
      }

      // Points for a missing task become a mark, so that they count only if no shard has a file for that task.
      if (isResult(result) && isMissing(result) && result.override) {
        const { share, comment, at } = result.override;
        marksInShards.push({ ...taskId(result), share, comment, at });
        continue;
      }
      if (isResult(result) && result.shard) {
        numbers.push(result.shard);
        delete result.shard;
      }

      const key = pathKey(nameOf(result));
      const before = results.get(key);
      if (before !== undefined && withoutPaths(before) !== withoutPaths(result))
        warn(`${plain(nameOf(result))} has conflicting results: the last one counts`);
      results.set(key, result);
    }
  }

  if (tested.length > 0 && results.size > 0)
    throw new Failure('merge cannot combine results from test with results from verify or search');
  const wantsGrades = Object.entries(values).some(([name, value]) => name in gradeOptions && value);
  const isFromVerify = tested.length === 0 && [...results.values()].every(isResult);
  if (values.marks && !isFromVerify) throw new Failure('--marks takes results from verify');
  if (wantsGrades && !isFromVerify)
    throw new Failure(
      '--grades and --roster take results from verify. For whole projects, use verify --points',
    );

  if (programs && tested.length > 0) return programs.outputTested(tested, values, cutOff.length > 0);
  if (results.size === 0) throw new Failure('there are no results');
  if (values.junit !== undefined) throw new Failure('--junit takes results from test');

  const sorted = [...results.keys()].sort().map((key) => results.get(key)!);
  const isLost = cutOff.some((name) => name === undefined || !results.has(pathKey(name)));
  if (sorted.every(isResult)) {
    if (wantsGrades) checkComplete(numbers, isLost);

    // The core reads the names of uploads, and the numbers in a class list.
    await loadCore();
    const grades = wantsGrades ? await gradeOutputOf(values, assignmentOf(sorted)) : undefined;
    checkMarkable(sorted, marksInFiles);
    const marks = latestMarks([...marksInShards, ...marksInFiles.values()]);
    const status = await outputResults(sorted, values, grades, { marks });
    return Math.max(status, isLost ? WRONG : OK);
  }
  if (programs && sorted.every(programs.isSearched)) return programs.outputSearched(sorted, values, isLost);
  throw new Failure('merge takes results from verify or from search, not both');
}

/** A student's files are spread over the shards, so a lost result would lower a total without a trace. */
function checkComplete(numbers: readonly ShardNumber[], isLost: boolean): void {
  const refusal = (cause: string) =>
    new Failure(`${cause}, so the totals would be too low. Nothing was written`);
  if (isLost) throw refusal('a shard was cut off');
  const present = new Set(numbers.map(({ part, of }) => `${part}/${of}`));
  for (const count of new Set(numbers.map(({ of }) => of))) {
    for (let part = 1; part <= count; part++) {
      if (!present.has(`${part}/${count}`)) throw refusal(`shard ${part} has no results`);
    }
  }
}

/** Results of earlier releases don't identify their answers, so the teacher's decisions would be skipped. */
function checkMarkable(results: readonly Result[], marks: Marks): void {
  const tasks = new Set(
    [...marks.values()].flatMap(({ kind, task }) => (kind === 'written' || kind === 'match' ? [] : task)),
  );
  const earlier = results.find(({ exercise, digest }) => digest === undefined && tasks.has(exercise));
  if (earlier) {
    throw new Failure(
      `${plain(earlier.file)} was graded by an earlier release, so these marks cannot apply. Run verify again`,
    );
  }
}

const nameOf = (result: Result | FolderResult): string => (isResult(result) ? result.file : result.folder);

/** Two results for one submission may spell its path differently. */
const withoutPaths = (result: Result | FolderResult): string =>
  JSON.stringify({
    ...result,
    file: undefined,
    folder: undefined,
    code: undefined,
    assignment: undefined,
    part_scores: undefined,
    digest: undefined,
    profile: undefined,
    edited_questions: undefined,
  });

interface Shard {
  results: (Result | FolderResult)[];
  tested: FolderResult[];
  /** For each line that was cut off, the submission that it names, if it got that far. */
  cutOff: (string | undefined)[];
}

const LINE_STARTS = ['{"folder":"', '{"file":"'];

/** A shard that was killed, or whose disk was full, can end in the middle of a line or of a character. */
async function readShard(name: string, programs?: ProgramResults): Promise<Shard> {
  const text = await readText(name, undefined, (bytes) => decoded(bytes, { isCut: true }));
  const shard: Shard = { results: [], tested: [], cutOff: [] };
  const lines = text.split(/\r\n?|\n/);
  for (const [nth, line] of lines.entries()) {
    if (line.trim() === '') continue;
    const result = parsedOrNothing(line);
    const graded = resultInJson(result);
    const isLast = nth === lines.length - 1;
    const beginsAsResult = LINE_STARTS.some(
      (start) => line.startsWith(start) || (isLast && start.startsWith(line)),
    );

    // A damaged result of `test` could pass for one of `search`.
    const isOfTest = (result as { command?: unknown } | null | undefined)?.command === 'test';

    if (programs?.isTested(result)) shard.tested.push(result);
    else if (isOfTest) throw new Failure(`${name}: line ${nth + 1}: this result of test --json is damaged`);
    else if (isResult(graded)) shard.results.push(migratedResult(graded));
    else if (programs?.isSearched(result)) shard.results.push(result);
    else if (result === undefined && beginsAsResult) {
      warn(`${name}: line ${nth + 1} was cut off or damaged, so it is skipped. Run that shard again`);
      const quotedName = /^\{"\w+":("(?:[^"\\]|\\.)*")/.exec(line)?.[1];
      shard.cutOff.push(parsedOrNothing(quotedName ?? '') as string | undefined);
    } else
      throw new Failure(
        `${name}: line ${nth + 1}: this is not a result of verify --json or test --json, or of search --json on several programs`,
      );
  }
  return shard;
}

function parsedOrNothing(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isResult(result: unknown): result is Result {
  if (typeof result !== 'object' || result === null) return false;
  const { file, verdict, reason, exercise, studentName, sequence, score, actions, parts } =
    result as Partial<Result>;
  const texts = [file, verdict, reason, exercise, studentName, sequence].every(
    (text) => typeof text === 'string',
  );
  return (
    texts &&
    typeof score === 'number' &&
    typeof actions === 'number' &&
    Array.isArray(parts) &&
    hasValidExtras(result)
  );
}

const ITEM_KINDS: Record<Item['kind'], true> = { goal: true, choice: true, number: true, written: true };

function isItem(item: Item): boolean {
  const { id, kind, says, answer, digest = '', answer_digest = '', comment = '', points } = item;
  const hasTexts = [id, says, answer, digest, answer_digest, comment].every(
    (text) => typeof text === 'string',
  );
  const hasShares = [item.share, item.automatic_share, item.override].every(
    (share) => share === undefined || isShare(share),
  );
  return hasTexts && hasShares && Object.hasOwn(ITEM_KINDS, kind) && isValidPoints(points) && points > 0;
}

function isOverride({ share, comment, at, graded }: TaskOverride): boolean {
  const hasTexts = [comment, graded.verdict, graded.reason].every((text) => typeof text === 'string');
  return hasTexts && isShare(share) && isShare(graded.score) && typeof at === 'number';
}

function hasValidExtras(result: Partial<Result>): boolean {
  const { assignment, gradescope, part_scores, made_for, replay = '', details = [], ran = [] } = result;
  const isText = (value: unknown): boolean => typeof value === 'string';
  const isScore = (value: unknown): boolean => value === null || typeof value === 'number';

  try {
    if (result.items && !(result.items.length > 0 && result.items.every(isItem))) return false;
    if (result.override && !isOverride(result.override)) return false;
    const { digest = '', uploader = '', upload = '', profile = '', edited_questions = [] } = result;
    if (![digest, uploader, upload, profile, ...(assignment?.latest ?? [])].every(isText)) return false;
    if (!edited_questions.every(isText)) return false;
    result.marks?.forEach((mark) => markAt(mark, 'mark'));
    if (part_scores && !part_scores.every(isScore)) return false;
    if (assignment && !(isText(assignment.title) && Object.values(assignment.points).every(isValidPoints)))
      return false;
    if (assignment?.titles !== undefined && !Object.values(assignment.titles).every(isText)) return false;
    if (![made_for ?? [], assignment?.names ?? []].flat().every(isAssignmentName)) return false;
    if (!isText(replay) || !details.every(isText) || !ran.every(isText)) return false;
    if (result.untested && !result.untested.every(isText)) return false;
    if (!gradescope) return true;
    const { submitters } = gradescope;
    return submitters.length > 0 && submitters.every(({ name, ids }) => isText(name) && ids.every(isText));
  } catch {
    // A list or an object is missing, or a mark is damaged.
    return false;
  }
}
