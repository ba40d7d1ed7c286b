/** The election timer of each replica: an arc around its circle that shrinks until the timer fires. */

import { fieldOf } from '../../engine/protocol/packed';
import { REPLICA, type Frame } from '../../engine/protocol/protocol';
import type { Shape } from '../draw/shapes';
import { clamp, type Layout } from '../layout/geometry';
import { timerShapes } from '../scene/replica';
import type { Scene } from '../scene/scene';
import { sizesOf } from '../layout/trays';

/** The fraction of a timer that is left, from 1 to 0; 0 if none is running. */
export function timerLeft(set: number, due: number, now: number): number {
  return due > set && Number.isFinite(due) ? clamp((due - now) / (due - set), 0, 1) : 0;
}

export function timersOf(frame: Pick<Frame, 'now' | 'replicas'>, scene: Scene, layout: Layout): Shape[] {
  return scene.replicas.flatMap(({ role }, row) => {
    const set = fieldOf(frame, row, REPLICA.TIMER_SET);
    const due = fieldOf(frame, row, REPLICA.TIMER_DUE);
    const timer = timerLeft(set, due, frame.now);
    return timerShapes({ role, timer }, layout.replicas[row]!, sizesOf(layout));
  });
}
