/** The report on one folder: a row per test, the failures by message, and a summary. It follows `cargo nextest`. */
import { padded, widthOf, type Colour, type Terminal } from '../../../cli/terminal';
import {
  firstSeed,
  groupsOf,
  isFailure,
  runsIn,
  sumOf,
  verdictOfTest,
  withPlace,
  type Comparison,
  type Excused,
  type FolderResult,
  type Group,
  type GroupOfTest,
  type Tally,
  type TestResult,
  type TestVerdict,
} from './results';

const LABEL_WIDTH = 12;
const INDENT = '    ';
const MAX_GROUPS = 10;
const SEEDS_SHOWN = 5;

/** In the order of the summary. */
const LABELS: Record<TestVerdict, [label: string, colour: Colour]> = {
  passed: ['PASS', 'green'],
  failed: ['FAIL', 'red'],
  skipped: ['SKIP', 'yellow'],
  'no verdict': ['NO VERDICT', 'yellow'],
  'not tried': ['NOT TRIED', 'yellow'],
  unfinished: ['UNFINISHED', 'yellow'],
};

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

export const labeled = (terminal: Terminal, label: string, colour: Colour, text: string): string =>
  `${terminal.paint(colour, label.padStart(LABEL_WIDTH))} ${terminal.paint(undefined, text)}\n`;

const bracketed = (seconds: number): string => `[${seconds.toFixed(2).padStart(8)}s]`;

/** Never rounds to 0% or to 100%. */
function percent(part: number, whole: number): string {
  const share = (100 * part) / whole;
  return part < whole && share > 99 ? 'over 99%' : `${Number(share.toPrecision(share === 100 ? 3 : 2))}%`;
}

/** Such as "7 of 500 runs failed (1.4%), 2 without a verdict". */
export function runsText({ runs, planned }: TestResult): string {
  const decided = runs.passed + runs.failed;
  const parts: string[] = [];
  if (runs.failed > 0)
    parts.push(`${runs.failed} of ${counted(decided, 'run')} failed (${percent(runs.failed, decided)})`);
  else if (runs.passed > 0) parts.push(`${counted(runs.passed, 'run')} passed`);
  const others = [
    [runs.noVerdict, 'without a verdict'],
    [runs.notTried, 'not tried'],
    [runs.skipped, 'skipped'],
    [planned - runsIn(runs), 'not run'],
  ] as const;
  for (const [count, what] of others)
    if (count > 0) parts.push(`${parts.length === 0 ? counted(count, 'run') : count} ${what}`);
  return parts.join(', ');
}

export function rowsText(tests: readonly TestResult[], terminal: Terminal): string {
  const width = tests.reduce((widest, { name }) => Math.max(widest, widthOf(name)), 0);
  const rows = tests.map((test) => {
    const [label, colour] = LABELS[verdictOfTest(test)];
    const text = `${bracketed(test.processorMs / 1000)} ${padded(test.name, width)}  ${runsText(test)}`;
    return labeled(terminal, label, colour, text);
  });
  return rows.join('');
}

export function seedsText({ seeds, count }: Group): string {
  const shown = seeds.slice(0, SEEDS_SHOWN).join(', ');
  return count === 1 ? `seed ${shown}` : `${count} runs, seeds ${shown}${count > SEEDS_SHOWN ? ', …' : ''}`;
}

/** The log and the replay of a group's first seed. */
export function replayLines(group: Group): string[] {
  const log = group.log === undefined ? [] : [`Log:    ${group.log}`];
  if (group.files !== undefined) log.push(`Files:  ${group.files}`);
  if (group.pause !== undefined) log.unshift(`Pause:  ${group.pause}`);
  if (group.kind === 'not tried') return log;

  const command = `  ${group.replay}`;
  if (!isFailure(group)) return [...log, 'Rerun:', command];
  if (group.isReplayable === true) return [...log, 'Replay:', command];
  const caveat =
    group.isReplayable === false
      ? `A second run of seed ${firstSeed(group)} went differently, so this failure may not replay.`
      : `Seed ${firstSeed(group)} was not run a second time to check that it replays.`;
  return [...log, 'Rerun:', command, caveat];
}

/** Tests that fail in the same way share a block. */
export function groupsText(tests: readonly TestResult[], terminal: Terminal, isVerbose: boolean): string {
  const blocks = new Map<string, GroupOfTest[]>();
  for (const one of groupsOf(tests)) blocks.set(one.group.key, [...(blocks.get(one.group.key) ?? []), one]);
  const shown = [...blocks.values()].slice(0, isVerbose ? Infinity : MAX_GROUPS);
  const texts = shown.map((block) => blockText(block, terminal));
  const hidden = blocks.size - shown.length;
  if (hidden > 0)
    texts.push(`\n${counted(hidden, 'rarer message')} not shown. --verbose prints all of them.\n`);
  for (const { warning } of tests) {
    if (warning === undefined) continue;
    texts.push(
      '\n',
      terminal.paragraph(warning, { lead: 'warning: ', hang: INDENT.length, leadColour: 'yellow' }),
    );
  }
  for (const { name, excused } of tests) {
    if (excused === undefined) continue;
    texts.push('\n', terminal.paragraph(excusedText(name, excused), { lead: 'note: ', hang: INDENT.length }));
  }
  return texts.join('');
}

const excusedText = (test: string, { count, seed, message }: Excused): string =>
  `${counted(count, 'run')} of ${test} failed only with our pause (seed ${seed}: ${message}). ` +
  'A pause can make a test fail on correct code, so the same seeds count without it.';

export function blockText(block: readonly GroupOfTest[], terminal: Terminal): string {
  const { group } = block[0]!;
  // A panic's message already starts with its kind.
  const kind = group.kind === 'panic' || group.kind === 'race' ? 'failure' : group.kind;
  const heading = terminal.paragraph(withPlace(group), {
    lead: `${kind}: `,
    hang: INDENT.length,
    leadColour: isFailure(group) ? 'red' : 'yellow',
    colour: 'bold',
  });
  const lines = [
    ...group.details.map((line) => terminal.paint('dim', `  ${line}`)),
    ...block.map((one) => terminal.paint(undefined, `${one.test.name}: ${seedsText(one.group)}`)),
    // These are never wrapped, so that they can be copied.
    ...replayLines(group).map((line) => terminal.paint(undefined, line)),
  ];
  return `\n${heading}${lines.map((line) => `${INDENT}${line}\n`).join('')}`;
}

const failedOf = ({ passed, failed }: Tally): string => `${failed} of ${counted(passed + failed, 'run')}`;

export function comparisonText({ name, runs }: TestResult, comparison: Comparison): string {
  const counts = `${name} failed ${failedOf(comparison.before)} before your edit, and ${failedOf(runs)} now.`;
  return `${counts} ${conclusionOf(comparison, runs)}`;
}

function conclusionOf({ verdict, runsNeeded }: Comparison, runs: Tally): string {
  switch (verdict) {
    case 'fails less often':
      return runs.failed > 0
        ? 'It fails less often, but it still fails.'
        : 'That is very unlikely to be luck, although a rarer failure may remain.';
    case 'fails more often':
      return 'It fails more often, and that is very unlikely to be chance.';
    case 'too few runs':
      return runsNeeded === undefined
        ? 'That is too few runs to tell, and the failure was so rare that even a million runs would not be enough.'
        : `That is too few runs to tell: ${runsNeeded} would have to pass (--count ${runsNeeded}).`;
    case 'unclear':
      return runs.failed > 0
        ? 'These counts do not show a change.'
        : 'Some runs have no verdict, so these counts do not show a change.';
  }
}

export const sameCodeText = (name: string, earlier: Tally): string =>
  `${name} failed ${failedOf(earlier)} of this same code earlier, so these passes do not mean that it is fixed.`;

/** Empty if `go test` would run nothing else. */
export const notRunText = ({ notRun = [] }: Pick<FolderResult, 'notRun'>): string =>
  notRun.length === 0 ? '' : `Not run: ${notRun.join(', ')}. Run examples and fuzz tests with go test.`;

export function summaryText(
  { tests, result, notRun = [] }: FolderResult,
  seconds: number | undefined,
  terminal: Terminal,
): string {
  const verdicts = tests.map(verdictOfTest);
  const parts = (Object.keys(LABELS) as TestVerdict[]).flatMap((verdict) => {
    const count = verdicts.filter((one) => one === verdict).length;
    if (count === 0 && verdict !== 'passed') return [];
    return [`${count} ${verdict === 'no verdict' ? 'without a verdict' : verdict}`];
  });
  const total = sumOf(tests.map(({ runs }) => runs));
  const time = seconds === undefined ? '' : `${bracketed(seconds)} `;
  const text = `${time}${counted(tests.length, 'test')}: ${parts.join(', ')} (${counted(runsIn(total), 'run')})`;
  const colour = result === 'does not compile' ? 'red' : LABELS[result][1];
  const summary = `${'─'.repeat(LABEL_WIDTH)}\n${labeled(terminal, 'Summary', colour, text)}`;
  return notRun.length === 0 ? summary : summary + terminal.paragraph(notRunText({ notRun }));
}
