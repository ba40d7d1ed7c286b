/** The title of the run, for the audience. */
import type { ComponentChildren } from 'preact';
import { title } from '../../state/run/open-text';

export function PresenterHead({ children }: { children: ComponentChildren }) {
  return (
    <header class="presenter-head">
      <h1>{title}</h1>
      {children}
    </header>
  );
}
