import { plural } from '../../src/engine/words/grammar';
import type {
  HistoryOperation,
  KeyReport,
  LinearizabilityReport,
} from '../../src/engine/pkg/raft_playground.js';
import { plain } from '../output';

/** Max operations to print before a misplaced one, and max misplaced operations. */
const LINES = 5;
const MAX_MISPLACED = 20;

/** Max keys and operations to print of a valid order. */
const MAX_KEYS = 5;
const MAX_ORDERED = 20;

/** Characters to print at each end of a long value. */
const ENDS = 30;

/** The verdict, with a valid order or the operations that fit none. `all` prints every operation and whole values. */
export function inWords(
  report: LinearizabilityReport,
  operations: readonly HistoryOperation[],
  all = false,
): string {
  const { verdict, keys } = report;
  const steps = keys.reduce((sum, key) => sum + key.steps, 0);
  const size = `${plural(operations.length, 'operation')} on ${plural(keys.length, 'key')}, ${plural(steps, 'step')}`;
  return [
    `${verdict}: ${size}`,
    ...unexplained(report, operations, all),
    ...(verdict === 'linearizable' || all ? explained(keys, operations, all).map(plain) : []),
    '',
  ].join('\n');
}

/** For each key that failed: the operations that no order explains, or why its verdict is unknown. */
export function unexplained(
  { keys, unwritten = {} }: LinearizabilityReport,
  operations: readonly HistoryOperation[],
  all = false,
): string[] {
  const lines = keys.flatMap((key) => {
    if (key.lacks === 'order')
      return [`${named(key)}: the verdict depends on the order of operations with equal times`];
    if (key.verdict === 'unknown') return [`${named(key)}: ran out of ${key.lacks ?? 'steps'}`];
    if (key.verdict === 'linearizable') return [];
    return Object.hasOwn(unwritten, key.key)
      ? [`${named(key)}: nobody had written ${quoted(unwritten[key.key]!, all)} when it was read`]
      : misplaced(key, operations, all);
  });
  return lines.map(plain);
}

/** The end of the longest valid order, and the operations that fit neither in it nor after it. */
function misplaced(key: KeyReport, operations: readonly HistoryOperation[], all: boolean): string[] {
  const operationLine = (number: number) => `    ${describeOperation(number, operations[number]!, all)}`;
  const prefix = all ? key.prefix : key.prefix.slice(-LINES);
  const left = key.prefix.length - prefix.length;
  const placeless = all ? key.misplaced : key.misplaced.slice(0, MAX_MISPLACED);
  const others = key.misplaced.length - placeless.length;
  return [
    `${named(key)}: ${left > 0 ? `${left} earlier ones, then ` : ''}in this order`,
    ...prefix.map(operationLine),
    '  and then there is no place for',
    ...placeless.map(operationLine),
    ...(others > 0 ? [`    and ${plural(others, 'other')}: --json lists them all`] : []),
  ];
}

/** A valid order for each key; only its start if it is long. */
function explained(
  keys: readonly KeyReport[],
  operations: readonly HistoryOperation[],
  all: boolean,
): string[] {
  const ordered = keys.filter(({ points }) => points.length > 0);
  const shown = all ? ordered : ordered.slice(0, MAX_KEYS);
  const max = all ? Infinity : Math.ceil(MAX_ORDERED / shown.length);
  const lines = shown.flatMap((key) => [
    `${named(key)}: in this order`,
    ...key.points
      .slice(0, max)
      .map(({ operation: at }) => `    ${describeOperation(at, operations[at]!, all)}`),
    ...(key.points.length > max ? [`    and ${plural(key.points.length - max, 'other')}`] : []),
  ]);
  const left = ordered.length - shown.length;
  const isWhole = left === 0 && ordered.every(({ points }) => points.length <= max);
  return [
    ...lines,
    ...(left > 0 ? [`  and ${plural(left, 'other key')}`] : []),
    ...(isWhole ? [] : ['  --all prints the whole order']),
  ];
}

/** #7 C1 at 12–19: get: "3". */
function describeOperation(number: number, operation: HistoryOperation, all: boolean): string {
  const { client, op, value, expected, result, invoked, returned } = operation;
  const written = value === undefined ? '' : ` ${quoted(value, all)}`;
  const before = expected === undefined ? '' : ` ${quoted(expected, all)} →`;
  const outcome = result === undefined ? operation.outcome : quoted(result, all);
  return `#${number} ${client} at ${invoked}–${returned ?? '…'}: ${op}${before}${written}: ${outcome}`;
}

function quoted(text: string | null, all: boolean): string {
  if (all || text === null || text.length <= 3 * ENDS) return JSON.stringify(text);
  const [begin, end] = [text.slice(0, ENDS), text.slice(-ENDS)].map((part) => JSON.stringify(part));
  return `${begin!} … ${end!} (${plural(text.length, 'character')})`;
}

const named = ({ key }: KeyReport): string => `  key ${quoted(key, false)}`;
