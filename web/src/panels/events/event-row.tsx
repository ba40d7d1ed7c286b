import { Component } from 'preact';
import type { EventKind } from '../../engine/protocol/protocol';
import { eventText, ms } from '../../ui/format';
import { ruleSentence } from '../../engine/words/rule-sentences';
import { wallClock } from '../../state/run/run';
import type { JoinedEvent } from './event-window';

export const KIND_NAMES: Record<EventKind, string> = {
  election: 'Elections',
  vote: 'Votes',
  replication: 'Replication',
  commit: 'Commits',
  client: 'Clients',
  network: 'Network',
  fault: 'Faults',
  setting: 'Settings',
  disk: 'Disk',
  violation: 'Violations',
  output: 'Printed lines',
};

/** An icon per kind of event. Where the stage has one, it is the same. */
const SHAPES: Record<EventKind, string> = {
  election: 'M1 10 .6 3.4l3 2.3L6 2l2.4 3.7 3-2.3L11 10z',
  vote: 'M6 1l5 5-5 5-5-5z',
  replication: 'M2 2h8v8H2z',
  commit: 'M.8 6.4 2.4 4.8l2.4 2.4 4.2-5.2 1.6 1.3-5.6 7z',
  client: 'M1.5 1.5 11 6l-9.5 4.5z',
  network: 'M1 5h3v2H1zM8 5h3v2H8zM5 1h2v10H5z',
  fault: 'M2.6 1 6 4.4 9.4 1 11 2.6 7.6 6 11 9.4 9.4 11 6 7.6 2.6 11 1 9.4 4.4 6 1 2.6z',
  setting: 'M1 2.5h5v2H1zM8 1.5h3v4H8zM6 7.5h5v2H6zM1 6.5h3v4H1z',
  disk: 'M1 3.2C1 2 3.2 1 6 1s5 1 5 2.2v5.6C11 10 8.8 11 6 11S1 10 1 8.8z',
  output: 'M1 2h10v2H1zM1 5h10v2H1zM1 8h6v2H1z',
  violation: 'M6 .6 11.8 11H.2zM5.3 4.4v3h1.4v-3zm0 4v1.3h1.4V8.4z',
};

interface EventRowProps {
  event: JoinedEvent;
  active: boolean;
  point(): void;
  choose(): void;
}

/** Events are immutable, so a row changes only on hover, with a repeat, or when another run reuses its number. */
export class EventRow extends Component<EventRowProps> {
  override shouldComponentUpdate({ event, active }: EventRowProps): boolean {
    const { event: now, active: was } = this.props;
    return active !== was || event.at !== now.at || event.text !== now.text || event.times !== now.times;
  }

  override render({ event, active }: EventRowProps) {
    const { number, at, kind, rule, reason, subject, message } = event;
    return (
      <li
        id={`event-${number}`}
        class={`event kind-${kind}`}
        role="option"
        aria-selected={active}
        data-who={subject}
        data-at={at}
        data-message={message}
        // Through `this.props`: callbacks from the first render would keep that render's whole list alive.
        onPointerEnter={() => this.props.point()}
        onClick={() => this.props.choose()}
      >
        <svg width="10" height="10" viewBox="0 0 12 12" aria-hidden="true">
          <path d={SHAPES[kind]} fill="currentColor" fill-rule="evenodd" />
        </svg>
        <time>{wallClock(at) ?? ms(at)}</time>
        <span class="text">
          {eventText(event)}
          {event.times > 1 && ` (${event.times} times)`}{' '}
          {rule ? (
            <span class="rule" title={reason}>
              {ruleSentence(event)}
            </span>
          ) : null}
        </span>
      </li>
    );
  }
}
