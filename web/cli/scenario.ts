import type { Core, Instance } from '../src/engine/core/core';
import type { Stamped } from '../src/engine/protocol/protocol';
import { endOfRun, notesOnLateActions } from '../src/engine/run/end';
import { Queue } from '../src/engine/run/queue';
import { revisionNote, withStoredRevision } from '../src/engine/run/revision';
import { earlierTexts } from '../src/share/earlier';
import { kindOf } from '../src/share/format';
import {
  readRunFile,
  RUN_FILE,
  textToReplay,
  type SharedMoment,
  type SharedRun,
} from '../src/share/shared-run';
import { reading } from './arguments';
import { readText } from './files';
import { plain, warn } from './output';
import { Failure } from './status';
import index from '../../crate/scenarios/index.json';

/** A scenario given on the command line. */
export interface Scenario {
  /** The path, as the user typed it. */
  file: string;
  text: string;
  /** For a run saved by the page: its seed, its actions, and where it stopped. */
  saved?: { seed: number; actions: readonly Stamped[]; moment: SharedMoment };
}

/** A scenario file, or a run that the page saved. */
export async function readScenario(instance: Instance, file: string): Promise<Scenario> {
  const text = await readText(file, RUN_FILE.largest);
  const kind = kindOf(text);
  if (kind === 'run') return sameRun(instance, file, runIn(file, text));
  if (kind === 'other') {
    reading(file, () => instance.checkNewValues(text, 'scenario'));
    return { file, text };
  }
  if (kind === 'marks' || kind === 'progress')
    throw new Failure(`${file}: this is a file of ${kind}, not a scenario`);
  throw new Failure(`${file}: this is ${kind === 'exercise' ? 'an' : 'a'} ${kind}, not a scenario`);
}

/** The text of a scenario or CS 3700 test, from its own file or from a saved run. */
export async function textOfScenario(file: string): Promise<string> {
  const text = await readText(file, RUN_FILE.largest);
  if (kindOf(text) !== 'run') return text;

  const run = runIn(file, text);
  return withStoredRevision(textsOf(file, run)[0]!, run.revision);
}

/** A core at the start of a scenario, with the saved actions scheduled. */
export function opened(instance: Instance, { file, text, saved }: Scenario, seed = saved?.seed): Core {
  const core = reading(file, () => instance.open(text, seed));
  for (const { at, action, endsScript } of saved?.actions ?? []) {
    reading(file, () => core.enqueue(action, at));
    if (endsScript) core.end_script(at);
  }
  return core;
}

/** Says so on standard error if a run lacks corrections. */
export function noteRevision(core: Core): void {
  const note = revisionNote(core.settings().revision);
  if (note !== null) warn(note);
}

/** A moment: its time in µs and, since events may share a time, the number of events up to it. */
export type End = Pick<SharedMoment, 'now' | 'processed'>;

/** Where a run ends: at `--until`, else where it was saved, else as its scenario says. */
export function endOf(core: Core, { saved }: Scenario, ms: number | undefined): End {
  if (ms === undefined && saved !== undefined) return saved.moment;
  return { now: endOfRun(core, ms), processed: Infinity };
}

/** A saved run stops where its author wanted it to, so that needs no note. */
export const notesOnEnd = (core: Core, { saved }: Scenario, end: End): string[] =>
  end === saved?.moment ? [] : notesOnLateActions(core, end.now);

/** Runs at most `max` events, and returns whether the end is reached. A violation only interrupts the run. */
export function runTowards(queue: Queue, { now, processed }: End, max: number): boolean {
  return queue.runUntil(now, Math.min(max, processed - queue.processed)) || queue.processed >= processed;
}

function runIn(file: string, text: string): SharedRun {
  const run = readRunFile(text);
  if ('place' in run) throw new Failure(`${file}: ${run.place}: ${run.message}`);
  return run;
}

/** The scenario texts that a saved run may have used, the likeliest first. */
function textsOf(file: string, { scenario }: SharedRun): string[] {
  if (typeof scenario !== 'string') return [scenario.text];
  const now = bundled.filter(({ id }) => id === scenario).map(({ text }) => text);
  const texts = [...now, ...earlierTexts(scenario)];
  if (texts.length > 0) return texts;
  throw new Failure(`${file}: run.scenario: there is no scenario ${JSON.stringify(scenario)}`);
}

/** Picks the scenario text that reproduces the saved hash. */
function sameRun(instance: Instance, file: string, run: SharedRun): Scenario {
  const [first, ...earlier] = textsOf(file, run).map((text): Scenario => ({
    file,
    text: textToReplay(text, run),
    saved: run,
  }));
  const same = [first!, ...earlier].find((one) => isSame(instance, one, run.moment));
  if (same === undefined) warn(`${plain(file)} replays differently here than where it was saved`);
  return same ?? first!;
}

function isSame(instance: Instance, scenario: Scenario, moment: SharedMoment): boolean {
  const core = opened(instance, scenario);
  const queue = new Queue(core, instance.memory);
  while (!runTowards(queue, moment, Infinity));
  const isIt = core.hash() === moment.hash;
  core.free();
  return isIt;
}

const files = import.meta.glob<string>(
  [
    '../../crate/scenarios/**/*.json',
    '!../../crate/scenarios/index.json',
    '!../../crate/scenarios/gallery/*.json',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** The scenarios and CS 3700 tests that come with the page, in the order of its menu. */
export const bundled = index.map(({ id, title, group, file }) => ({
  id,
  title,
  group,
  text: files[`../../crate/scenarios/${file}`] ?? '',
}));
