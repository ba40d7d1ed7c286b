import type { LinearizabilityReport } from '../../src/engine/pkg/raft_playground.js';
import { plain } from '../output';

/** Max initial values to suggest as flags. */
const MAX_FLAGS = 10;

/** Suggests options that may change the verdict. */
export function advice(report: LinearizabilityReport): string {
  const lines = [...onUnwritten(report), ...onUnknown(report)];
  return lines.map((line) => `${plain(line)}\n`).join('');
}

/** Suggests `--initial` for values that were read but never written. */
function onUnwritten({ keys, unwritten = {} }: LinearizabilityReport): string[] {
  const values = Object.entries(unwritten);
  if (values.length === 0) return [];
  const wrong = keys.filter(({ verdict }) => verdict === 'not linearizable').length;
  const only = wrong === values.length ? 'Nothing else is wrong. ' : '';
  const flags = values.map(([key, value]) => flagFor(key, value));
  const isShort = flags.length <= MAX_FLAGS && flags.every((flag) => flag !== undefined);
  return [
    `${only}If ${values.length === 1 ? 'this value was' : 'these values were'} there before the first operation, add`,
    isShort ? `  ${flags.join(' ')}` : '  --initial @FILE, where FILE has what --json prints as "unwritten"',
  ];
}

/** The flag, unless a shell or `--initial` itself would misread part of it. */
function flagFor(key: string, value: string): string | undefined {
  return /^[\w.:/+-]*$/.test(key + value) ? `--initial ${key === '' ? value : `${key}=${value}`}` : undefined;
}

function onUnknown({ verdict, keys }: LinearizabilityReport): string[] {
  if (verdict !== 'unknown') return [];
  if (keys.some(({ lacks }) => lacks === 'memory')) {
    return [
      'More steps do not help. Check a shorter part of the history, or make every write use a unique value: then',
      'the order is easy to find, however long the history is.',
    ];
  }
  if (keys.every(({ lacks }) => lacks !== 'steps'))
    return [
      'Record the history again, and give each request and each reply a later time than the one before.',
    ];

  const steps = keys.reduce((sum, key) => sum + key.steps, 0);
  return [`Try more steps: --budget ${Math.min(10 * Math.max(steps, 1), Number.MAX_SAFE_INTEGER)}`];
}
