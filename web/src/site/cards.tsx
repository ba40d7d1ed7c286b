/** What every place is made of: an introduction, filters, and cards that link somewhere. */
import type { ComponentChildren } from 'preact';
import { addStyles } from '../add-styles';
import { kindNameOf, verbOf, type Activity, type ActivityKind } from './activity';
import css from './cards.css?inline';
import type { Destination } from './destinations';

addStyles(css);

interface IntroProps {
  title: string;
  /** Buttons below the text. */
  actions?: ComponentChildren;
  children: ComponentChildren;
}

export function Intro({ title, actions, children }: IntroProps) {
  return (
    <div class="site-intro">
      <h2>{title}</h2>
      <p>{children}</p>
      {actions && <div class="site-intro-actions">{actions}</div>}
    </div>
  );
}

const FILTER_NAMES: Record<ActivityKind, string> = {
  read: 'Readings',
  lesson: 'Lessons',
  replica: 'You are the replica',
  repair: 'Repair games',
  exercise: 'Exercises',
  puzzle: 'Log puzzles',
  'what-if': 'What if?',
  code: 'Coding steps',
  scenario: 'Tours',
};

interface KindFilterProps {
  label: string;
  kinds: ActivityKind[];
  /** Null stands for all kinds. */
  chosen: ActivityKind | null;
  choose(kind: ActivityKind | null): void;
  /** Further buttons. */
  children?: ComponentChildren;
}

export function KindFilter({ label, kinds, chosen, choose, children }: KindFilterProps) {
  return (
    <div class="site-filters" role="group" aria-label={label}>
      {[null, ...kinds].map((kind) => (
        <button key={kind} aria-pressed={kind === chosen} onClick={() => choose(kind)}>
          {kind ? FILTER_NAMES[kind] : 'All'}
        </button>
      ))}
      {children}
    </div>
  );
}

interface CardProps {
  to: Omit<Destination, 'keywords'>;
  picture?: ComponentChildren;
  /** Replaces following the link in this tab. */
  open?: () => void;
  /** The card's last line. */
  children?: ComponentChildren;
}

export function Card({ to, picture, open, children }: CardProps) {
  function onClick(event: MouseEvent): void {
    if (!open || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    open();
  }

  return (
    <a class="site-card" href={to.address} onClick={onClick}>
      {picture && (
        <span class="site-card-picture" aria-hidden="true">
          {picture}
        </span>
      )}
      <strong>{to.title}</strong>
      {to.summary && <span class="site-card-summary">{to.summary}</span>}
      {children && <span class="site-card-end">{children}</span>}
    </a>
  );
}

/** The last line of an activity's card. */
export function ActivityFacts({ activity }: { activity: Activity }) {
  return (
    <>
      <b>{verbOf(activity)}</b> {`${kindNameOf(activity)} · ${activity.minutes} min`}
    </>
  );
}

export function CardGroup({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section class="site-group" aria-label={title}>
      <h3>{title}</h3>
      <div class="site-cards">{children}</div>
    </section>
  );
}
