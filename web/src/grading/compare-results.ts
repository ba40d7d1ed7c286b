/** Compares each result with those of the other students, and writes them as a table. */
import { firstAlike } from './alike';
import { countUnmarked } from './class/marks/items';
import { indexBy } from './class/names/index-by';
import { studentsOf } from './class/students/students';
import { uploadersOf } from './class/submissions/uploaders';
import { uploadsOf } from './class/submissions/uploads';
import { BYTE_ORDER_MARK, csvOf } from './csv';
import { solved, type ComparedResult, type Result } from './results';

export function placed(results: readonly Result[]): ComparedResult[] {
  const ranks = ranksOf(results);
  const firsts = firstAlike(results);
  const uploaders = uploadersOf(results);
  const files = results.map((result, index) => ({
    ...result,
    rank: ranks.get(result) ?? null,
    alike: 0,
    first: firsts[index]!,
    uploaders: uploaders[index]!,
  }));

  // Nobody is alike with themselves, or with their own team.
  const groups = [...indexBy(files, ({ first }) => [first]).values()].filter(({ length }) => length > 1);
  const { students } = studentsOf(groups.length > 0 ? uploadsOf(files) : [], null, []);
  const byFile = indexBy(students, (student) => student.files);
  for (const group of groups) {
    const doers = new Set(group.map((file) => byFile.get(file)?.[0] ?? file));
    for (const file of group) file.alike = doers.size - 1;
  }
  return files;
}

function ranksOf(results: readonly Result[]): Map<Result, number> {
  const ranks = new Map<Result, number>();
  const finders = results.filter((result) => solved(result) && result.kind === 'bug');
  finders.sort((one, other) => one.actions - other.actions);
  for (const rivals of indexBy(finders, ({ exercise }) => [exercise]).values()) {
    for (const [nth, result] of rivals.entries()) {
      const before = rivals[nth - 1];
      ranks.set(result, before?.actions === result.actions ? ranks.get(before)! : nth + 1);
    }
  }
  return ranks;
}

const COLUMNS = [
  ['file', 'file'],
  ['tag', 'studentName'],
  ['exercise', 'exercise'],
  ['verdict', 'verdict'],
  ['score', 'score'],
  ['actions', 'actions'],
  ['rank', 'rank'],
  ['alike', 'alike'],
  ['sequence', 'sequence'],
  ['reason', 'reason'],
] as const satisfies readonly (readonly [string, keyof ComparedResult])[];

/** A table for a spreadsheet (RFC 4180). */
export function asCsv(results: readonly Result[]): string {
  const hasPoints = results.some(({ max_points }) => max_points !== undefined);
  const head: string[] = COLUMNS.map(([name]) => name);
  if (hasPoints) head.push('points', 'max_points');
  const rows = placed(results).map((result) => {
    const score = countUnmarked(result) > 0 ? null : result.score;
    const row = COLUMNS.map(([, key]) => (key === 'score' ? score : result[key]));
    const maxPoints = result.max_points ?? 0;
    if (hasPoints) row.push(score === null ? null : score * maxPoints, maxPoints);
    return row;
  });
  return csvOf([head, ...rows]);
}

export const asCsvFile = (results: readonly Result[]): string => BYTE_ORDER_MARK + asCsv(results);
