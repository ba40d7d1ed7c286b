/** Presenter mode, which shows the stage large and with few controls. */
import { signal, type ReadonlySignal } from '@preact/signals';

const isOn = signal(false);

export const presenting: ReadonlySignal<boolean> = isOn;

export function startPresenting(): void {
  isOn.value = true;
}

export function stopPresenting(): void {
  isOn.value = false;
}
