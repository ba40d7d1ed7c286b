/** `--marks`, and how the command line reports a teacher's own questions. */
import {
  awaitsKeeping,
  canBeKept,
  countUnmarked,
  isWritten,
  noteForStudent,
  outcomeOf,
  type Item,
} from '../../src/grading/class/marks/items';
import { indexBy, lookUp } from '../../src/grading/class/names/index-by';
import { countUnusedMarks, latestMarks, type Mark, type Marks } from '../../src/grading/class/marks/marks';
import { fieldsOfMark, MARKS_FILE, readMarksFile } from '../../src/grading/class/marks/marks-file';
import { keyOfName } from '../../src/grading/class/names/names';
import {
  resultIn,
  rowsOf,
  classTableOf,
  type GradedFile,
  type GradingOptions,
} from '../../src/grading/class/class-table/class-table';
import type { Result } from '../../src/grading/results';
import { kindOf } from '../../src/share/format';
import { readText } from '../files';
import { plain, warn } from '../output';
import { Failure } from '../status';

export async function readMarks(files: readonly string[] = []): Promise<Marks> {
  const lists: Mark[][] = [];
  for (const file of files) {
    const text = await readText(file, MARKS_FILE.maxBytes);
    if (kindOf(text) !== 'marks') throw new Failure(`${file}: this is not a JSON file from "Save marks"`);

    const read = readMarksFile(text);
    if ('place' in read) throw new Failure(`${file}: ${read.place}: ${read.message}`);
    lists.push(read);
  }
  return latestMarks(lists.flat());
}

/** The results with their students' marks. */
export function applyMarks(
  results: readonly Result[],
  gradingOptions: GradingOptions & { marks: Marks },
): Result[] {
  const all = [...gradingOptions.marks.values()];
  const unused = countUnusedMarks(results, all);
  if (unused > 0) warn(`Marks for a task or question that none of these submissions has: ${unused}`);

  if (results.some(({ shard }) => shard) && all.length > 0) return markedShard(results, gradingOptions, all);
  if (all.length === 0 && !results.some(({ items }) => items)) return [...results];

  const { files, unclearMarks } = classTableOf(rowsOf(results), gradingOptions);
  warnOfUnmarked(files);
  if (unclearMarks.length > 0)
    warn(
      `Marks that may be for another student of the same name: ${unclearMarks.length}. Say whose they are ${ON_THE_PAGE}`,
    );

  const unclear = unclearMarks.map(({ mark }) => mark);
  return withMarksForMerge(files, unclear);
}

/** A namesake may be in another shard, so only an account is enough to apply a student's mark. */
function markedShard(
  results: readonly Result[],
  gradingOptions: GradingOptions,
  marks: readonly Mark[],
): Result[] {
  const rows = rowsOf(results);
  const accounts = new Set(rows.flatMap(({ uploaders }) => uploaders.map(({ key }) => key)));
  const isSure = (mark: Mark): boolean =>
    mark.kind === 'accepted' || (mark.kind !== 'match' && accounts.has(mark.uploader ?? ''));

  const { files } = classTableOf(rows, { ...gradingOptions, marks: latestMarks(marks.filter(isSure)) });
  return withMarksForMerge(files, marks);
}

/** Adds to each result those of these marks that have its name or its account. */
function withMarksForMerge(rows: readonly GradedFile[], marks: readonly Mark[]): Result[] {
  const byOwner = indexBy(marks, (mark) =>
    mark.kind === 'match' || mark.kind === 'accepted' ? [] : [keyOfName(mark.name), mark.uploader],
  );

  return rows.map((row) => {
    const named = lookUp(byOwner, [keyOfName(row.studentName), ...row.uploaders.map(({ key }) => key)]);
    const own = named.filter(({ kind, task }) => kind === 'missing' || task === row.exercise);
    return { ...resultIn(row), ...(own.length > 0 && { marks: own.map(fieldsOfMark) }) };
  });
}

const ON_THE_PAGE = 'on the page under Teach, press "Save marks", and pass that file with --marks';

function warnOfUnmarked(results: readonly Result[]): void {
  const items = results.flatMap((result) => (countUnmarked(result) > 0 ? result.items! : []));
  const unmarked = items.filter((item) => item.share === undefined && !awaitsKeeping(item)).length;
  const changed = items.filter(canBeKept).length;
  const newer = items.filter(awaitsKeeping).length - changed;

  if (unmarked > 0) warn(`Written answers without a mark: ${unmarked}. Mark them ${ON_THE_PAGE}`);
  if (changed > 0) {
    warn(
      `Answers to changed questions: ${changed}. Keep or mark them ${ON_THE_PAGE}. To keep all, add --accept-other-versions`,
    );
  }
  if (newer > 0) warn(`Answers to unknown versions of questions: ${newer}. Your private file may be older`);
}

/** Each line of a student's text is quoted, so that it cannot pass for a line of the report. */
export function itemLines(items: readonly Item[], { showsMarks = true } = {}): string[] {
  return items.flatMap((item, nth) => {
    const outcome = isWritten(item) && !showsMarks ? 'marked by hand' : outcomeOf(item);
    const lines = [`${nth + 1}. ${item.says.replace(/\s+/g, ' ')} (${outcome})`];

    if (item.answer !== '')
      lines.push(...item.answer.split(/\r\n?|[\n\u2028\u2029]/).map((line) => `   > ${line}`));
    else if (item.kind !== 'goal') lines.push('   No answer');
    const note = noteForStudent(item);
    if (note) lines.push(`   ${note}`);
    if (item.comment) lines.push(`   Comment: ${item.comment}`);

    return lines.map((line) => plain(line.replaceAll('\t', '  ')));
  });
}
