/** The marks in this browser. Each question has its own record, so that storing a mark stays quick in a large class. */
import { batch, computed } from '@preact/signals';
import { indexBy } from '../../grading/class/names/index-by';
import {
  keyOfAnswer,
  latestMarks,
  questionOf,
  type AnswerId,
  type Decision,
  type Mark,
  type MarkId,
} from '../../grading/class/marks/marks';
import { fieldsOfMark, markAt } from '../../grading/class/marks/marks-file';
import { markDownloaded, objectIn, readWork, workKeys, writeWork } from '../../state/browser/saved-work';

const PREFIX = 'raft-playground.marks ';

export type StoredMark = Mark & { isInFile: boolean };

const recordKey = (id: MarkId) => `${PREFIX}${id.assignment} ${id.task} ${questionOf(id)}` as const;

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
  const byAnswer = indexBy(records, (mark) => [keyOfAnswer(mark)]);

  const dated = given.map((mark) => {
    // An earlier mark may come from a computer whose clock is ahead.
    const earlier = byAnswer.get(keyOfAnswer(mark)) ?? [];
    return {
      ...mark,
      at: earlier.reduce((latest, { at }) => Math.max(latest, at + 1), now),
      isInFile: false,
    };
  });
  store(dated);
}

/** Keeps the mark's date, so that it still gives way to later marks. */
export const replaceMark = (mark: Mark): void => store([{ ...mark, isInFile: false }]);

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
