/** The milestones of a CS 3700 program, in virtual time or in real time. The core must be loaded. */
import { milestone_test, type CheckStage, type MilestoneTest } from '../../core/pkg/raft_debugger.js';
import type { CheckPart, PartResult } from './check';

export interface MilestoneRun extends MilestoneTest {
  nth: number;
}

export interface PlayedMilestones extends PartResult {
  /** Adds what only a report needs, and takes time. */
  explain?(failed: CheckStage): Promise<Partial<PartResult>>;
}

type Play = (run: MilestoneRun) => Promise<PlayedMilestones>;

export function milestoneRuns(): MilestoneRun[] {
  const runs: MilestoneRun[] = [];
  for (let test = milestone_test(0); test; test = milestone_test(runs.length))
    runs.push({ ...test, nth: runs.length });
  return runs;
}

export function milestoneParts(play: Play): CheckPart[] {
  const runs = milestoneRuns();
  const firstId = (run: MilestoneRun) => run.stages[0]!.id;

  return [...new Set(runs.map(firstId))].map((id) =>
    milestonePart(
      play,
      runs.filter((run) => firstId(run) === id),
    ),
  );
}

/** All `runs` have the same milestones. The first one judges them, and a later one can only make them fail. */
function milestonePart(play: Play, runs: MilestoneRun[]): CheckPart {
  const test = runs[0]!;

  async function playAll(): Promise<PlayedMilestones> {
    const first = await play(test);
    if (first.problem) return first;

    for (const run of runs.slice(1)) {
      const later = await play(run);
      if (later.problem) return { ...later, warnings: first.warnings ?? [] };
    }
    return first;
  }

  let judged: Promise<PlayedMilestones> | undefined;
  const judge = () => (judged ??= playAll());

  return {
    stages: test.stages,
    isSlow: false,

    async run(reportActivity) {
      reportActivity(`milestones ${test.name}`);
      const played = await judge();

      const failed = played.stages.find(({ status }) => status === 'failed');
      if (!failed) return played;
      return { ...played, ...(await played.explain?.(failed)), failure: { title: failed.title } };
    },

    async retry(earlier) {
      const { stages, problem } = await judge();
      const { title, status } = stages.find(({ id }) => id === earlier.stage)!;

      if (status === 'failed') return { title, verdict: 'still fails', problem };
      // Its row says how far it has come.
      if (status === 'warning') return undefined;
      return { title, verdict: status === 'passed' ? 'fixed' : 'unknown' };
    },
  };
}
