/** The student breaks a Raft that lacks a rule, and names the rule. */
import type { ExerciseKind } from './kind';
import { attempted, SCHEDULE } from './schedule';
import { namedRule, showWork } from '../student-work';

export const BUG: ExerciseKind = {
  isPersonal: true,
  hasSecretScenario: true,
  actsOnRun: () => true,

  showDraft(_, draft) {
    showWork({ namedRule: draft.rule ?? '' });
  },

  draftOf(at, taken) {
    const run = SCHEDULE.draftOf(at, taken);
    return namedRule.value ? { ...run, rule: namedRule.value, blank: false } : run;
  },

  hasBegun: (of, isOnStage) => namedRule.peek() !== '' || SCHEDULE.hasBegun(of, isOnStage),

  workOf() {
    const rule = namedRule.peek();
    return { ...attempted(), ...(rule === '' ? {} : { rule }) };
  },
};
