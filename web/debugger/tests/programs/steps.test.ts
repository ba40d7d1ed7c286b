import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { drawn_schedule } from '../../core/pkg/raft_debugger.js';
import { FIRST_CHECKS } from '../../../src/grading/step-checks';
import { methodsOf, NEW_STEP, STEPS, withBodies, type CodingStep } from '../../../src/grading/steps';
import { methodsOfStep, planOf } from '../../grading/step-code';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { AGAINST_THE_TASK, ALLOWED, BUGS } from './habits';
import { searched, tried } from './run';
import { BROKEN, CORRECT } from './step-solutions';
import { edited } from './wrong-solutions';

const SCRIPTED = [37, 38, 39, 40, 41, 42];
const EDGE_CASES = [43, 44, 45, 46, 47, 48];

function bugIn(program: Program, step: CodingStep, schedule: number) {
  expect(schedule).toBeLessThanOrEqual(step.schedules);
  return tried(program, drawn_schedule(planOf(step), schedule - 1));
}

const stepNamed = (name: string): CodingStep => STEPS.find(({ id }) => id === `write-${name}`)!;

for (const language of ['javascript', 'python'] as const) {
  test.each(STEPS)(
    `$id in ${language}: a solution that breaks one demand of the task fails`,
    async (step) => {
      for (const { what, title, schedule, [language]: edit } of BROKEN[step.id]!)
        expect((await bugIn(edited(language, ...edit), step, schedule))?.name, what).toBe(title);
    },
  );

  test.each(STEPS)(`$id in ${language}: correct solutions in other styles pass`, async (step) => {
    // The replica follows in schedule 2, and leads in 3. Python takes longer, and the check is the same for it.
    const schedules = step.aim ? [1] : language === 'python' ? [2, 3] : [2, 3, 9, ...SCRIPTED];
    for (const { what, [language]: edit } of CORRECT[step.id]!)
      for (const schedule of schedules)
        expect(await bugIn(edited(language, ...edit), step, schedule), `${what}, ${schedule}`).toBeNull();
  });

  test.each(STEPS)(
    `$id in ${language}: a solution written from the task and the paper passes`,
    async (step) => {
      const main = `from-the-paper.${language === 'python' ? 'py' : 'js'}`;
      const source = readFileSync(new URL(`rafts/${main}`, import.meta.url), 'utf8');
      const written = methodsOf({ main, files: { [main]: source } });
      const names = step.courseTests ? [...written.keys()] : methodsOfStep(step, language).missing;
      const bodies = new Map(names.map((name) => [name, written.get(name)]));
      const program = withBodies(starter(language, 'complete'), step.id, bodies);
      for (const schedule of [3, 7]) expect(await bugIn(program, step, schedule), `${schedule}`).toBeNull();
    },
  );

  test(`a teacher’s new step passes the complete starter in ${language}`, async () => {
    for (const schedule of [1, 2, 3, ...SCRIPTED, ...EDGE_CASES])
      expect(await bugIn(starter(language, 'complete'), NEW_STEP, schedule), `${schedule}`).toBeNull();
  });

  test(`the complete starter in ${language} passes the scripted schedules`, async () => {
    for (const schedule of SCRIPTED)
      expect(await bugIn(starter(language, 'complete'), STEPS[0]!, schedule), `${schedule}`).toBeNull();
    for (const schedule of EDGE_CASES)
      expect(
        await bugIn(starter(language, 'complete'), stepNamed('all'), schedule),
        `${schedule}`,
      ).toBeNull();
  });
}

test('a teacher’s new step fails code that never checks a heartbeat', async () => {
  const check = 'this.log[index]?.term !== msg.prevLogTerm';
  const program = edited('javascript', check, `msg.entries.length > 0 && ${check}`);

  expect(await bugIn(program, STEPS[0]!, 2)).toBeNull();
  expect(await bugIn(program, NEW_STEP, 2)).not.toBeNull();
});

test('a teacher’s step with the checks of the first release keeps its random schedules', () => {
  const stored = planOf({ ...STEPS[0]!, checks: [...FIRST_CHECKS] });
  for (const schedule of SCRIPTED) {
    expect(drawn_schedule(stored, schedule - 1).seed).toBe(schedule);
    expect(drawn_schedule(planOf(STEPS[0]!), schedule - 1).seed).not.toBe(schedule);
  }
});

test.each(ALLOWED)('a correct Raft that %s passes', async (_, step, schedule, ...edit) => {
  expect(await bugIn(edited('javascript', ...edit), stepNamed(step), schedule)).toBeNull();
});

test.each(AGAINST_THE_TASK)(
  'a correct Raft that %s is told what the task asks',
  async (_, step, schedule, title, ...edit) => {
    const bug = await bugIn(edited('javascript', ...edit), stepNamed(step), schedule);
    expect(bug?.name).toBe(title);
    expect(bug?.text).toMatch(/the task asks/i);
    expect(bug?.text).not.toMatch(/§|Figure/);
  },
);

test.each(BUGS)('a Raft that %s fails', async (_, step, schedule, title, ...edit) => {
  expect((await bugIn(edited('javascript', ...edit), stepNamed(step), schedule))?.name).toBe(title);
});

test('a follower that saves correctly, but cuts its log too often, is told of both causes', async () => {
  const program = edited('javascript', 'for (const entry of', 'this.log.length = index + 1; $&');
  const bug = await bugIn(program, stepNamed('append'), 5);

  expect(bug?.name).toBe('Log forgotten');
  expect(bug?.text).toContain('An AppendEntries can arrive late');
});

test('a found bug records the edge cases, and a run without them gets no extra heartbeats', async () => {
  const [, step, , title, ...edit] = BUGS[0]!;
  const [program, plan] = [edited('javascript', ...edit), planOf(stepNamed(step))];
  const { seed, replicas, actions, checks } = (await searched(program, plan)).found!;
  const replay = (stored = checks!) =>
    tried(program, {
      protocol: { name: 'course', amongOurs: true, checks: stored },
      seed,
      replicas,
      actions,
    });

  expect((await replay())?.name).toBe(title);
  expect(await replay(checks!.filter((check) => check !== 'edge-cases'))).toBeNull();
  for (const schedule of EDGE_CASES)
    expect(drawn_schedule(planOf(STEPS[0]!), schedule - 1).seed).toBe(schedule);
});
