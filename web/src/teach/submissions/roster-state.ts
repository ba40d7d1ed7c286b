/** The roster on the page. Only the teacher's choice of columns is stored. */
import { batch, computed, signal } from '@preact/signals';
import { tooLarge } from '../../files/decoded';
import { decodeRoster, MAX_ROSTER_BYTES, readRoster } from '../../grading/class/roster';
import { isEmptyRow, TOP_ROWS } from '../../grading/class/roster-cells';
import type { ColumnChoice } from '../../grading/class/roster-layout';
import { uploadersOf } from '../../grading/class/uploaders';
import type { Dropped } from '../../panels/dropped';
import { digest } from '../../share/digest';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { forgetChoices } from '../assignment/grading-choices';

/** The file's name is null for a pasted list. */
export const rosterSource = signal<{ file: string | null; text: string }>({ file: null, text: '' });

const read = computed(() =>
  rosterSource.value.text.trim() === '' ? null : readRoster(rosterSource.value.text),
);

/** The roster as it reads without the submissions. */
export const rosterAlone = computed(() => (read.value && 'rows' in read.value ? read.value : null));
export const rosterError = computed(() => (read.value && 'place' in read.value ? read.value : null));

export function setRoster(text: string, file: string | null = null): void {
  batch(() => {
    rosterSource.value = { file, text };
    draftColumns.value = null;
    hasJustConfirmed.value = false;
    forgetChoices('column');
  });
}

/** The columns while the teacher changes them. */
export const draftColumns = signal<ColumnChoice | null>(null);

/** False if the columns are remembered from another list, whose submissions may have raised no doubt. */
export const hasJustConfirmed = signal(false);

/** A record is named after the header, or else after the first row. */
const recordKeys = computed(() =>
  (rosterAlone.value?.rows ?? [])
    .slice(0, TOP_ROWS)
    .map((row) => `raft-playground.student-columns ${digest(JSON.stringify(row))}`),
);

export const confirmedColumns = computed((): ColumnChoice | undefined => {
  for (const [row, key] of recordKeys.value.entries()) {
    const { columns, hasHeadings } = objectIn(readWork(key));
    if (Array.isArray(columns) && columns.every(Number.isInteger))
      return { header: hasHeadings === true ? row : -1, columns: columns as number[] };
  }
  return undefined;
});

export function confirmColumns(header: number, columns: readonly number[]): void {
  const [rows, keys] = [rosterAlone.value?.rows ?? [], recordKeys.value];
  const firstFilled = rows.slice(0, TOP_ROWS).findIndex((row) => !isEmptyRow(row));
  const own = Math.max(header, firstFilled, 0);
  const record = JSON.stringify({ columns, hasHeadings: header >= 0 });

  batch(() => {
    for (const key of keys.filter((one) => readWork(one) !== null)) writeWork(key, null);
    writeWork(keys[own]!, record, { asksBeforeClosing: false });
    draftColumns.value = null;
    hasJustConfirmed.value = true;
  });
}

/** A table in a folder, or with an uploader in its name, is a student's file. */
export function rostersAmong(files: readonly Dropped[]): Dropped[] {
  const isAlone = files.length === 1;
  return files.filter(({ name }) => {
    if (name.includes('/') || /(salt|\.json)\.txt$/i.test(name)) return false;
    if (!/\.(csv|tsv|xlsx?|ods)$/i.test(name)) return isAlone && /\.txt$/i.test(name);
    return isAlone || uploadersOf([{ file: name, tag: '' }]).flat().length === 0;
  });
}

/** Returns the errors. After one, the previous roster stays. */
export async function takeRoster(files: readonly Dropped[]): Promise<string[]> {
  if (files.length > 1) return [`${files.length} files could be the roster. Drop the right one by itself.`];
  const file = files[0]?.file;
  if (!file) return [];
  if (file.size > MAX_ROSTER_BYTES) return [`${file.name} ${tooLarge(MAX_ROSTER_BYTES)}.`];
  try {
    const text = decodeRoster(new Uint8Array(await file.arrayBuffer()));
    const tried = readRoster(text);
    if ('place' in tried) return [`${file.name}: ${tried.place}: ${tried.message}.`];
    setRoster(text, file.name);
    return [];
  } catch (failure) {
    return [`${file.name}: ${(failure as Error).message}.`];
  }
}
