/** One table of numbers as people type them, in every place that takes one: answers, the page's fields, and the tables. */
import { beforeAll, expect, test } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { numberInCell } from '../../../src/grading/class/class-list/cells';
import { numberIn, readingOf } from '../../../src/share/typed-number';
import { shareIn } from '../../../src/teach/marking/mark-form';
import { TYPED_NUMBERS } from '../../typed-numbers';
import { SALT, sealed, submission } from '../../straggler';
import { randomBelow, seeds } from '../random';
import { realCore } from '../real-core';

beforeAll(async () => void (await realCore())());

const QUESTION = {
  asks: [{ id: 'when', says: 'How many?', points: 1, number: true }],
  scenario: undefined,
  start_ms: undefined,
  goal: undefined,
  goal_position: undefined,
  allowed: undefined,
  budget: undefined,
};

function expectCoreToRead(text: string, value: number | null): void {
  const exercise = sealed(QUESTION, SALT, { asks: [{ id: 'when', value: value ?? 0 }] });
  const submitted = submission({ when: text }, { exercise, run: {} });
  const [item] = askExercise({ ask: 'judge', submission: submitted, salt: SALT, own: [exercise] }).items!;

  if (value === null) expect(item!.not_a_number ?? item!.answer === '', text).toBe(true);
  else expect(item!.share, text).toBe(1);
}

test.each(TYPED_NUMBERS)('$text is $value', ({ text, value, isAmbiguous = false }) => {
  expect(numberIn(text)).toBe(value);
  expect(numberInCell(text)).toBe(value ?? Number.NaN);
  expect(readingOf(text) !== null).toBe(isAmbiguous);
  expectCoreToRead(text, value);
});

test('an ambiguous number says how it was read', () => {
  expect(readingOf('2,250')).toBe('This counts as 2250. For decimals, use a point.');
  expect(readingOf('−٢.٢٥٠ ms')).toBe('The point starts the decimals. If you mean -2250, leave it out.');
  expect(['0,250', '2,25', '2,2500', '1,000,250', 'x2,250', '2,2a5', ''].filter(readingOf)).toEqual([]);
});

test('a wrong mark says how it was read only if it is a number', () => {
  expect(shareIn('1,165', 10)).toContain('This counts as 1165.');
  expect(shareIn('1,165e', 10)).toBe(shareIn('many', 10));
});

test.each([
  'arab',
  'arabext',
  'beng',
  'deva',
  'fullwide',
  'gujr',
  'guru',
  'khmr',
  'knda',
  'laoo',
  'mlym',
  'mong',
  'mymr',
  'mymrshan',
  'nkoo',
  'orya',
  'sinh',
  'tamldec',
  'telu',
  'thai',
  'tibt',
])('reads what Intl writes with the digits “%s”', (numberingSystem) => {
  const text = (-1234567.809).toLocaleString('en', { numberingSystem });
  expect(numberIn(text)).toBe(-1234567.809);
  expectCoreToRead(text, -1234567.809);
});

test.each(seeds(2))('an answer is graded as the number that its field shows (seed %i)', (seed) => {
  const below = randomBelow(seed);
  const pieces = ['1', '0', '25', '250', '000', ',', ',', '.', ' ', "'", '-', '+', 'e', '٣', '５', '\u200f'];

  for (let round = 0; round < 150; round++) {
    const text = Array.from({ length: 1 + below(5) }, () => pieces[below(pieces.length)]).join('');
    const value = numberIn(text);
    // The keys' JSON keeps only so many digits exactly.
    if (Math.abs(value ?? 0) < 1e12) expectCoreToRead(text, value);
  }
});

test('a prediction takes any spelling of its number', () => {
  const partFor = (answer: string) => {
    const answers = [{ question: 'term', answer }];
    const submitted = askExercise({
      ask: 'submission',
      exercise: 'who-wins',
      studentName: 'ada',
      draw: '1',
      answers,
    });
    return askExercise({ ask: 'judge', submission: submitted, key: '' }).parts[1]!;
  };
  const term = Number(/\d+/.exec(partFor('').measured!)![0]);

  const right = [`${term}`, `${term}.0`, `0${term}`, `${term},0`, term.toLocaleString('ar-u-nu-arab')];
  expect(right.filter((answer) => partFor(answer).met)).toEqual(right);
  expect([`${term}.1`, `-${term}`, 'none', ''].filter((answer) => partFor(answer).met)).toEqual([]);
});
