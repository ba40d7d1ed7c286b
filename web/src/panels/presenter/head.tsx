/** The title of the run and a legend, for the audience. */
import type { ComponentChildren } from 'preact';
import { title } from '../open-text';

/** `children` are the legend of messages. */
export function PresenterHead({ children }: { children: ComponentChildren }) {
  return (
    <header class="presenter-head">
      <h1>{title}</h1>
      <div class="presenter-legend" role="group" aria-label="Legend">
        {children}
        <ul aria-label="Log entries">
          <li>
            <span class="presenter-entry committed" />
            committed
          </li>
          <li>
            <span class="presenter-entry" />
            not committed
          </li>
          <li>each term has a color</li>
        </ul>
      </div>
    </header>
  );
}
