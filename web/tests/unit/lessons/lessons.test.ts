import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { TimedAction } from '../../../src/engine/protocol/exercise-protocol';
import type { Action } from '../../../src/engine/protocol/protocol';
import { linkCitations } from '../../../src/lessons/lesson/citations';
import { departureOf } from '../../../src/lessons/lesson/departure';
import { lessonOf, LESSONS, loadLesson, type Checks } from '../../../src/lessons/lesson/lesson';
import { GLOSSARY } from '../../../src/ui/glossary';
import { realCore } from '../real-core';

const stamped = (actions: object[]) => actions.map((action) => ({ at: 0, action: action as Action }));

const CHECKS: Checks = {
  title: 'One server',
  section: '§2',
  minutes: 3,
  shows: { logs: true },
  steps: [
    { do: 'answered >= 1' },
    { predict: { options: ['yes', 'no'], right: 1, why_not: ['It is not.'] } },
  ],
};

const TEXT = `What one server can do.

## Put a key

Send it.

Then look.

> It is there.
>
> For good (§5.1).

## Crash it

What now?

> Nobody answers.

### And with two?

The other one answers.
`;

describe('a lesson', () => {
  it('consists of its caption and its steps, each with text before and after', () => {
    const lesson = lessonOf('01-one-server', TEXT, '{}', CHECKS);
    expect(lesson.caption).toBe('What one server can do.');
    expect(lesson.steps).toEqual([
      {
        title: 'Put a key',
        text: 'Send it.\n\nThen look.',
        reveal: 'It is there.\n\nFor good (§5.1).',
        task: CHECKS.steps[0],
      },
      {
        title: 'Crash it',
        text: 'What now?',
        reveal: 'Nobody answers.',
        extra: { question: 'And with two?', answer: 'The other one answers.' },
        task: CHECKS.steps[1],
      },
    ]);
  });

  it('has as many checks as its text has steps', () => {
    expect(() => lessonOf('x', 'Only a caption.', '{}', CHECKS)).toThrow(
      'x: text.md has 0 steps, checks.json has 2',
    );
  });
});

describe('the bundled lessons', () => {
  it.for(LESSONS)(
    '“$title” links only to terms in the glossary, and links every citation',
    async ({ id }) => {
      const { caption, steps } = await loadLesson(id);
      const text = [caption, ...steps.flatMap((step) => [step.text, step.reveal, step.extra?.answer])].join(
        '\n',
      );
      const terms = Array.from(text.matchAll(/\]\(glossary\.html#(.*?)\)/g), (found) => found[1]!);
      expect(terms.length).toBeGreaterThan(3);
      expect(terms.filter((term) => !GLOSSARY.has(term))).toEqual([]);
      expect(linkCitations(text).replaceAll(/\[.*?\]\(.*?\)/g, '')).not.toMatch(/§|Figure \d/);
    },
  );

  it.for(LESSONS)('“$title” tells its own actions from extra and early ones', async ({ id }) => {
    const lesson = await loadLesson(id);
    const own = lesson.steps.flatMap(({ task }) => task.by ?? []);
    const last = lesson.steps.length - 1;
    expect(departureOf(lesson, last, stamped(own))).toBeNull();
    expect(departureOf(lesson, last, stamped([...own, { do: 'crash', replica: 'S1' }]))).toBe('actions');
    expect(departureOf(lesson, 0, stamped(own))).toBe('actions');
  });

  it('accept the same partition however it is made, and tell other values from other actions', async () => {
    const lesson = await loadLesson('06-a-cut-network');
    const [small, large] = [
      ['S2', 'S1'],
      ['S3', 'S4', 'S5'],
    ];
    const links = large.flatMap((one) => small.map((other) => [one, other]));
    expect(departureOf(lesson, 0, stamped([{ do: 'partition', groups: [large, small] }]))).toBeNull();
    expect(departureOf(lesson, 0, stamped([{ do: 'cut', links }]))).toBeNull();
    expect(departureOf(lesson, 0, stamped([{ do: 'isolate', replica: 'S1' }]))).toBe('actions');
    const put = { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '7' };
    expect(departureOf(await loadLesson('01-one-server'), 0, stamped([put]))).toBe('values');
  });

  it('keep the released ids and numbers of steps, which assignment links and stored progress refer to', () => {
    expect(Object.fromEntries(LESSONS.map(({ id, steps }) => [id, steps]))).toMatchObject({
      '01-one-server': 6,
      '02-first-election': 6,
      '03-split-votes': 6,
      '04-the-log': 6,
      '05-what-is-committed': 6,
      '06-a-cut-network': 6,
      '07-who-may-lead': 6,
      '08-earlier-terms': 7,
      '09-clients': 6,
      '10-members-change': 7,
      '11-what-raft-assumes': 7,
    });
  });
});

it('a citation links to its page of the paper, or to the dissertation', () => {
  expect(linkCitations('(§5.4.1, Figure 12; dissertation §6.4).')).toBe(
    '([§5.4.1](https://raft.github.io/raft.pdf#page=8), [Figure 12](https://raft.github.io/raft.pdf#page=12); ' +
      '[dissertation §6.4](https://github.com/ongardie/dissertation)).',
  );
});

describe('"Lose a write"', () => {
  const file = (name: string) =>
    readFileSync(new URL(`../../../src/lessons/01-one-server/${name}`, import.meta.url), 'utf8');
  const request = { do: 'request', client: 'C1', to: 'S1', key: 'x' } as const;
  const get = (at: number): TimedAction => ({ at_ms: at, ...request, op: 'get' });
  const put = (at: number): TimedAction => ({ at_ms: at, ...request, op: 'put', value: '1' });
  const crash = (at: number): TimedAction => ({ at_ms: at, do: 'crash', replica: 'S1' });
  const restart = (at: number): TimedAction => ({ at_ms: at, do: 'restart', replica: 'S1' });
  const earlierSteps = [put(1000), crash(2000), get(2100), restart(3000)];

  it.each([
    ['is solved by a put that the crash loses', [put(8000), crash(8060)], true],
    ['is not solved by a get', [get(8000), crash(8060)], false],
    ['is not solved by a get after a put that reached the disk', [put(7000), get(8000), crash(8060)], false],
  ])('%s', async (_, actions, solved) => {
    (await realCore())();
    const { askExercise } = await import('../../../src/engine/jobs/ask-exercise');
    const { exerciseOf } = await import('../../../src/lessons/lesson/lesson-tasks');
    const checks = JSON.parse(file('checks.json')) as Checks;
    const exercise = exerciseOf(lessonOf('01-one-server', file('text.md'), file('scenario.json'), checks));
    const { met } = askExercise({
      ask: 'progress',
      exercise,
      actions: [...earlierSteps, ...actions],
      now_ms: 9000,
    });
    expect(met).toEqual([true, true, true, solved]);
  });
});
