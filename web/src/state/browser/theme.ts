import { signal, type ReadonlySignal } from '@preact/signals';
import { embedded, writeStorage, readStorage, THEME_KEY } from './storage';

export type Theme = 'light' | 'dark' | 'system';

const chosen = signal<Theme>(remembered());

export const theme: ReadonlySignal<Theme> = chosen;

export function chooseTheme(choice: Theme): void {
  chosen.value = choice;
  writeStorage(THEME_KEY, choice === 'system' ? null : choice);
}

export function applyTheme(): void {
  const { dataset } = document.documentElement;
  if (theme.value === 'system') delete dataset.theme;
  else dataset.theme = theme.value;
}

function remembered(): Theme {
  const value = embedded ? null : readStorage(THEME_KEY);
  return value === 'light' || value === 'dark' ? value : 'system';
}
