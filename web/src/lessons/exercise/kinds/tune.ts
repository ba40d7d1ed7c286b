/** The student chooses settings, which are tried on other seeds. */
import type { OpenExercise, Tuned } from '../../../engine/protocol/exercise-protocol';
import { scenarioOf } from '../scenario';
import { tuning, showWork } from '../student-work';
import type { ExerciseKind } from './kind';

/** The scenario's settings, clamped to the ranges that the exercise allows. */
function settingsOf(of: OpenExercise): Tuned {
  const { raft } = scenarioOf(of);
  if (!of.tune || !raft) return tuning.peek();
  const { electionTimeoutMs, heartbeatMs, switches } = of.tune;
  const [low, high] = raft.election_timeout_ms;
  const within = ([min, max]: [number, number], n: number): number => Math.min(Math.max(n, min), max);
  return {
    election_timeout_ms: [within(electionTimeoutMs, low), within(electionTimeoutMs, high)],
    heartbeat_ms: within(heartbeatMs, raft.heartbeat_ms),
    ...Object.fromEntries(switches.map((name) => [name, raft[name] ?? false])),
  };
}

export const TUNE: ExerciseKind = {
  isJudgedOnOtherRuns: true,

  showDraft(of, draft) {
    showWork({ chosen: draft.settings ?? settingsOf(of) });
  },

  draftOf: () => ({ settings: tuning.value }),
  hasBegun: (of) => JSON.stringify(tuning.peek()) !== JSON.stringify(settingsOf(of)),

  onStage(of) {
    const { raft } = scenarioOf(of);
    return raft ? { raft: { ...raft, ...tuning.value } } : {};
  },

  workOf: () => ({ settings: tuning.peek() }),
  edited: tuning,
};
