import { readFileSync, writeFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { BadInput } from '../../../src/engine/protocol/protocol';
import { ASSIGNMENT_LIMITS, type Assignment } from '../../../src/share/assignment';
import {
  assignmentFileOf,
  assignmentFragment,
  readAssignmentFile,
  readAssignmentLink,
} from '../../../src/share/assignment-link';
import { kindOf } from '../../../src/share/format';
import { isLink } from '../../../src/share/link';

const OWN = JSON.stringify({ id: 'my-own', title: 'Ein "eigenes" 值', kind: 'schedule' });

const ASSIGNMENT: Assignment = {
  title: 'Distributed systems, week 5',
  due: 'Friday, 18:00',
  key: '0123456789abcdef'.repeat(4),
  lessons: ['01-one-server', '04-an-election'],
  exercises: [{ id: 'two-leaders' }, { text: OWN }, { id: 'figure-8' }],
};

const linkTo = (json: string): string => `#course.1.${deflateSync(json).toString('base64url')}`;

const changed = (part: object): string => linkTo(JSON.stringify({ ...ASSIGNMENT, ...part }));

const said = (read: Assignment | BadInput): string =>
  'place' in read ? `${read.place}: ${read.message}` : 'not refused';

const refusal = async (fragment: string): Promise<string> => said(await readAssignmentLink(fragment));

describe('an assignment', () => {
  test('survives a round trip through its link', async () => {
    expect(await readAssignmentLink(await assignmentFragment(ASSIGNMENT))).toEqual(ASSIGNMENT);
    const bare: Assignment = { title: 'Raft', lessons: [], exercises: [] };
    expect(await readAssignmentLink(await assignmentFragment(bare))).toEqual(bare);
  });

  test('survives a round trip through a file, in any key order', () => {
    const file = assignmentFileOf(ASSIGNMENT);
    expect(readAssignmentFile(file)).toEqual(ASSIGNMENT);
    const { raft_playground_course, course: assignment } = JSON.parse(file) as Record<string, unknown>;
    const sorted = JSON.stringify({ course: assignment, raft_playground_course }, null, 2);
    expect(readAssignmentFile(sorted)).toEqual(ASSIGNMENT);
    for (const text of [file, sorted]) {
      expect([text, text.slice(0, 60)].map(kindOf), 'also where only its beginning is there').toEqual([
        'assignment',
        'assignment',
      ]);
    }
  });

  test('is recognised among other files by its keys', () => {
    const exercise = { ...(JSON.parse(OWN) as object), scenario: {} };
    for (const [text, kind] of [
      [JSON.stringify(exercise), 'exercise'],
      [JSON.stringify({ hand_in: 1, ...exercise }), 'submission'],
      ['{"run":{},"raft_playground_run":1}', 'run'],
      ['{"title":"First election","replicas":5}', 'other'],
      ['{"title":"\\"raft_playground_course\\":1"}', 'other'],
      ['null', 'other'],
      ['{', 'other'],
    ] as const) {
      expect(kindOf(text), text).toBe(kind);
    }
  });

  test('is not mistaken for a run, nor a run for an assignment', async () => {
    expect(isLink(await assignmentFragment(ASSIGNMENT))).toBe(false);
    expect(await refusal('#1.abc')).toBe(
      'link: is not a link to a course assignment, which begins with "#course.", a version and "."',
    );
  });
});

describe('an invalid assignment is refused with its place', () => {
  test.each<[object, string]>([
    [{ steps: 'write-vote' }, 'course.steps: is missing or not a list'],
    [{ steps: [{ text: OWN }] }, 'course.steps[0].text: is not a step with an id and a title'],
    [{ steps: [{ id: 'write-vote' }, { id: 'my-own' }] }, 'course.steps[1]: repeats the id my-own'],
    [{ title: 5 }, 'course.title: is not a string'],
    [{ title: 'x'.repeat(101) }, 'course.title: has more than 100 characters'],
    [{ due: null }, 'course.due: is not a string'],
    [{ due: 'x'.repeat(201) }, 'course.due: has more than 200 characters'],
    [{ key: 'secret' }, 'course.key: is not 64 hexadecimal digits'],
    [{ key: 'A'.repeat(64) }, 'course.key: is not 64 hexadecimal digits'],
    [{ lessons: 'all' }, 'course.lessons: is missing or not a list'],
    [{ lessons: Array(51).fill('a') }, 'course.lessons: has more than 50 items'],
    [
      { lessons: ['01-one-server', '../x'] },
      'course.lessons[1]: is not 1 to 60 lowercase letters, digits and hyphens',
    ],
    [{ exercises: Array(51).fill({ id: 'a' }) }, 'course.exercises: has more than 50 items'],
    [{ exercises: ['figure-8'] }, 'course.exercises[0]: is missing or not an object'],
    [
      { exercises: [{ id: '__proto__' }] },
      'course.exercises[0].id: is not 1 to 60 lowercase letters, digits and hyphens',
    ],
    [{ exercises: [{}] }, 'course.exercises[0].id: is not 1 to 60 lowercase letters, digits and hyphens'],
    [{ exercises: [{ id: 'a', text: OWN }] }, 'course.exercises[0]: has both "id" and "text": give only one'],
    [{ exercises: [{ text: '{' }] }, 'course.exercises[0].text: is not an exercise with an id and a title'],
    [
      { exercises: [{ text: 'null' }] },
      'course.exercises[0].text: is not an exercise with an id and a title',
    ],
    [
      { exercises: [{ text: '['.repeat(100_000) }] },
      'course.exercises[0].text: is not an exercise with an id and a title',
    ],
    [
      { exercises: [{ text: 'x'.repeat(200_001) }] },
      'course.exercises[0].text: has more than 200000 characters',
    ],
    [{ exercises: [{ id: 'my-own' }, { text: OWN }] }, 'course.exercises[1]: repeats the id my-own'],
    [{ salt: 'secret' }, 'course.salt: must not be in an assignment: students could read it'],
  ])('%#: %s', async (part, why) => {
    expect(await refusal(changed(part))).toBe(why);
  });

  test('a list, a number, null, nothing', async () => {
    for (const json of ['[]', '7', 'null', '"course"']) {
      expect(await refusal(linkTo(json))).toBe('course: is missing or not an object');
    }
    expect(await refusal(linkTo('{'))).toBe('course: is damaged: it is not valid JSON');
    expect(await refusal(linkTo('{}'))).toBe('course.title: is missing');
    expect(await refusal('#course.1.')).toMatch(/^link: is damaged or truncated.*ask the sender/);
  });

  test('wherever its link was cut short', async () => {
    const whole = await assignmentFragment(ASSIGNMENT);
    for (let length = '#course.1.'.length; length < whole.length; length++) {
      expect(await refusal(whole.slice(0, length)), `cut to ${length}`).toMatch(/^link: is damaged/);
    }
  });

  test('too long, or too large once unpacked', async () => {
    expect(await refusal(`#course.1.${'A'.repeat(70_000)}`)).toBe(
      'link: exceeds the limit of 64000 characters',
    );
    const bomb = deflateSync(Buffer.alloc(40_000_000, ' '), { level: 9 }).toString('base64url');
    expect(await refusal(`#course.1.${bomb}`)).toBe(
      `link: unpacks to more than the limit of ${ASSIGNMENT_LIMITS.bytes} bytes`,
    );
  });

  test('of another version', async () => {
    const newer =
      'was made by a newer version of Raft Playground: it has format version 2, and this version reads 1';
    expect(await refusal('#course.2.abc')).toBe(`link: ${newer}`);
    expect(said(readAssignmentFile(assignmentFileOf(ASSIGNMENT).replace('_course":1', '_course":2')))).toBe(
      `file: ${newer}`,
    );
  });

  test('a truncated file', () => {
    expect(said(readAssignmentFile(assignmentFileOf(ASSIGNMENT).slice(0, -20)))).toBe(
      'file: is damaged: it is not valid JSON',
    );
  });
});

/** One recorded link to `ASSIGNMENT` per format version. `RECORD=1` adds the current version's if it is missing. */
const file = new URL('../assignment-links.txt', import.meta.url);

describe('an old link to an assignment keeps working', () => {
  const recorded = readFileSync(file, 'utf8').trim().split('\n').filter(Boolean);

  test.each(recorded)('%#', async (fragment) => {
    expect(await readAssignmentLink(fragment)).toEqual(ASSIGNMENT);
  });

  test('one is recorded for the current version', async () => {
    const fragment = await assignmentFragment(ASSIGNMENT);
    const [begins = ''] = /^#course\.\d+\./.exec(fragment) ?? [];
    const known = recorded.some((line) => line.startsWith(begins));
    if (!known && process.env['RECORD'] === '1')
      writeFileSync(file, `${[...recorded, fragment].join('\n')}\n`);
    else expect(known).toBe(true);
  });
});
