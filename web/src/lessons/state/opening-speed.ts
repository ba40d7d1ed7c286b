/** Decides how long a run keeps its opening speed in lessons and exercises. */
import { effect } from '@preact/signals';
import { ROLE } from '../../engine/protocol/protocol';
import { runsSeen, playControls } from '../../state/run/run';
import { lesson } from './current';
import { isOnStage } from '../exercise/stage';

let run = runsSeen.peek();

/**
 * Between the steps of guided pace, an exercise's run keeps the opening speed, because the first election takes
 * seconds of virtual time, which is half a minute at the usual speed.
 *
 * Closing a lesson or exercise does not slow the run down either. The usual rule applies from the next run.
 */
effect(() => {
  const isNew = run !== runsSeen.value;
  run = runsSeen.value;
  if (isOnStage.value) playControls.keepOpeningUntil(Infinity);
  else if (lesson.value) playControls.keepOpeningUntil(ROLE.CANDIDATE);
  else if (isNew) playControls.keepOpeningUntil(ROLE.LEADER);
});
