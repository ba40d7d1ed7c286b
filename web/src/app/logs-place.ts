/** Whether the logs are beside the ring or below the stage. */
import { computed, signal } from '@preact/signals';

/** Whether the logs are the only panel at the stage. The panels load later, and then keep this up to date. */
export const hasOnlyLogs = signal(innerHeight >= 480);

export const stageWidth = signal(innerWidth);

/** Beside a task's card, logs below the stage would leave the ring too little height. */
export const isBesideTask = signal(false);

export const areLogsBeside = computed(
  () => hasOnlyLogs.value && stageWidth.value >= (isBesideTask.value ? 780 : 860),
);
