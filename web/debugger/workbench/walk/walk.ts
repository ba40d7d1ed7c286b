/** The step that the editor walks through, and the steps in which a line ran. A second sandbox finds both. */
import { batch, computed, signal } from '@preact/signals';
import { rowOf } from '../../../src/engine/protocol/packed';
import type { SourceLocation } from '../../../src/engine/playback/events';
import { timesOfSteps, type Origin } from '../../../src/engine/playback/origins';
import type { ProbedStep, Query } from '../../runtimes/probe';
import { Sandbox } from '../../runtimes/sandbox/sandbox';
import { protocolOf } from '../../protocols/protocols';
import { goTo } from '../../../src/state/run/moment';
import { actions, frame, pause } from '../../../src/state/run/run';
import { selected } from '../../../src/state/run/selection';
import { readOnly } from '../../../src/state/read-only';
import { ms } from '../../../src/ui/format';
import { draft } from '../draft';
import { Replay, type Found } from './replay';
import { onStage, setupOf } from '../running';
import { showLine } from '../panes';
import { holds, positionOf, type Position } from './walk-values';

const state = {
  /** All steps of one process at one time, and the current line. */
  walk: signal<(Position & { steps: ProbedStep[] }) | null>(null),
  /** The steps in which a line ran. `isAll` is false if there were too many to reach the end of the run. */
  hits: signal<(Found & { file: string; line: number; isAll: boolean }) | null>(null),
  /** The share of the replay that is done, while one runs. */
  searching: signal<number | null>(null),
  /** Why the last request shows nothing. */
  remark: signal<string | null>(null),
};

export const { walk, hits, searching, remark } = readOnly(state);

/** Whether a file differs from the one that ran, so that the run's line numbers may not fit it. */
export const isEdited = (file: string): boolean =>
  onStage.value !== null && onStage.value.program.files[file] !== draft.value?.files[file];

let second: { sandbox: Sandbox; replay: Replay } | undefined;
/** Counts requests, so that a new one ends the one before. */
let requests = 0;

export function closeWalk(): void {
  requests += 1;
  batch(() => (state.walk.value = state.searching.value = state.remark.value = null));
}

function closeAll(): void {
  closeWalk();
  state.hits.value = null;
}

onStage.subscribe(() => {
  closeAll();
  second?.sandbox.close();
  second = undefined;
});
computed(() => frame.value?.branch).subscribe(closeAll);

/** Null if it failed, or if another request has come since. */
async function find(query: Query, until: number): Promise<Found | null> {
  const [stage, request] = [onStage.peek(), ++requests];
  if (stage === null) return null;
  pause();
  if (!second?.sandbox.isOpen) {
    const sandbox = new Sandbox();
    second = { sandbox, replay: new Replay(sandbox, setupOf(stage.program)) };
  }
  state.searching.value = 0;
  state.remark.value = null;
  const isCurrent = (): boolean => request === requests;
  try {
    const found = await second.replay.find(query, actions.peek(), until, (now) => {
      if (isCurrent()) state.searching.value = Math.max(0, now / (until + 1));
      return isCurrent();
    });
    return isCurrent() ? found : null;
  } catch (failure) {
    if (isCurrent()) state.remark.value = (failure as Error).message;
    return null;
  } finally {
    if (isCurrent()) state.searching.value = null;
  }
}

/** The steps of a process at one time, if the replay does there what the stage shows. */
async function stepsAt(member: string, at: number): Promise<ProbedStep[] | null> {
  const known = walk.peek()?.steps;
  if (known?.[0]?.member === member && known[0].at === at) {
    requests += 1;
    state.searching.value = state.remark.value = null;
    return known;
  }
  const found = await find({ member, at }, at);
  if (found === null) return null;
  const sent = new Set(found.steps.flatMap(({ sends }) => sends));
  const inPlayback = onStage
    .peek()!
    .player.playbackIndex.messages.filter(({ event }) => event.at === at && event.from === member);
  const steps = found.steps.filter(({ lines }) => lines.length > 0);
  const isSame = inPlayback.every(({ event }) => sent.has(event.body ?? ''));
  if (isSame && steps.length > 0) return steps;
  state.walk.value = null;
  state.remark.value =
    found.steps.length > 0 && !isSame
      ? 'The replay diverged, so its lines are not shown. Iterating over a set of your own objects can cause this, because the order varies.'
      : `${member} ran none of your code at ${ms(at)} ms.`;
  return null;
}

function show(steps: ProbedStep[], position: Position): void {
  state.walk.value = { steps, ...position };
  const { file, line } = steps[position.step]!.lines[position.line]!.place;
  if (!isEdited(file)) showLine({ file, line });
}

/** Walks through the step of an origin, from its line or from one of that line's callers. */
export async function walkFrom(origin: Origin, caller?: SourceLocation): Promise<void> {
  const { member, at } = origin.step;
  state.hits.value = null;
  if (walk.peek()?.steps[0]?.at !== at) state.walk.value = null;
  const steps = await stepsAt(member, at);
  if (steps === null) return;
  const position = positionOf(steps, origin, caller);
  if (position) show(steps, position);
  else {
    state.walk.value = null;
    state.remark.value = `This line ran before ${ms(at)} ms, in an earlier step of ${member}.`;
  }
}

export function moveTo(line: number): void {
  const now = walk.peek();
  if (now?.steps[now.step]!.lines[line]) show(now.steps, { step: now.step, line });
}

export const moveBy = (lines: number): void => moveTo((walk.peek()?.line ?? 0) + lines);

async function walkAt(member: string, at: number, choose: (steps: ProbedStep[]) => Position): Promise<void> {
  const steps = await stepsAt(member, at);
  if (steps === null) return;
  show(steps, choose(steps));
  await goTo(at);
}

const first = (): Position => ({ step: 0, line: 0 });
const last = (steps: ProbedStep[]): Position => ({ step: steps.length - 1, line: 0 });

/** Walks through what a process did at one time, from its first line. */
export function walkStep(member: string, at: number): Promise<void> {
  state.hits.value = null;
  return walkAt(member, at, last);
}

/** The last step up to the moment on the stage: of the selected replica, or else of any. */
export async function walkLastStep(): Promise<void> {
  const [{ playbackIndex, now }, pick] = [onStage.peek()!.player, selected.peek()];
  const { members } = playbackIndex.header;
  const all = members.map((member, row) => ({
    member,
    at: timesOfSteps(playbackIndex, row, now).at(-1) ?? -1,
  }));
  const own = onStage.peek()!.program.amongOurs ? all.slice(0, 1) : all;
  const { member, at } =
    (pick?.kind === 'replica' ? own[rowOf(pick.name)] : undefined) ??
    own.sort((one, other) => other.at - one.at)[0]!;
  state.hits.value = null;
  if (at < 0) state.remark.value = `${member} has not taken a step yet.`;
  else await walkAt(member, at, last);
}

/** The same process's step before or after this one. */
export async function walkOn(direction: -1 | 1): Promise<void> {
  const [{ steps, step }, { playbackIndex }] = [walk.peek()!, onStage.peek()!.player];
  const { member, at } = steps[0]!;
  if (steps[step + direction]) {
    show(steps, { step: step + direction, line: 0 });
    return;
  }
  const times = timesOfSteps(playbackIndex, playbackIndex.addressOf(member), frame.peek()!.end);
  const next = direction > 0 ? times.find((one) => one > at) : times.findLast((one) => one < at);
  if (next !== undefined) await walkAt(member, next, direction > 0 ? first : last);
  else
    state.remark.value =
      direction > 0 ? 'The run has not gone any further yet. Press Play first.' : 'This is its first step.';
}

/** Blank lines, comments, and words that only continue a statement. */
const NO_STATEMENT = /^[\s{}();]*((else|try|finally)[\s:{]*)?((#|\/\/|\/?\*).*)?$/;

export async function findHits(file: string, line: number): Promise<void> {
  const stage = onStage.peek();
  if (stage === null || !protocolOf(stage.program).canWalk) return;
  closeAll();
  if (isEdited(file)) {
    state.remark.value = `You changed ${file} since this run. Press Run first.`;
    return;
  }
  const until = frame.peek()!.end;
  const found = await find({ file, line }, until);
  if (found === null) return;
  const text = stage.program.files[file]?.split(/\r\n?|\n/)[line - 1] ?? '';
  if (found.steps.length > 0) state.hits.value = { ...found, file, line, isAll: found.upTo >= until };
  else if (NO_STATEMENT.test(text)) state.remark.value = `Line ${line} has no statement.`;
  else state.remark.value = `Line ${line} has not run in any replica up to ${ms(until)} ms.`;
}

/** Goes to a step of `hits`, and walks through it from the line. */
export function walkHit({ member, at, nth, lines: [hit] }: ProbedStep): Promise<void> {
  return walkAt(member, at, (steps) => {
    const step = Math.max(
      0,
      steps.findIndex((one) => one.nth === nth),
    );
    return {
      step,
      line: Math.max(
        0,
        steps[step]!.lines.findIndex((line) => holds(line, hit!.place)),
      ),
    };
  });
}

export function closeHits(): void {
  state.hits.value = null;
}

/** For a line that is shown without its steps. It says so if the line may have moved since the run. */
export function closeWalkAt({ file, line }: SourceLocation): void {
  closeWalk();
  closeHits();
  if (isEdited(file))
    state.remark.value = `You changed ${file} since this run, so its line ${line} may have moved. Press Run.`;
}
