/** `merge` on what the shards of `test --json` have printed. */
import { writeTable, writeText } from '../../../cli/files';
import { plain, print, printColored, warn } from '../../../cli/output';
import { pathKey } from '../../../cli/paths';
import { Failure, WRONG } from '../../../cli/status';
import { Terminal } from '../../../cli/terminal';
import { asJunit } from './junit';
import {
  byImportance,
  joined,
  joinedExcused,
  schedulerOf,
  statusOf,
  sumOf,
  verdictOfTests,
  type Excused,
  type FolderResult,
  type Group,
  type Shard,
  type TestResult,
} from './results';
import { asCsvFile, Table, tableSummary } from './table';
import { groupsText, rowsText, summaryText } from './text';

/** A line of results, and the file that had it. */
export interface ShardLine {
  file: string;
  result: FolderResult;
}

export interface Merged {
  results: FolderResult[];
  /** A sentence for each result that came twice. */
  repeated: string[];
  /** The shards of one folder that could not build its tests, and were not run again. */
  unbuilt: ShardLine[];
  /** A sentence that names the shards whose results are not all there. */
  missing?: string;
}

const MAX_NAMED = 10;

/** Shards of a single folder share its seeds. On different machines, that folder may have different paths. */
const splitsSeeds = ({ shard }: FolderResult): boolean => shard?.folders === 1;

/** Throws a `Failure` if the parts do not belong together. */
export function mergeParts(parts: readonly ShardLine[]): Merged {
  const [first] = parts as [ShardLine];
  const built = parts.find(({ result }) => result.code !== undefined);
  const unique = new Map<string, ShardLine>();
  const repeated: string[] = [];
  for (const part of parts) {
    const { result, file } = part;
    checkMatches(first, part);
    const bySeeds = splitsSeeds(result);
    if (bySeeds && built && result.code !== undefined && !hasSameTests(built.result, result))
      throw mismatch(built, part, 'they tested different code');
    // A seed may give another run with another Go, and the merged result names only one.
    if (bySeeds && built && result.go !== undefined && result.go !== built.result.go)
      throw mismatch(built, part, `Go differs (${built.result.go ?? 'unknown'} and ${result.go})`);
    const key = bySeeds ? String(result.shard!.index) : pathKey(result.folder);
    const before = unique.get(key);
    if (before) {
      const what = bySeeds ? `Shard ${key}/${result.shard!.of}` : plain(result.folder);
      repeated.push(`${what} is in ${before.file} and again in ${file}: only the last one counts.`);
    }
    unique.set(key, part);
  }
  const all = [...unique.keys()].sort().map((key) => unique.get(key)!.result);
  const { shard } = first.result;
  const missing = shard && missingShards(shard, all);
  const results = splitsSeeds(first.result) ? [joinSeeds(all)] : all.map(withoutShard);
  const unbuilt = [...unique.values()].filter(
    ({ result }) => splitsSeeds(result) && result.error !== undefined,
  );
  return { results, repeated, unbuilt, ...(missing !== undefined && { missing }) };
}

const mismatch = (one: ShardLine, other: ShardLine, reason: string): Failure =>
  new Failure(`${one.file} and ${other.file} do not belong together: ${plain(reason)}`);

function checkMatches(one: ShardLine, other: ShardLine): void {
  const settingsOf = ({ result: { plan, shard } }: ShardLine): Record<string, unknown> => ({
    'the version of raft-playground': plan.version,
    'the scheduler version': schedulerOf(plan),
    '--run': plan.run,
    '--seed': plan.seed,
    '--count': plan.count,
    '--race': plan.race,
    '--slow-places': plan.slowPlaces ?? false,
    '--timeout': plan.timeout,
    'the number of shards': shard?.of ?? 'none',
    'the number of folders': shard?.folders,
  });
  const others = settingsOf(other);
  for (const [name, value] of Object.entries(settingsOf(one)))
    if (value !== others[name])
      throw mismatch(
        one,
        other,
        `${name} differs (${JSON.stringify(value)} and ${JSON.stringify(others[name])})`,
      );
}

const namesOf = ({ tests }: FolderResult): string => JSON.stringify(tests.map(({ name }) => name));

const hasSameTests = (one: FolderResult, other: FolderResult): boolean =>
  one.code === other.code && namesOf(one) === namesOf(other);

function missingShards({ of, folders }: Shard, results: readonly FolderResult[]): string | undefined {
  const found = new Map<number, number>();
  for (const { shard } of results) found.set(shard!.index, (found.get(shard!.index) ?? 0) + 1);
  const missing: string[] = [];
  for (let index = 1; index <= of; index++) {
    // Folders are dealt out in turn, so the last shards may have one fewer, or none.
    const expected = folders === 1 ? 1 : Math.ceil((folders - index + 1) / of);
    if ((found.get(index) ?? 0) < expected) missing.push(`${index}/${of}`);
  }
  if (missing.length === 0) return undefined;
  const more = missing.length > MAX_NAMED ? ` and ${missing.length - MAX_NAMED} more` : '';
  const names = missing.slice(0, MAX_NAMED).join(', ') + more;
  return `Results are missing from ${missing.length === 1 ? 'shard' : 'shards'} ${names}.`;
}

function withoutShard(result: FolderResult): FolderResult {
  const whole = { ...result };
  delete whole.shard;
  return whole;
}

/** The seeds of a shard that is missing, or that could not build the tests, count as not run. */
function joinSeeds(shards: readonly FolderResult[]): FolderResult {
  const ran = shards.filter(({ tests }) => tests.length > 0);
  const [first] = ran;
  if (first === undefined) return withoutShard(shards[0]!);
  const tests = first.tests.map(({ name }, nth): TestResult => {
    const parts = ran.flatMap((shard) => shard.tests[nth] ?? []);
    const groups = new Map<string, Group>();
    for (const group of parts.flatMap((part) => part.groups)) {
      const known = groups.get(group.key);
      groups.set(group.key, known ? joined(known, group) : group);
    }
    const warning = parts.find((part) => part.warning !== undefined)?.warning;
    let excused: Excused | undefined;
    for (const part of parts) if (part.excused) excused = joinedExcused(excused, part.excused);
    return {
      name,
      planned: first.plan.count,
      runs: sumOf(parts.map(({ runs }) => runs)),
      processorMs: parts.reduce((sum, { processorMs }) => sum + processorMs, 0),
      groups: [...groups.values()].sort(byImportance),
      ...(warning !== undefined && { warning }),
      ...(excused && { excused }),
    };
  });
  return { ...withoutShard(first), result: verdictOfTests(tests), tests };
}

interface Wanted {
  csv?: string | undefined;
  gradescope?: string | undefined;
  junit?: string | undefined;
  json?: boolean | undefined;
}

/** Prints and writes the results as `test` does, and returns its exit status. */
export async function outputTested(
  parts: readonly ShardLine[],
  wanted: Wanted,
  hasLostLine: boolean,
): Promise<number> {
  const { csv, gradescope, junit, json } = wanted;
  if (gradescope !== undefined)
    throw new Failure('--gradescope needs results from verify, but these are from test');
  if (junit === '-') throw new Failure('--junit takes the name of a file');
  const merged = mergeParts(parts);
  const { results, repeated, unbuilt } = merged;
  // Shards say how many results there are in all. Without that number, a lost line may be the only sign.
  const isLost = hasLostLine && parts[0]!.result.shard === undefined;
  const missing = isLost ? 'A line of results was cut off.' : merged.missing;
  if (junit !== undefined) await writeText(junit, asJunit(results, missing));
  if (csv !== undefined) await writeTable(csv, asCsvFile(results));
  if (json === true) await print(results.map((result) => `${JSON.stringify(result)}\n`).join(''));
  else if (csv !== '-') await printColored(textOf(results));

  for (const sentence of repeated) warn(sentence);
  for (const { file, result } of unbuilt) warn(`${file} has no runs: ${result.error!}`);
  if (missing === undefined) return unbuilt.length > 0 ? WRONG : statusOf(results);
  warn(missing);
  return WRONG;
}

function textOf(results: readonly FolderResult[]): string {
  const [only] = results;
  if (results.length === 1 && only!.tests.length > 0) {
    const terminal = new Terminal();
    const { tests } = only!;
    return (
      rowsText(tests, terminal) + groupsText(tests, terminal, true) + summaryText(only!, undefined, terminal)
    );
  }
  const table = new Table(results.map(({ folder }) => folder));
  return table.head + results.map((result) => table.row(result)).join('') + tableSummary(results);
}
