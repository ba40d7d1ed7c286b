/** Asks the worker what each action of the run on screen does. */
import type { ActionEffect } from '../../engine/protocol/find-protocol';
import { inquire } from './inquire';
import { changes } from '../run/run';

/** The effects in the scenario `text`. Null if the reader has changed the run meanwhile, or the slices are used up. */
export async function effectsIn(
  text: string,
  recording: number,
  maxSlices = Infinity,
): Promise<ActionEffect[] | null> {
  for (let slice = 0; slice < maxSlices && changes.peek() === recording; slice++) {
    const answer = await inquire({ ask: 'effects', text });
    if (answer?.ask !== 'effects') break;
    if (answer.done && changes.peek() === recording) return answer.effects;
  }
  return null;
}
