/** Components shared by the inspector's overview and cards. */
import type { ComponentChildren } from 'preact';
import { clearSelection, inspect, type Pick } from '../../state/run/selection';
import { isOffered, take, whyNot, type Offer } from '../../state/controls/offers';
import { shownName } from '../../state/run/run';
import { colours } from '../../ui/format';

/** A list of names and values. A missing value shows as "none". */
export function Facts({ rows }: { rows: [string, ComponentChildren][] }) {
  return (
    <dl class="facts">
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {value === null || value === undefined || value === '' ? <span class="none">none</span> : value}
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function Go({ to, children }: { to: NonNullable<Pick>; children: ComponentChildren }) {
  return (
    <button class="go" onClick={() => inspect(to)}>
      {children}
    </button>
  );
}

/** A link to a replica or client: "S1", "C2". */
export function Named({ name }: { name: string }) {
  return (
    <Go to={name.startsWith('C') ? { kind: 'client', name } : { kind: 'replica', name }}>
      {shownName(name)}
    </Go>
  );
}

/** Buttons that keep their place and the focus when their action becomes impossible. */
export function Offers({ of, clicked }: { of: Offer[]; clicked?: () => void }) {
  return (
    <>
      {of.filter(isOffered).map((offer, nth) => (
        <button
          key={nth}
          class={offer.isDangerous ? 'danger' : ''}
          aria-disabled={whyNot(offer) !== undefined}
          title={whyNot(offer)}
          onClick={({ detail }) => {
            take(offer);
            // `detail` is 0 for keyboard presses.
            if (detail > 0 && !whyNot(offer)) clicked?.();
          }}
        >
          {offer.text}
        </button>
      ))}
    </>
  );
}

/** A card's header: the selection, and a button to deselect. */
export function CardHead({ what, children }: { what: string; children: ComponentChildren }) {
  return (
    <header class="card-head">
      <div>
        <p class="eyebrow">{what}</p>
        <button class="go" title="Show the whole cluster (Esc)" onClick={() => clearSelection()}>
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
