import { signal } from '@preact/signals';
import { embedded, writeStorage, readStorage, THEME_KEY } from './storage';

export type Theme = 'light' | 'dark' | 'system';

export const theme = signal<Theme>(remembered());

theme.subscribe((value) => {
  writeStorage(THEME_KEY, value === 'system' ? null : value);
});

export function applyTheme(): void {
  const { dataset } = document.documentElement;
  if (theme.value === 'system') delete dataset.theme;
  else dataset.theme = theme.value;
}

function remembered(): Theme {
  const value = embedded ? null : readStorage(THEME_KEY);
  return value === 'light' || value === 'dark' ? value : 'system';
}
