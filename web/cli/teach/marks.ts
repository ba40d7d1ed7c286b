/** `--marks`, and how the command line reports a teacher's own questions. */
import {
  awaitsKeeping,
  countUnmarked,
  isWritten,
  noteForStudent,
  outcomeOf,
  withDecidedShare,
  type Item,
} from '../../src/grading/class/items';
import {
  countUnusedMarks,
  latestMarks,
  withMarks,
  type Mark,
  type Marks,
} from '../../src/grading/class/marks';
import { marksForClass } from '../../src/grading/class/mark-owners';
import { MARKS_FILE, readMarksFile } from '../../src/grading/class/marks-file';
import { indexBy } from '../../src/grading/class/index-by';
import { keyOfName } from '../../src/grading/class/names';
import { uploadersOf, type Uploader } from '../../src/grading/class/uploaders';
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

/**
 * `keepsAnswers`: whether all answers from before an edit count as they are. `wholeClass`: the uploaders of all
 * shards, if the results are one of them.
 */
export function applyMarks(
  results: readonly Result[],
  marks: Marks,
  keepsAnswers = false,
  wholeClass: readonly Uploader[] = [],
): Result[] {
  const uploaders = marks.size > 0 ? uploadersOf(results) : [];
  const files = results.map((result, nth) => ({ ...result, uploaders: uploaders[nth] ?? [] }));

  // An override must not spread if a namesake's file is in another shard. Only the export's names can show that.
  const byName = indexBy(wholeClass, ({ name }) => [keyOfName(name)]);
  const namesakes = files.flatMap((file) => {
    const [own] = file.uploaders;
    const sameName = own ? (byName.get(keyOfName(own.name)) ?? []) : [];
    const other = sameName.find(({ key }) => key !== own?.key);
    return other ? { ...file, uploaders: [other] } : [];
  });

  const ofClass = marksForClass([...files, ...namesakes], marks);
  const marked = files.map((file) => {
    const { uploaders: _, ...one } = withMarks(file, ofClass);
    return keepsAnswers ? withAnswersKept(one) : one;
  });

  const unused = countUnusedMarks(results, [...marks.values()]);
  if (unused > 0) warn(`Marks for a task or question that none of these submissions has: ${unused}`);

  const waiting = marked.flatMap((result) => (countUnmarked(result) > 0 ? result.items! : []));
  const changed = waiting.filter(awaitsKeeping).length;
  const unmarked = waiting.filter(({ share }) => share === undefined).length - changed;

  const advice = 'on the page under Teach, press "Save marks", and pass that file with --marks';
  if (unmarked > 0) warn(`Written answers without a mark: ${unmarked}. Mark them ${advice}`);
  if (changed > 0) {
    warn(
      `Answers to changed questions: ${changed}. Keep or mark them ${advice}. To keep all, add --accept-other-versions`,
    );
  }
  return marked;
}

function withAnswersKept(result: Result): Result {
  if (!result.items?.some(awaitsKeeping)) return result;

  const items = result.items.map((item) =>
    awaitsKeeping(item) ? withDecidedShare({ ...item, kept: true }) : item,
  );
  return withMarks({ ...result, items }, new Map());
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
