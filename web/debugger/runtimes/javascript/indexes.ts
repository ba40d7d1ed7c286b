/**
 * Notes each index that is out of range, on the few lines that a report marks.
 * `python/_playground/indexes.py` does the same for Python.
 */
import type { AnyNode, MemberExpression } from 'acorn';
import type { RecordedIndex } from '../replay/watchable';
import { withoutProxy } from './proxies';

type IndexSource = Pick<RecordedIndex, 'site' | 'line' | 'collection'>;

/** A hook around anything else could cut an optional chain in two, or change what `new` applies to. */
function isPath(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return !node.optional && isPath(node.object);
  return node.type === 'Identifier' || node.type === 'ThisExpression';
}

/** Assigning past an array's end is no mistake, and `log[i]?.term` or `log[i] ?? none` expects a missing item. */
export function readsItem(node: AnyNode, parent: AnyNode | undefined): node is MemberExpression {
  const isAssigned = parent?.type === 'AssignmentExpression' && parent.left === node;
  const isOptional = parent?.type === 'MemberExpression' && parent.optional;
  const isTested = parent?.type === 'LogicalExpression' && parent.left === node;
  const isConstructor = parent?.type === 'NewExpression' && parent.callee === node;
  if (isAssigned || isOptional || isTested || isConstructor) return false;

  return node.type === 'MemberExpression' && node.computed && isPath(node);
}

/** The hooks get the values that the program has computed. They keep the last bad index of each item's position in `bad`. */
export function indexHooks(bad: Map<number, RecordedIndex>, label: () => string) {
  const open = new WeakMap<object, Map<number, unknown>>();

  return {
    collection(frame: object, position: number, value: unknown): unknown {
      open.set(frame, (open.get(frame) ?? new Map<number, unknown>()).set(position, value));
      return value;
    },

    index(frame: object, position: number, source: IndexSource, value: unknown): unknown {
      const array = open.get(frame)?.get(position);
      // A proxy may have its own idea of an index.
      if (label() === '' || withoutProxy(array) !== array || !Array.isArray(array)) return value;

      const { length } = array;
      const isBad = typeof value === 'number' ? !(value >= 0 && value < length) : value === undefined;
      if (isBad) bad.set(position, { ...source, label: label(), index: String(value), length });
      return value;
    },
  };
}
