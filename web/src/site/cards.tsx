/** What Learn, Challenges and Debug are made of: an introduction, and cards that link somewhere. */
import type { ComponentChildren } from 'preact';
import { adopt } from '../adopt';
import css from './cards.css?inline';
import type { Destination } from './destinations';

adopt(css);

export function Intro({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <div class="site-intro">
      <h2>{title}</h2>
      <p>{children}</p>
    </div>
  );
}

interface CardProps {
  to: Omit<Destination, 'keywords'>;
  isCurrent?: boolean;
  /** The card's last line. */
  children?: ComponentChildren;
}

export function Card({ to, isCurrent, children }: CardProps) {
  return (
    <a class="site-card" href={to.address} aria-current={isCurrent ? 'step' : undefined}>
      <strong>{to.title}</strong>
      <span class="site-card-summary">{to.summary}</span>
      {children && <span class="site-card-end">{children}</span>}
    </a>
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
