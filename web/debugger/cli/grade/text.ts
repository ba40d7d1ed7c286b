import { tierOf, TIERS, type FigureTally } from '../../../src/grading/tally';
import type { Cs3700Test } from '../../../cli/cs3700-tests';
import { whyBelowBonus } from './reasons';
import type { Row } from './row';

/** A table shows the tier that a figure earned on this share of the seeds. */
const MAX_SEEDS = 0.95;

/** For our replicas this comes from the network model, and is not what CS 3700 would measure. */
const LATENCY = 'median_latency';

/** A test's result as text for the terminal. */
export function inWords(row: Row): string {
  const { name, tally } = row;
  if (!row.isTried) return [`${name}: not tried`, ...row.remarks].join('\n  ') + '\n';
  const { seeds, passed } = tally;
  const lines = [
    `${name}: passed ${seeds === 1 ? (passed === 1 ? 'yes' : 'no') : `${passed} of ${seeds} seeds`}`,
  ];
  for (const figure of tally.figures) lines.push(`  ${figureInWords(figure, row)}`);
  const latency = row.median('without redirects');
  const latencyText = latency === null ? '' : `, ${latency} s without redirects`;
  lines.push(`  ${column('second opinion', 17)}${opinion(row)}${latencyText}`);
  for (const { seed, why } of row.failed) lines.push(`  seed ${seed}: ${why}`);
  for (const remark of [...row.remarks, ...tally.warnings]) lines.push(`  ${remark}`);
  return `${lines.join('\n')}\n`;
}

function figureInWords(figure: FigureTally, row: Row): string {
  const modelled = row.seenInside && figure.name === LATENCY ? ' (model)' : '';
  const value = shown(figure, row.median(figure.name)) + modelled;
  const bounds = figure.bounds === null ? 'no bounds' : `below ${figure.bounds.join(', ')}`;
  return (
    column(figure.name, 17) + column(value, 20) + column(tiersInWords(figure, row.tally.seeds), 24) + bounds
  );
}

/** Pads a text to its column. A text that is too long still gets one space after it. */
const column = (text: string, width: number): string => `${text.padEnd(width - 1)} `;

/** The tier, or how many seeds earned which. */
function tiersInWords({ bounds, tiers }: FigureTally, seeds: number): string {
  if (bounds === null) return '';
  const earned = TIERS.filter((tier) => tiers[tier] > 0);
  if (earned.length === 0) return 'skipped';
  return earned.map((tier) => (tiers[tier] === seeds ? tier : `${tier} ${tiers[tier]}`)).join(', ');
}

function opinion(row: Row): string {
  const { seeds, storms, linearizable, notLinearizable } = row.tally;
  const unknown = seeds - linearizable - notLinearizable;
  const history =
    notLinearizable > 0
      ? `not linearizable on ${notLinearizable}`
      : unknown > 0
        ? `linearizable or not: unknown on ${unknown}`
        : 'linearizable';
  const storm = storms > 0 ? `a message storm on ${storms}` : 'no storm';
  return `${history}, ${invariants(row)}, ${storm}`;
}

function invariants({ tally, seenInside, withBrokenRule }: Row): string {
  if (withBrokenRule !== null && withBrokenRule > tally.violated)
    return `a Raft rule broken on ${withBrokenRule}`;
  if (tally.violated > 0) return `an invariant broken on ${tally.violated}`;
  if (seenInside) return 'invariants held';
  // In virtual time, a rule is only checked if the variables that it needs were found.
  return withBrokenRule === null ? 'invariants not seen' : 'no broken rule seen';
}

/** All tests as a table in Markdown, with the reasons why figures are below bonus. */
export function inMarkdown(all: readonly Row[], tests: readonly Cs3700Test[]): string {
  const seeds = all[0]?.tally.seeds ?? 0;
  const names = all[0]?.tally.figures.map(({ name }) => name) ?? [];
  const headings = names.map((name) => (name === LATENCY ? `${name} (model)` : name));
  const head = ['test', 'passed', ...headings, 'second opinion', 'below bonus, because'];
  const rows = all.map((row, index) => [
    row.name,
    `${row.tally.passed} of ${seeds}`,
    ...row.tally.figures.map((figure) => figureInMarkdown(figure, row)),
    opinion(row),
    whyBelowBonus(row.tally, tests[index]!.text),
  ]);
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`).join('');
}

function figureInMarkdown(figure: FigureTally, row: Row): string {
  const tier = figure.bounds === null ? '' : ` ${tierOf(figure, Math.ceil(row.tally.seeds * MAX_SEEDS))}`;
  return `${shown(figure, row.median(figure.name))}${tier}`;
}

function shown({ name }: FigureTally, value: number | null): string {
  if (value === null) return 'none';
  return name === LATENCY ? `${value} s` : String(value);
}
