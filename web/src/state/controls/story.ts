/**
 * A story is a scenario with captions. They describe one run, so they stop once the reader acts,
 * picks another seed, or changes the cluster or its rules.
 */
import { computed } from '@preact/signals';
import { guard } from '../run/limits';
import { goTo } from '../run/moment';
import { actions, narration, open, restart, scenarioText, settings } from '../run/run';
import { storeVariation, storyOf } from '../run/variations';

/** Call this when `text` is about to replace the scenario on screen as a variation of it. */
export function noteVariation(text: string): void {
  const shown = scenarioText.peek();
  const original = narration.peek() ? shown : storyOf(shown);
  if (original) storeVariation(text, original);
}

const hasOtherSeed = (): boolean => narration.value?.seed !== settings.value?.seed;

/** Whether the run on screen began as a story. An exercise's captions expect the student's actions. */
export const hasLeftStory = computed(() => {
  if (guard.value !== null) return false;
  if (narration.value === null) return storyOf(scenarioText.value) !== null;
  return actions.value.length > 0 || hasOtherSeed();
});

/** Returns to where the reader left the story. The reader's actions stay on their own branch. */
export async function backToStory(): Promise<void> {
  const text = scenarioText.peek()!;
  if (storyOf(text) || hasOtherSeed()) {
    await open(storyOf(text) ?? text, { to: 0 });
    return;
  }
  const leftAt = actions.peek()[0]?.at ?? 0;
  await restart();
  await goTo(leftAt);
}
