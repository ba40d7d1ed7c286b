/** Reads a task's start and solution from the stage, and puts its run back there. */
import { computed } from '@preact/signals';
import type { TimedAction } from '../../engine/protocol/exercise-protocol';
import { isUp, replicaCount, replicaNames } from '../../engine/protocol/packed';
import type { Action, Frame, Glance } from '../../engine/protocol/protocol';
import { isRunOf, stamped, timed } from '../../lessons/exercise/watch-progress';
import { openText } from '../../state/run/open-text';
import { exportRun, isSecret, SECRET_RUN_ERROR } from '../../state/run/export-run';
import { goTo } from '../../state/run/moment';
import { notify } from '../../state/browser/notices';
import { actions, ask, frame, pause, playback } from '../../state/run/run';
import { FREE_PLAY } from '../../state/run/scenarios';
import { chooseView, wantedView } from '../../state/controls/view-choice';
import { objectIn, type JsonObject } from './json';
import { task } from './drafts';
import { endOf, goalOf, startOf, type TaskMoment, type Start } from './task';

/** The exercise has its own texts, and its limits set the end. */
const DROPPED_FIELDS = ['$schema', 'title', 'about', 'section', 'shows', 'captions', 'end_ms'];

export const microseconds = (ms: number): number => Math.round(ms * 1000);

export const momentOf = ({ now, counters }: Frame): TaskMoment => ({
  ms: now / 1000,
  events: counters.processed,
});

/** Pauses, and runs the events that share this microsecond: a file can name a time, but no event within it. */
export async function settle(): Promise<Frame> {
  pause();
  // A frame may still be on its way.
  await ask({ type: 'advance', to: 0 });
  await goTo(frame.peek()!.now);
  return frame.peek()!;
}

function bareScenario(scenario: JsonObject, untilMs: number): JsonObject {
  const fields = Object.entries(scenario).filter(([name]) => !DROPPED_FIELDS.includes(name));
  const script = (scenario['actions'] ?? []) as { at_ms: number }[];

  return { ...Object.fromEntries(fields), actions: script.filter(({ at_ms }) => at_ms <= untilMs) };
}

/** The run on the stage up to this moment, or with its whole script. Null, with a notice, if it cannot be used. */
export async function captureStart({ keepsScript = false } = {}): Promise<Start | null> {
  if (playback.peek() || isSecret.peek()) {
    notify(
      playback.peek() ? 'A task needs a run of the built-in Raft. Open a scenario first.' : SECRET_RUN_ERROR,
      'bad',
    );
    return null;
  }

  const shown = await settle();
  const exported = objectIn(await exportRun());
  if (exported === null) return null;

  const atMs = shown.now / 1000;
  const scenario = bareScenario(exported, keepsScript ? Infinity : atMs);
  if (wantedView.peek() === 'table') scenario['view'] = 'table';

  return { scenario, atMs, hash: shown.hash, replicas: replicaCount(shown) };
}

/** Opens Play's own cluster, without its scripted requests. */
export async function openOrdinaryCluster(): Promise<void> {
  chooseView(null);
  await openText(JSON.stringify({ ...objectIn(FREE_PLAY), about: undefined, actions: [] }), null, { to: 0 });
}

const stageText = computed(() => JSON.stringify({ ...task.value.start?.scenario, title: 'Your task' }));

/** An action before the start makes it another run. */
export const isOnStage = computed(() => {
  const start = startOf(task.value);
  if (start === null || !isRunOf(stageText.value)) return false;

  return actions.value.every(({ at }) => at >= microseconds(start.atMs));
});

/** Opens the task's run at the end of the solution, where further ticks join the last step, or else at the start. */
export async function showRun(): Promise<void> {
  const start = startOf(task.peek());
  if (start === null) return;

  const goal = goalOf(task.peek());
  const toMs = Math.max(start.atMs, goal ? endOf(goal) : 0);
  await openText(stageText.peek(), null, { actions: stamped(goal?.solution ?? []), to: microseconds(toMs) });
}

/** What the teacher has done since the start, as a student would do it. */
export async function movesOnStage(): Promise<TimedAction[]> {
  const moves = [];
  for (const { at, action } of actions.peek())
    moves.push({ at, action: (await plainAction(action, at)) ?? action });

  return timed(moves, Infinity);
}

/** Students have no Faults menu, so its "Crash the leader" becomes a crash of the replica that it hit. */
async function plainAction(action: Action, at: number): Promise<Action | undefined> {
  if (action.do !== 'fault' || action.for_ms !== undefined) return undefined;

  const before = await glanceAt(Math.max(at - 1, 0));
  const after = await glanceAt(at);
  if (!before || !after) return undefined;

  const names = replicaNames(replicaCount(frame.peek()));
  const isCut = ({ cuts }: Glance, from: number, to: number) => (cuts[from]! & (1 << to)) !== 0;
  const isAlone = (glance: Glance, row: number) =>
    names.every((_, to) => to === row || isCut(glance, row, to));

  if (action.kind === 'cut') {
    const links = names.flatMap((name, from) => {
      const peers = names.filter((_, to) => isCut(after, from, to) && !isCut(before, from, to));
      return peers.map((peer): [string, string] => [name, peer]);
    });
    return { do: 'cut', links };
  }

  const crashed = names.find((_, row) => isUp(before, row) && !isUp(after, row));
  if (action.kind === 'crash' && crashed) return { do: 'crash', replica: crashed };

  const isolated = names.find((_, row) => isAlone(after, row) && !isAlone(before, row));
  if (action.kind === 'isolate' && isolated) return { do: 'isolate', replica: isolated };

  return undefined;
}

async function glanceAt(to: number): Promise<Glance | null> {
  const reply = await ask({ type: 'peek', to });
  return reply?.type === 'glance' ? reply.glance : null;
}
