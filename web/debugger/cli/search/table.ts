/** The table of `search` on several programs, with a row for each. */
import type { ObstacleReport, SearchVerdict } from '../../core/pkg/raft_debugger.js';
import type { SourceLocation } from '../../../src/engine/playback/events';
import { BYTE_ORDER_MARK, csvOf } from '../../../src/grading/csv';
import { placeWithCallers } from '../../grading/report';
import { plain } from '../../../cli/output';
import { FOUND, OK, WRONG } from '../../../cli/status';
import { padded, widthOf } from '../../../cli/terminal';

export const STATUS: Record<SearchVerdict, number> = {
  'nothing broke': OK,
  broken: FOUND,
  'does not compile': WRONG,
  'not tried': WRONG,
};

/** What a row needs of a line of `--json`. */
export interface Searched {
  folder: string;
  /** With `--shard`, how many programs all shards have together. */
  inAllShards?: number;
  result: SearchVerdict;
  error?: string;
  obstacle?: ObstacleReport;
  part?: string;
  tried?: number;
  /** Of the top bug. */
  name?: string;
  layer?: string;
  text?: string;
  places?: Omit<SourceLocation, 'callers'>[];
  /** The line with the mistake, if the bug only surfaced at `places`. */
  blamed?: Omit<SourceLocation, 'callers'>;
  findings?: unknown[];
}

const COLUMNS = ['folder', 'result', 'part', 'schedules', 'fault', 'place', 'text', 'bugs'] as const;

type Row = Partial<Record<(typeof COLUMNS)[number], string | number | undefined>>;

const HEAD: Row = Object.fromEntries(COLUMNS.map((name) => [name, name]));

const cleaned = (cell: string | number | undefined) =>
  typeof cell === 'string' ? plain(cell) : (cell ?? null);

const asCsv = (rows: readonly Row[]): string =>
  csvOf(rows.map((row) => COLUMNS.map((name) => cleaned(row[name]))));

export class Table {
  readonly #form: 'text' | 'csv';
  readonly #widths: number[];
  readonly #rows = [HEAD];

  constructor(folders: readonly string[], form: 'text' | 'csv') {
    this.#form = form;
    this.#widths = [Math.max(6, ...folders.map((folder) => widthOf(plain(folder)))), 16, 4, 9, 25, 40];
  }

  get head(): string {
    // Scripts read the column "fault" of the CSV.
    return this.#line(this.#form === 'csv' ? HEAD : { ...HEAD, fault: 'top bug' });
  }

  /** All rows so far, as a CSV file for a spreadsheet. */
  get file(): string {
    return BYTE_ORDER_MARK + asCsv(this.#rows);
  }

  /** Returns the line to print. */
  add(searched: Searched): string {
    const row = { folder: searched.folder, result: searched.result, ...cellsOf(searched) };
    this.#rows.push(row);
    return this.#line(row);
  }

  #line(row: Row): string {
    if (this.#form === 'csv') return asCsv([row]);
    const { folder, result, part, schedules, fault, place, text, bugs } = row;
    // The sentence of a bug is too long for a table, but a program that was not tried has nothing else to show.
    const last = fault === undefined ? [place, text].filter(Boolean).join(': ') : place;
    const cells = [folder, result, part, schedules, fault, last, bugs];
    const columns = cells.map((cell, nth) => padded(plain(String(cell ?? '')), this.#widths[nth] ?? 0));
    return `${columns.join('  ').trimEnd()}\n`;
  }
}

function cellsOf({
  error,
  obstacle,
  part,
  tried,
  name,
  layer,
  places,
  blamed,
  text,
  findings,
}: Searched): Row {
  const placeText = (place: Omit<SourceLocation, 'callers'> | undefined) =>
    place && placeWithCallers({ ...place, callers: [] });
  if (obstacle) return { place: placeText(obstacle.place), text: obstacle.text };
  // Go's errors begin with a line that only names the package.
  if (error !== undefined) return { text: error.split('\n').find((line) => !line.startsWith('#')) };
  return {
    part,
    schedules: tried,
    fault: layer ? `${name!} (${layer})` : name,
    place: placeText(blamed ?? places?.[0]),
    text,
    bugs: findings?.length,
  };
}
