/** Reads the names and IDs in a class list's row, and finds the rows that a name or an ID fits. */
import { indexBy, lookUp } from '../names/index-by';
import {
  endsOf,
  formsOf,
  idsIn,
  isSameName,
  isSimilarName,
  keyOfName,
  wholeNameOf,
  withoutIds,
  wordsOf,
} from '../names/names';
import { canBeName, idIn, isId, textIn, type Cells } from './cells';

export interface NamedRow {
  /** Its index in the class list's `rows`. */
  row: number;
  /** Each way in which the row spells its student's whole name, or a login without digits. */
  names: string[];
  ids: readonly string[];
}

/** A cell may also have an ID beside a name, as in "Ann Lee (2026100)". */
export function idsInCell(cell = ''): string[] {
  if (isId(cell) || !/\p{L}/u.test(cell)) return /\d|@/.test(cell) ? [idIn(cell)] : [];
  return idsIn(cell).filter((id) => /\d{3}|@/.test(id));
}

export const isText = (cell = ''): boolean => canBeName(cell) && !isId(cell);

/** The text in these columns, without the cells that hold an ID. */
export function nameIn(cells: Cells, columns: readonly number[]): string {
  const withText = columns.filter((column) => isText(cells[column]));
  return textIn(cells, withText);
}

/** With the name alone, if a cell has an ID beside it. */
const spellingsOf = ({ names }: NamedRow): string[] =>
  names.flatMap((name) => (idsInCell(name).length > 0 ? [name, withoutIds(name)] : [name]));

const withoutZeros = (id: string): string => id.replace(/^0+(?=\d+$)/, '');

export class RowIndex<Row extends NamedRow> {
  readonly #byId: Map<string, Row[]>;
  readonly #byNumber: Map<string, Row[]>;
  readonly #byName: Map<string, Row[]>;
  readonly #byForm: Map<string, Row[]>;
  readonly #byWord: Map<string, Row[]>;

  constructor(rows: readonly Row[], idsOf = (row: Row): readonly string[] => row.ids) {
    this.#byId = indexBy(rows, idsOf);
    this.#byNumber = indexBy(rows, (row) => idsOf(row).map(withoutZeros));
    this.#byName = indexBy(rows, (row) => spellingsOf(row).map(wholeNameOf).filter(Boolean));
    this.#byForm = indexBy(rows, (row) => spellingsOf(row).flatMap(formsOf));
    this.#byWord = indexBy(rows, ({ names }) => names.flatMap(wordsOf));
  }

  /** A spreadsheet drops leading zeros, so they count only if the list has an ID exactly as it was typed. */
  withId(ids: readonly string[]): Row[] {
    return [
      ...new Set(ids.flatMap((id) => this.#byId.get(id) ?? this.#byNumber.get(withoutZeros(id)) ?? [])),
    ];
  }

  /** The rows with this whole name. */
  named(name: string): Row[] {
    if (this.#byName.size === 0) return [];

    const isSame = (row: Row): boolean => spellingsOf(row).some((own) => isSameName(own, name));
    return this.#byName.get(wholeNameOf(name)) ?? lookUp(this.#byForm, formsOf(name)).filter(isSame);
  }

  /** The rows in which the whole text is a name or an ID. */
  exactly(text: string): Row[] {
    return [...new Set([...this.named(text), ...this.withId([keyOfName(text)])])];
  }

  /** The rows that have this name's first and last words. */
  similarTo(name: string): Row[] {
    if (this.#byWord.size === 0) return [];
    return this.withRarestOf(endsOf(name)).filter(({ names }) =>
      names.some((own) => isSimilarName(name, own)),
    );
  }

  withRarestOf(words: readonly string[]): Row[] {
    const lists = words.map((word) => this.#byWord.get(word)).filter((rows) => rows !== undefined);
    return lists.sort((one, other) => one.length - other.length)[0] ?? [];
  }
}
