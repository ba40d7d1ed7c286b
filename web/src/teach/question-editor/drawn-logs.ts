/** A task that shows a drawing's logs, or has them as its goal. The solver's run leads to them. */
import type { TimedAction } from '../../engine/protocol/exercise-protocol';
import { replicaName } from '../../engine/protocol/packed';
import { logsBlock } from '../../share/text-blocks';
import { stamped } from '../../lessons/exercise/watch-progress';
import { openText } from '../../state/run/open-text';
import { writeLogs } from '../../puzzles/logs/solver';
import type { Puzzle, PuzzleRun } from '../../puzzles/logs/types';
import { notifyError } from '../../state/browser/notices';
import { chooseView } from '../../state/controls/view-choice';
import type { DrawnLogs } from '../../state/places/puzzles';
import type { JsonObject } from '../own-task/json';
import { logSentence } from './sentences';
import { captureStart, microseconds, momentOf, settle } from '../own-task/stage';
import { lineOf, newTask, type Goal, type Start, type Task } from '../own-task/task';

/** With these, the solver restores the usual network and timers once it has reached the logs. */
const CLOSING_ACTIONS = ['heal', 'tune', 'spread_timers'];

/** People take longer than the solver, and other routes. The run's first timer expires after 60 s. */
const LIMITS: Goal['limits'] = {
  allowed: ['crash', 'restart', 'time_out', 'isolate', 'partition', 'cut', 'heal', 'request', 'drop'],
  seconds: 50,
};

const TEXT =
  'Act on the cluster until it has these logs. An election starts only when you time out a replica. Each put adds one entry, and new leaders add none.';

export async function taskFromLogs({ puzzle, run, isGoal }: DrawnLogs): Promise<Task | null> {
  if (isGoal && run) return taskToReach(puzzle, run);

  const figure = await figureOf(puzzle);
  if (figure === null) return null;

  const text = `These are the logs, with each entry’s term.\n${figure}`;

  // A run has commit indexes, stores and timers that the teacher did not draw. She gets it by unticking "No run".
  return { ...newTask(), text, noRun: true, start: run && (await startAtLogs(run)) };
}

async function figureOf(puzzle: Puzzle): Promise<string | null> {
  const written = await writeLogs(puzzle);
  if ('answer' in written) return logsBlock(written.answer);

  notifyError(written.refused);
  return null;
}

async function startAtLogs(run: PuzzleRun): Promise<Start | null> {
  if (await openText(run.scenario, null, { to: microseconds(run.drawn_at_ms) })) return null;

  chooseView('table');
  return captureStart();
}

async function taskToReach(puzzle: Puzzle, run: PuzzleRun): Promise<Task | null> {
  // The goal is only about the logs, and the stage has its own names for the replicas.
  const replicas = puzzle.replicas.map(({ log }, row) => ({ name: replicaName(row), log, down: false }));
  const figure = await figureOf({ replicas, leader: null });
  if (figure === null) return null;

  const scenario = JSON.parse(run.scenario) as JsonObject;
  const empty = JSON.stringify({ ...scenario, actions: [], captions: [] });
  if (await openText(empty, null, { to: 0 })) return null;
  chooseView('table');

  const start = await captureStart();
  if (start === null) return null;

  const script = scenario['actions'] as unknown as TimedAction[];
  const solution = script.filter(
    (action) => action.at_ms < run.drawn_at_ms || !CLOSING_ACTIONS.includes(action.do),
  );

  // Sentences that the teacher ticks at the solution's end then join the logs' step.
  await openText(empty, null, { actions: stamped(solution), to: microseconds(run.drawn_at_ms) });
  const end = momentOf(await settle());
  const lines = puzzle.replicas.flatMap(({ log }, row) =>
    log ? lineOf(logSentence(log, replicaName(row)), end) : [],
  );

  const goal: Goal = { kind: 'goal', id: 'goal', points: 1, lines, solution, limits: LIMITS };
  return { ...newTask(), title: 'Reach these logs', text: `${TEXT}\n\n${figure}`, start, items: [goal] };
}
