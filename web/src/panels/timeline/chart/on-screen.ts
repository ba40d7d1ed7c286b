/** Whether the chart is on screen. It loads on demand, so that is later than when it is unfolded. */
import { signal, type ReadonlySignal } from '@preact/signals';

const isShown = signal(false);

export const showsChart: ReadonlySignal<boolean> = isShown;

/** Returns the function to call when the chart is gone. */
export function noteChartOnScreen(): () => void {
  isShown.value = true;
  return () => void (isShown.value = false);
}
