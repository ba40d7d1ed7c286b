/** The frames at which tours, lessons and predictions stop, and the whole picture that the stage draws of one. */
import { readdirSync, readFileSync } from 'node:fs';
import type { Core, Instance } from '../../src/engine/core/core';
import type { CaptionMoment } from '../../src/engine/protocol/find-protocol';
import { replicaName } from '../../src/engine/protocol/packed';
import type { Action, Frame } from '../../src/engine/protocol/protocol';
import { Simulator } from '../../src/engine/simulator';
import type { Lesson } from '../../src/lessons/lesson/lesson';
import { comparisonOf } from '../../src/stage/labels/tray-labels';
import { layOutFrame } from '../../src/stage/layout/frame-layout';
import { sceneOf } from '../../src/stage/replicas/frame-scene';
import type { StageSize } from '../../src/stage/layout/geometry';
import type { StageChoice } from '../../src/stage/labels/layers';
import { exportedMoment, movingShapes } from '../../src/stage/export/moving-shapes';
import { markScene } from '../../src/stage/labels/scene-marks';
import type { LayoutOptions } from '../../src/stage/layout/stage-layout';
import { labelsOf } from './labeled-stage';
import { frameOf } from './replies';

export class PausedRun {
  readonly simulator: Simulator;
  readonly #text: string;
  readonly core: Core;
  frame: Frame;

  constructor(instance: Instance, text: string) {
    // A tour opens a second core, to run ahead.
    const cores: Core[] = [];
    const open: Instance['open'] = (scenario, seed) => {
      cores.push(instance.open(scenario, seed));
      return cores.at(-1)!;
    };
    this.#text = text;
    this.simulator = new Simulator(
      () => ({ ...instance, open }),
      () => 0,
    );
    this.frame = frameOf(this.simulator.answer({ type: 'open', text }));
    this.core = cores[0]!;
  }

  advance(to: number): void {
    this.frame = frameOf(this.simulator.answer({ type: 'advance', to }));
  }

  step(): void {
    this.frame = frameOf(this.simulator.answer({ type: 'step' }));
  }

  /** The session loads the code that finds a tour's moments only when it is first asked. */
  async tour(): Promise<CaptionMoment[]> {
    for (;;) {
      const reply = this.simulator.answer({ type: 'ask', inquiry: { ask: 'tour' } });
      if (reply.type === 'ask' && reply.answer.ask === 'tour') return reply.answer.captions;
      await import('../../src/engine/inquiries/inquiries');
      await new Promise(setImmediate);
    }
  }

  /** Stops at each caption, and yields its text. */
  *stopsAt(captions: CaptionMoment[]): Generator<string> {
    for (const { text, at, processed } of captions) {
      if (at === null) throw new Error(`never comes: ${text}`);

      if (processed === undefined) this.advance(at);
      while (this.frame.counters.processed < (processed ?? 0)) this.step();
      yield text;
    }
  }

  /** Stops at a lesson's start, after each action, at the next events, and where each step ends. */
  *stepsOf({ start, steps }: Lesson): Generator<string> {
    this.advance(start);
    for (const { title, task } of steps) {
      yield title;
      for (const { after_ms = 0, ...action } of task.by ?? []) {
        this.advance(this.frame.now + 1000 * after_ms);
        this.simulator.answer({ type: 'act', action: action as Action });
        this.advance(this.frame.now);
        yield title;
      }

      if (!task.by) continue;

      const end = this.frame.now + 1000 * ((task.watch_ms ?? 0) + LESSON_WAIT_MS);
      for (let stop = 0; stop < STOPS_PER_STEP && this.frame.next <= end; stop++) {
        this.advance(this.frame.next);
        yield title;
      }
      this.advance(end);
    }
    yield 'the end';
  }

  pictureOn(size: StageSize, choice: StageChoice = {}, wantedView?: LayoutOptions['view']) {
    const options: LayoutOptions = {
      view: wantedView ?? (/"view":\s*"table"/.test(this.#text) ? 'table' : null),
      hidesLogs: choice.logs === false,
      needsLogs: true,
      hasLetters: choice.letters !== undefined,
      hasLongCommands: /"do":\s*"(add|remove|configure)"/.test(this.#text),
    };
    const count = layOutFrame(size, this.frame, options).trays?.columns ?? 1;
    const frame = frameOf(this.simulator.answer({ type: 'watch', watch: { trays: { count } } }));

    const labels = labelsOf(frame, size, options, comparisonOf(frame, { choice }), { choice });
    const scene = sceneOf(frame, replicaName);
    markScene(scene, frame, { choice });
    return {
      frame,
      scene,
      labels,
      moving: movingShapes(exportedMoment(frame, scene, labels.layout, labels.taken)),
    };
  }
}

/** Long enough for a put or an election that a step's last action starts. */
const LESSON_WAIT_MS = 100;

const STOPS_PER_STEP = 4;

const EXERCISES = new URL('../../../crate/exercises/', import.meta.url);

export function predictions(): { id: string; scenario: object; shown_until_ms: number }[] {
  const folders = readdirSync(EXERCISES, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const texts = folders.map(({ name }) => readFileSync(new URL(`${name}/exercise.json`, EXERCISES), 'utf8'));
  return texts
    .map((text) => JSON.parse(text) as ReturnType<typeof predictions>[number])
    .filter((exercise) => 'shown_until_ms' in exercise);
}
