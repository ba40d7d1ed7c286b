/** The marks in this browser. Each question has its own record, so that storing a mark stays quick in a large class. */
import { batch, computed, signal } from '@preact/signals';
import { indexBy } from '../../grading/class/index-by';
import {
  isOverride,
  keyOfAnswer,
  latestMarks,
  questionOf,
  type AnswerId,
  type Decision,
  type Mark,
  type MarkId,
} from '../../grading/class/marks';
import { fieldsOfMark, markAt } from '../../grading/class/marks-file';
import { markDownloaded, objectIn, readWork, workKeys, writeWork } from '../../state/browser/saved-work';

const PREFIX = 'raft-playground.marks ';

export type StoredMark = Mark & { isInFile: boolean };

const recordKey = (id: MarkId): string => `${PREFIX}${id.assignment} ${id.task} ${questionOf(id)}`;

const parsed = new Map<string, { text: string | null; marks: Map<string, StoredMark> }>();

function readRecord(key: string): Map<string, StoredMark> {
  const text = readWork(key);
  const known = parsed.get(key);
  if (known?.text === text) return known.marks;

  const { marks: list } = objectIn(text);
  const marks = latestMarks(Array.isArray(list) ? list.flatMap(storedMarkIn) : []);
  parsed.set(key, { text, marks });
  return marks;
}

function storedMarkIn(value: unknown): StoredMark[] {
  try {
    return [{ ...markAt(value, 'mark'), isInFile: (value as Partial<StoredMark>).isInFile === true }];
  } catch {
    // One damaged mark must not cost the others. Its answer shows as not marked.
    return [];
  }
}

export const marks = computed(() => {
  const records = workKeys().filter((key) => key.startsWith(PREFIX));
  return new Map(records.flatMap((key) => [...readRecord(key)]));
});

/** Rereads each record first, because another tab may be marking too. */
function store(added: readonly StoredMark[]): void {
  batch(() => {
    for (const [key, some] of indexBy(added, (mark) => [recordKey(mark)])) {
      const all = latestMarks([...readRecord(key).values(), ...some]);
      const list = Array.from(all.values(), (mark) => ({ ...fieldsOfMark(mark), isInFile: mark.isInFile }));
      writeWork(key, JSON.stringify({ marks: list }));
    }
  });
}

export const setMark = (answer: AnswerId, share: number | null, comment: string): void =>
  setMarks([{ ...answer, share, comment }]);

export function setMarks(given: readonly Decision[]): void {
  const now = Date.now();
  const records = [...new Set(given.map(recordKey))].flatMap((key) => [...readRecord(key).values()]);
  const byAnswer = indexBy(records, (mark) => [keyFromAnySource(mark)]);

  const dated = given.map((mark) => {
    // An earlier mark may come from a computer whose clock is ahead.
    const earlier = byAnswer.get(keyFromAnySource(mark)) ?? [];
    return { ...mark, at: Math.max(now, ...earlier.map(({ at }) => at + 1)), isInFile: false };
  });
  batch(() => {
    confirmMarks(dated);
    store(dated);
  });
}

const keyFromAnySource = (id: MarkId): string =>
  keyOfAnswer(isOverride(id) ? { ...id, uploader: undefined } : id);

/** The keys of the marks that the teacher has given or dropped for the present table. Their age does not matter. */
export const confirmed = signal<ReadonlySet<string>>(new Set());

export function confirmMarks(some: readonly Mark[]): void {
  confirmed.value = new Set([...confirmed.peek(), ...some.map(keyOfAnswer)]);
}

/** Adds the marks of a file that was opened or saved. Later marks in this browser stay. */
export function storeFromFile(inFile: readonly Mark[]): void {
  store(inFile.map((mark) => ({ ...mark, isInFile: true })));

  const keys = [...new Set(inFile.map(recordKey))];
  markDownloaded(keys.filter((key) => [...readRecord(key).values()].every(({ isInFile }) => isInFile)));
}

export function deleteMarksForQuestions(answers: readonly MarkId[]): void {
  batch(() => {
    for (const key of new Set(answers.map(recordKey))) writeWork(key, null);
  });
}

/** The latest mark for another text that this student gave to this question. */
export function earlierMark(answer: AnswerId): Mark | undefined {
  if (answer.kind !== 'written') return undefined;

  const key = keyOfAnswer(answer);
  const { digest } = answer;
  return [...readRecord(recordKey(answer)).values()]
    .filter((mark) => mark.kind === 'written')
    .filter(
      (mark) => mark.share !== null && mark.digest !== digest && keyOfAnswer({ ...mark, digest }) === key,
    )
    .sort((one, other) => other.at - one.at)[0];
}
