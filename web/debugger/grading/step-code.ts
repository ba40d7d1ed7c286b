/** The code that a step of "Write Raft" starts with, and the search that checks it. */
import type { SearchPlan } from '../core/pkg/raft_debugger.js';
import { methodsOf, methodsToWrite, STEPS, withBodies, type CodingStep } from '../../src/grading/steps';
import type { Language, Program } from '../../src/files/program';
import { starter } from '../runtimes/starters';

export const planOf = ({ checks, faults, schedules, aim }: CodingStep): SearchPlan => ({
  protocol: { name: 'course', amongOurs: true, checks },
  faults,
  seeds: schedules,
  ...(aim && { aim }),
});

/** The starter of a bundled step. "All of it" takes what the student has written in the steps before it. */
export function starterOf(
  step: CodingStep,
  language: Language,
  written: (step: CodingStep) => Program | undefined,
): Program {
  const bodies = STEPS.flatMap((one, nth) => {
    if (step.courseTests ? nth > STEPS.indexOf(step) : one !== step) return [];
    const own = step.courseTests ? written(one) : undefined;
    return methodsToWrite(one).map((name) => [name, own && methodsOf(own).get(name)] as const);
  });
  return withBodies(starter(language, 'complete'), step.id, new Map(bodies));
}

/** The methods that a bundled step leaves out, and the other methods that our solution calls there; in the file's order. */
export function methodsOfStep(
  step: CodingStep,
  language: Language,
): { missing: string[]; helpers: string[] } {
  const all = methodsOf(starter(language, 'complete'));
  const names = methodsToWrite(step);
  const missing = [...all.keys()].filter((name) => names.includes(name));
  const solution = missing.map((name) => all.get(name)).join('');
  const isCalled = (name: string): boolean => new RegExp(`\\b(this|self)\\.${name}\\(`).test(solution);
  return { missing, helpers: [...all.keys()].filter((name) => !missing.includes(name) && isCalled(name)) };
}
