import { expect, test } from 'vitest';
import { drawn_schedule } from '../../core/pkg/raft_debugger.js';
import { FAULTS } from '../../../src/grading/step-checks';
import { actionLinesOf, planFor, searchProgram, type SearchPlan } from '../../grading/search-program';
import { methodsOf, readStep, STEPS } from '../../../src/grading/steps';
import { planOf, starterOf } from '../../grading/step-code';
import { seeded } from '../../runtimes/guest';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { testOf } from '../../protocols/descriptor';
import { codeSubmissionFile, readCodeSubmission } from '../../../src/share/shared-program';
import { Pool } from '../../../src/workers/pool';
import { goTo, outcomeOf, searched, staged, tried } from './run';
import { edited } from './wrong-solutions';

/** The first schedule that fails, as it was drawn. */
async function firstFailure(program: Program, plan: SearchPlan) {
  for (let nth = 0; nth < plan.seeds; nth++) {
    const schedule = drawn_schedule(plan, nth);
    const fault = await tried(program, schedule);
    if (fault) return { ...schedule, fault };
  }
  return null;
}

const PLAN: SearchPlan = { protocol: { name: 'course', checks: [] }, faults: [...FAULTS], seeds: 20 };
const complete = starter('javascript', 'complete');

test('a found schedule needs each of its actions, and tells a fixed program from a broken one', async () => {
  const broken = starter('javascript', 'elections');
  const found = (await searched(broken, PLAN)).found!;
  expect(found.actions.length).toBeLessThan(6);
  expect(found.replicas).toBe(5);
  expect(actionLinesOf(found)).toContainEqual(
    expect.objectContaining({ text: expect.stringMatching(/^A client asks .* to put/) as string }),
  );
  for (const nth of found.actions.keys()) {
    const fault = await tried(broken, {
      ...found,
      protocol: PLAN.protocol,
      actions: found.actions.toSpliced(nth, 1),
    });
    expect(fault?.name).not.toBe(found.fault.name);
  }
  expect((await searched(broken, PLAN, found)).found?.fault).toEqual(found.fault);
  expect((await searched(complete, planFor(found, {}), found)).found).toBeNull();
});

test('a cluster that never replaces its leader does not come to agree', async () => {
  const plan = { ...PLAN, faults: ['crashes' as const] };
  expect((await firstFailure(starter('javascript', 'replication'), plan))?.fault.name).toBe('Agreement');
  expect(await firstFailure(complete, { ...PLAN, seeds: 5 })).toBeNull();
});

test('a starter with the only complete log is not stalled by rivals that cannot win', async () => {
  const schedule = drawn_schedule(planOf(STEPS[0]!), 123_457_086);
  expect((await tried(edited('javascript', 'if (hasLed) ', ''), schedule))?.name).toBe('Agreement');
  expect(await tried(complete, schedule)).toBeNull();
});

test('the stage shows the fault that the search found, at the same moment', async () => {
  const program = edited('javascript', 'e.MID === MID', 'false');
  const found = (await firstFailure(program, planOf(STEPS[6]!)))!;
  const player = await staged(
    program,
    { seed: found.seed, amongOurs: true, checks: STEPS[6]!.checks, test: testOf(found.replicas) },
    found.actions,
  );
  await goTo(player, found.fault.at / 1e6 + 0.1);
  expect(player.playbackIndex.events.find(({ type }) => type === 'violation')).toMatchObject({
    at: found.fault.at,
    name: found.fault.name,
    text: found.fault.text,
  });
});

for (const language of ['javascript', 'python'] as const) {
  test(`the complete starter in ${language} passes the first schedules of the steps`, async () => {
    expect(await firstFailure(starter(language, 'complete'), { ...planOf(STEPS[0]!), seeds: 9 })).toBeNull();
  });

  test.each(STEPS)(`the starter of $id in ${language} fails, but compiles`, async (step) => {
    const blank = starterOf(step, language, () => undefined);
    const found = await firstFailure(blank, planOf(step));
    expect(found?.fault.text).toMatch(/^(?!.*(Syntax|Indentation)Error)/);
  });

  test(`the last step in ${language} begins with the methods of the earlier ones`, () => {
    const solution = starter(language, 'complete');
    expect(methodsOf(starterOf(STEPS[7]!, language, () => solution))).toEqual(methodsOf(solution));
  });
}

test('a step or a submission with a wrong part is refused with its place', () => {
  const random = seeded(1);
  const submission = { step: 'write-vote', studentName: 'ada', ...complete };
  for (let round = 0; round < 100; round++) {
    const pick = <T>(...all: T[]): T => all[Math.floor(random() * all.length)]!;
    const odd = pick<unknown>(null, -1, 0.5, [7], { a: 1 }, undefined);
    const [key, part] = [
      pick('id', 'title', 'text', 'checks', 'faults', 'schedules'),
      pick(...Object.keys(submission)),
    ];
    expect(readStep({ ...STEPS[0], [key]: odd }), `round ${round}`).toMatchObject({ place: `step.${key}` });
    expect(
      readCodeSubmission(codeSubmissionFile({ ...submission, [part]: odd })),
      `round ${round}`,
    ).toHaveProperty('place');
  }
});

test('shrinking gives up after a dozen storms, with the same story on any number of workers', async () => {
  const stormsIn = async (workers: number) => {
    let runs = 0;
    // Every smaller schedule storms, and none has the fault.
    const whole = drawn_schedule(PLAN, 0).actions.length;
    const fault = { name: 'Two leaders', at: 20e6, text: '' } as const;
    const quiet = await outcomeOf(complete, { ...drawn_schedule(PLAN, 0), actions: [] });
    const { found, notes } = await searchProgram(
      new Pool(() => ({ isOpen: true, close() {} }), workers, workers),
      (_, { plan: { actions } }) => {
        runs += 1;
        return Promise.resolve({
          ...quiet,
          ...(actions.length === whole
            ? { bugs: [{ finding: fault, followers: [], severity: 'visible' as const }] }
            : { isSlow: true }),
        });
      },
      PLAN,
    );
    return { found, notes, runs };
  };
  const alone = await stormsIn(1);
  // The first run fails, and the last traces it.
  expect(alone).toMatchObject({ found: { fault: { name: 'Two leaders' } }, runs: 1 + 12 + 1 });
  expect(alone.notes).toEqual([expect.stringContaining('a smaller schedule may exist')]);
  expect((await stormsIn(3)).found).toEqual(alone.found);
});
