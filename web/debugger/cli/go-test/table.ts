/** The results of several folders: a row for each on the terminal, and a row for each of their tests in CSV. */
import { BYTE_ORDER_MARK, csvOf } from '../../../src/grading/csv';
import { plain } from '../../../cli/output';
import { padded, widthOf } from '../../../cli/terminal';
import {
  ENDINGS,
  firstSeed,
  groupsOf,
  STATUS,
  sumOf,
  verdictOfTest,
  withPlace,
  type FolderResult,
  type Verdict,
} from './results';
import { counted, notRunText } from './text';
import { indexBy } from '../../../src/grading/class/names/index-by';

const HEAD = ['folder', 'result', 'tests passed', 'runs failed', 'top problem'];

/** Go's errors begin with a line that only names the package. */
export const firstError = (error: string): string =>
  error.split('\n').find((line) => !line.startsWith('#')) ?? '';

export class Table {
  readonly #widths: number[];

  constructor(folders: readonly string[]) {
    this.#widths = [folders.reduce((widest, folder) => Math.max(widest, widthOf(folder)), 6), 16, 12, 14];
  }

  get head(): string {
    return this.#line(HEAD);
  }

  row({ folder, result, error, tests, notRun = [] }: FolderResult): string {
    if (tests.length === 0) return this.#line([folder, result, '', '', firstError(error ?? '')]);
    const passed = tests.filter((test) => verdictOfTest(test) === 'passed').length;
    const total = sumOf(tests.map(({ runs }) => runs));
    const [top] = groupsOf(tests);
    const warning = tests.find((test) => test.warning !== undefined)?.warning ?? notRunText({ notRun });
    return this.#line([
      folder,
      result,
      `${passed} of ${tests.length}`,
      `${total.failed} of ${total.passed + total.failed}`,
      top ? `${top.test.name}, seed ${firstSeed(top.group)}: ${withPlace(top.group)}` : warning,
    ]);
  }

  #line(cells: string[]): string {
    const line = cells.map((cell, nth) => padded(plain(cell), this.#widths[nth] ?? 0)).join('  ');
    return `${line.trimEnd()}\n`;
  }
}

export function tableSummary(results: readonly FolderResult[]): string {
  const parts = (Object.keys(STATUS) as Verdict[]).flatMap((verdict) => {
    const count = results.filter(({ result }) => result === verdict).length;
    if (count === 0) return [];
    if (verdict === 'no verdict') return [`${count} without a verdict`];
    return [`${count} ${verdict === 'does not compile' ? 'did not compile' : verdict}`];
  });
  return `\n${counted(results.length, 'folder')}${parts.length > 0 ? ': ' : ''}${parts.join(', ')}.\n${differentTestsNote(results)}`;
}

/** A student who deletes a failing test passes. Empty if all copies of each package have the same tests. */
export function differentTestsNote(results: readonly FolderResult[]): string {
  const tested = results.filter(({ testCode }) => testCode !== undefined);
  // Students rename their modules, so only the last part of the import path counts.
  const byPackage = indexBy(tested, (result) => [result.package?.split('/').at(-1)]);

  for (const [first, ...others] of byPackage.values()) {
    const other = others.find(({ testCode }) => testCode !== first!.testCode);
    if (other === undefined) continue;

    return (
      `Each folder ran its own tests, and ${plain(first!.folder)} and ${plain(other.folder)} have different tests.\n` +
      'To grade everyone with your copy, use verify with --points and --tests.\n'
    );
  }
  return '';
}

export function asCsvFile(results: readonly FolderResult[]): string {
  const rows: (string | number | null)[][] = [
    ['folder', 'test', 'result', 'passed', 'failed', 'skipped', 'no verdict', 'not tried', 'seed', 'message'],
  ];
  for (const { folder, result, error = '', tests } of results) {
    if (tests.length === 0)
      rows.push([plain(folder), null, result, ...ENDINGS.map(() => null), null, plain(firstError(error))]);
    for (const test of tests) {
      const [top] = test.groups;
      const problem = top
        ? [firstSeed(top), plain(withPlace(top))]
        : [null, test.warning === undefined ? null : plain(test.warning)];
      const counts = ENDINGS.map((ending) => test.runs[ending]);
      rows.push([plain(folder), plain(test.name), verdictOfTest(test), ...counts, ...problem]);
    }
  }
  return BYTE_ORDER_MARK + csvOf(rows);
}
