/** What the report says about a fix, and about what passing runs do not show. */
import { callOn, quoted } from '../../../cli/shell';
import type { Terminal } from '../../../cli/terminal';
import { comparisonOf, History } from './compare';
import { runsIn, schedulerOf, type FolderResult, type TestResult } from './results';
import type { Work } from './runs';
import { comparisonText, sameCodeText } from './text';

/** With fewer runs of each test, the report warns that a rare failure may be hiding. */
const MANY_RUNS = 300;

/** A seed that the user chose because it fails says nothing about how often the test fails. */
const givesRate = (work: Work, test: TestResult): boolean =>
  !work.settings.isReplay || test.runs.failed === 0;

/** Adds the comparisons of `--against` to the tests, and returns them as sentences. */
export function compareAgainst(earlier: FolderResult, result: FolderResult, work: Work): string[] {
  if (earlier.code === result.code)
    return [
      'The code has not changed since the --against results were saved, so there is no edit to compare.',
    ];
  const notes: string[] = [];
  const history = new History(result.folder, work.code.hash, work.settings.plan);
  for (const [nth, test] of result.tests.entries()) {
    const sameCode = history.now(work.tests[nth]!);
    if (sameCode && sameCode.failed > 0 && test.runs.failed === 0 && test.runs.passed > 0)
      notes.push(sameCodeText(test.name, sameCode));
    const before = earlier.tests.find(({ name }) => name === test.name)?.runs;
    const comparison = before && givesRate(work, test) ? comparisonOf(before, test) : undefined;
    if (comparison === undefined) continue;
    test.comparison = comparison;
    notes.push(comparisonText(test, comparison));
  }
  if (notes.length > 0 && schedulerOf(earlier.plan) !== schedulerOf(result.plan))
    notes.push(
      'The --against results come from another scheduler version, which can also change a failure rate.',
    );
  return notes;
}

/** Compares with what earlier calls found in this folder, and remembers these results. */
export function compareWithHistory({ folder, tests }: FolderResult, work: Work): string[] {
  const history = new History(folder, work.code.hash, work.settings.plan);
  const notes: string[] = [];
  for (const [nth, test] of tests.entries()) {
    const selected = work.tests[nth]!;
    const before = history.before(selected);
    const sameCode = history.now(selected);
    const isLuck = sameCode !== undefined && sameCode.failed > 0 && test.runs.failed === 0;
    const comparison = before && !isLuck && givesRate(work, test) ? comparisonOf(before, test) : undefined;
    if (isLuck && test.runs.passed > 0) notes.push(sameCodeText(test.name, sameCode));
    // A lab's later tests fail every time until their part is written, which is no news.
    const alwaysFails = before?.passed === 0 && test.runs.passed === 0;
    if (comparison && !alwaysFails) notes.push(comparisonText(test, comparison));
    if (!work.settings.isReplay && runsIn(test.runs) > 0) history.add(selected, test.runs, comparison);
  }
  history.save();
  return notes;
}

/** The command is not wrapped, so that it can be copied. */
export function checkHint({ result, folder, plan }: FolderResult, work: Work, terminal: Terminal): string {
  if (result !== 'passed' || !work.binary.isLab) return '';

  const pattern = plan.run === '' ? '' : ` --run ${quoted(plan.run)}`;
  return (
    terminal.paragraph('To look for rare bugs in more ways, run:') +
    `  ${terminal.paint('bold', callOn('check', folder) + pattern)}\n`
  );
}

export function caveatsOf({ result, plan }: FolderResult, work: Work, hasComparison: boolean): string[] {
  if (result !== 'passed') return [];
  if (work.settings.isReplay)
    return [
      'An edit can change what every seed does, so a seed that passes now does not show that a bug is fixed.',
    ];
  if (plan.count >= MANY_RUNS || hasComparison) return [];
  return [
    `A rare failure can hide in so few runs. To catch one that happens once in 100 runs, use --count ${MANY_RUNS}.`,
  ];
}
