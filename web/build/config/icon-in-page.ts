import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/**
 * Inlines the favicon in the built page. Chromium refetches an icon file whenever the URL changes, and the URL
 * holds the run's current time: that would be a request every two seconds.
 */
export function iconInPage(): Plugin {
  const icon = readFileSync(new URL('../../public/favicon.svg', import.meta.url), 'utf8');
  const inAttribute = icon
    .replace(/\s*\n\s*/g, '')
    .replaceAll('"', "'")
    .replaceAll('#', '%23');
  return {
    name: 'icon-in-page',
    apply: 'build',
    transformIndexHtml: (html) => html.replace('./favicon.svg', `data:image/svg+xml,${inAttribute}`),
  };
}
