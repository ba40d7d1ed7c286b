/** Parts that the cards share. Unlike `parts.tsx`, they are not in the first load. */
import type { ComponentChildren } from 'preact';
import { selected } from '../../state/selection';
import { colours } from '../term-colours';

/** The head of every card: what was chosen, and how to choose nothing. */
export function CardHead({ what, children }: { what: string; children: ComponentChildren }) {
  return (
    <header class="card-head">
      <div>
        <p class="eyebrow">{what}</p>
        <button class="go" title="Show the whole cluster (Esc)" onClick={() => (selected.value = null)}>
          Deselect
        </button>
      </div>
      <h2>{children}</h2>
    </header>
  );
}

export function TermBadge({ term }: { term: number }) {
  return (
    <span class="badge term" style={term > 0 ? colours(term) : undefined}>
      term {term}
    </span>
  );
}
