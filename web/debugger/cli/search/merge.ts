/** `merge` on what the shards of `search --json` have printed. */
import { writeTable } from '../../../cli/files';
import { print, warn } from '../../../cli/output';
import { Failure, WRONG } from '../../../cli/status';
import { STATUS, Table, type Searched } from './table';

export interface Wanted {
  csv?: string | undefined;
  gradescope?: string | undefined;
  json?: boolean | undefined;
}

const isText = (value: unknown): boolean => value === undefined || typeof value === 'string';

export function isSearched(line: unknown): line is Searched {
  if (typeof line !== 'object' || line === null) return false;
  const { folder, result, error, name, text, part, tried, findings, places, blamed, obstacle } =
    line as Searched;
  const isPlace = (place: unknown): boolean => typeof (place as { file?: unknown } | null)?.file === 'string';
  return (
    typeof folder === 'string' &&
    Object.hasOwn(STATUS, result) &&
    [error, name, text, part, obstacle?.text].every(isText) &&
    ['undefined', 'number'].includes(typeof tried) &&
    (findings === undefined || Array.isArray(findings)) &&
    (places === undefined || (Array.isArray(places) && places.every(isPlace))) &&
    (blamed === undefined || isPlace(blamed)) &&
    (obstacle?.place === undefined || isPlace(obstacle.place))
  );
}

/** Prints and writes the table as `search` does, and returns its exit status. */
export async function outputSearched(
  all: Searched[],
  { csv, gradescope, json }: Wanted,
  hasLostLine: boolean,
): Promise<number> {
  if (gradescope !== undefined)
    throw new Failure('--gradescope takes results from verify, but these are from search');
  const table = new Table(
    all.map(({ folder }) => folder),
    csv === '-' ? 'csv' : 'text',
  );
  const rows = all.map((one) => table.add(one)).join('');
  if (csv !== undefined && csv !== '-') await writeTable(csv, table.file);
  await print(json === true ? all.map((one) => `${JSON.stringify(one)}\n`).join('') : table.head + rows);
  const expected = all.reduce((max, { inAllShards }) => Math.max(max, Number(inAllShards) || 0), 0);
  // Shards say how many results there are in all. Without that number, a lost line may be the only sign.
  if (expected === 0 && hasLostLine) return WRONG;
  if (all.length >= expected) return all.reduce((worst, { result }) => Math.max(worst, STATUS[result]), 0);
  warn(
    `No result for ${expected - all.length} of ${expected} programs: is a shard missing, or was it stopped early?`,
  );
  return WRONG;
}
