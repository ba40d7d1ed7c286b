import { expect, test } from 'vitest';
import schema from '../../../../docs/exercise.schema.json';
import { ACTION_NAMES } from '../../../../src/lessons/exercise/actions';
import { joined } from '../../../../src/panels/expression/builder';
import {
  clusterSizeOf,
  laidOut,
  objectIn,
  pathTo,
  placeOf,
  valueAt,
  withValue,
} from '../../../../src/teach/own-task/json';
import example from '../../../../src/teach/write/example.exercise.json?raw';
import { realCore } from '../../real-core';

const USUAL_SETTINGS = (await realCore())().open('{}', 1).settings();

test('changing one place of an exercise leaves the rest unchanged', () => {
  const before = objectIn(example)!;
  const path = ['goal', 1, 'says'];
  const after = withValue(before, path, 'S1 has crashed.');
  expect(valueAt(after, path)).toBe('S1 has crashed.');
  expect(withValue(after, path, valueAt(before, path))).toEqual(before);
  expect(Object.keys(after as object), 'in the order in which it was').toEqual(Object.keys(before));
});

test('removing a value deletes its key or list item', () => {
  const list = { goal: [{ says: 'a' }, { says: 'b' }], hints: ['c'] };
  expect(withValue(list, ['goal', 0], undefined)).toEqual({ goal: [{ says: 'b' }], hints: ['c'] });
  expect(withValue(list, ['hints'], undefined)).toEqual({ goal: list.goal });
  expect(withValue(list, ['budget', 'actions'], 3), 'what it stands in is made').toEqual({
    ...list,
    budget: { actions: 3 },
  });
});

test('the text has the same content, with short values on one line', () => {
  const text = laidOut(objectIn(example), '', Infinity);
  expect(objectIn(text)).toEqual(objectIn(example));
  expect(text).toContain('\n  "budget": { "actions": 4, "time_ms": 10000 },\n');
  expect(text).toContain('\n    { "says": "S1 is down.", "holds": "not S1.up" },\n');
  expect(objectIn('[1]')).toBeNull();
  expect(objectIn('{ "a": ')).toBeNull();
});

test('a place is named as the core names it', () => {
  expect(placeOf(['goal', 2, 'holds'])).toBe('exercise.goal[2].holds');
  expect(pathTo('exercise.goal[2].holds')).toEqual(['goal', 2, 'holds']);
});

test('appending a term keeps the meaning of the existing expression', () => {
  expect(joined('a or b', 'and', 'c')).toBe('(a or b) and c');
  expect(joined('a and b', 'or', 'c')).toBe('a and b or c');
  expect(joined('a then b', 'or', 'c')).toBe('(a then b) or c');
  expect(joined('a or b', 'then', 'c')).toBe('a or b then c');
  expect(joined('all S: S.up', 'then', 'c'), 'first all are up at once').toBe('(all S: S.up) then c');
  expect(joined('(all S: S.up) then b', 'then', 'c')).toBe('(all S: S.up) then b then c');
});

test('a cluster has its stated size, capped so that its replicas can be listed', () => {
  const { limits: max } = USUAL_SETTINGS;
  expect(clusterSizeOf({ replicas: 3 }, max)).toEqual({ replicas: 3, clients: 1 });
  expect(clusterSizeOf({ replicas: 3e9, clients: Infinity }, max)).toEqual(max);
});

test('every action that an exercise may allow can be ticked', () => {
  expect([...ACTION_NAMES].sort()).toEqual([...schema.$defs.allowed.items.properties.do.enum].sort());
});
