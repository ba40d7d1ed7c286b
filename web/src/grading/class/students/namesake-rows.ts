/**
 * Finds a row again whose name a classmate has too, in a list without IDs. The teacher may have entered grades since, or
 * sorted the list. So a match stores "signs": hashes of the cells that tell the row from its namesakes, and of its place.
 */
import { digest } from '../../../share/digest';
import { numberInCell, textIn } from '../class-list/cells';
import type { ClassList, ListEntry } from '../class-list/class-list';
import { indexBy } from '../names/index-by';
import { wholeNameOf } from '../names/names';

const MAX_COLUMNS = 20;

interface Sign {
  hash: string;
  entry: ListEntry;
  /** `own` is a cell about the student, such as her tutorial. A `number` may be a grade, or count the rows. */
  kind: 'own' | 'number' | 'place';
}

export class NamesakeRows {
  readonly #byEntry: Map<ListEntry, Sign[]>;
  readonly #byHash: Map<string, Sign[]>;

  constructor(classList: ClassList) {
    const { entries } = classList;
    const order = digest(JSON.stringify(entries.map(({ name }) => wholeNameOf(name))));
    const places = entries.map((entry, nth): Sign => ({ hash: `${order} ${nth}`, entry, kind: 'place' }));

    const groups = [...indexBy(entries, ({ name }) => [wholeNameOf(name)]).values()];
    const positions = new Map(entries.map((entry, nth) => [entry, nth + 1]));
    const cells = groups
      .filter(({ length }) => length > 1)
      .flatMap((one) => signsIn(one, classList, positions));

    this.#byEntry = indexBy([...places, ...cells], ({ entry }) => [entry]);
    this.#byHash = indexBy([...places, ...cells], ({ hash }) => [hash]);
  }

  signsOf(entry: ListEntry): string[] {
    return this.#byEntry.get(entry)!.map(({ hash }) => hash);
  }

  /** Several rows if the signs disagree. A number may contradict the row's place, but never chooses a row by itself. */
  withSigns(hashes: readonly string[]): ListEntry[] {
    const found = hashes.flatMap((hash) => this.#byHash.get(hash) ?? []);
    const entriesOf = (signs: readonly Sign[]) => [...new Set(signs.map(({ entry }) => entry))];

    const own = found.filter(({ kind }) => kind === 'own');
    if (own.length > 0) return entriesOf(own);
    return found.some(({ kind }) => kind === 'place') ? entriesOf(found) : [];
  }
}

/** `positions` counts the entries from 1. */
function signsIn(
  namesakes: readonly ListEntry[],
  { rows, header, studentColumns }: ClassList,
  positions: ReadonlyMap<ListEntry, number>,
): Sign[] {
  const name = wholeNameOf(namesakes[0]!.name);
  const columns = [...rows[namesakes[0]!.row]!.keys()].slice(0, MAX_COLUMNS);

  return columns.flatMap((column) => {
    const cellOf = ({ row }: ListEntry): string => textIn(rows[row]!, [column]);
    const cells = namesakes.map(cellOf).sort();
    if (cells.includes('') || new Set(cells).size < cells.length) return [];

    const countsRows = namesakes.every((entry) => cellOf(entry) === String(positions.get(entry)));
    const mayBeGrade =
      column > Math.max(...studentColumns) && cells.some((cell) => !Number.isNaN(numberInCell(cell)));
    const kind = countsRows || mayBeGrade ? 'number' : 'own';

    // The hash covers the namesakes' cells too. Once one of them is edited, the column says nothing.
    const ofColumn = digest(JSON.stringify([name, textIn(rows[header] ?? [], [column]), cells]));
    return namesakes.map((entry): Sign => ({ hash: digest(`${ofColumn} ${cellOf(entry)}`), entry, kind }));
  });
}
