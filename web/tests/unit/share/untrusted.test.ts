/** The cases that `valibot`'s `looseObject` gets wrong. */
import { expect, test } from 'vitest';
import { objectAt, readJson, unknownFields } from '../../../src/share/untrusted';

const fieldsIn = (json: string) =>
  readJson(json, 'file', 100, (value, place) => unknownFields(objectAt(value, place), place, ['title']));

test('a list is not taken for an object without fields', () => {
  expect(fieldsIn('[]')).toEqual({ place: 'file', message: 'is missing or not an object' });
});

test('a later version’s fields are kept, whatever their names', () => {
  const fields = fieldsIn('{"title":"Week 3","prototype":1,"constructor":2}');
  expect(JSON.stringify(fields)).toBe('{"prototype":1,"constructor":2}');
});
