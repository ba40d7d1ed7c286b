import { useSignal, useSignalEffect } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type MessageView } from '../../engine/protocol/protocol';
import { frame } from '../../state/run/run';
import { AskWhy } from '../why/ask-why';
import { Facts, Named, Offers, CardHead } from './parts';
import { exactMs } from '../../ui/format';
import { DROPPED_FLIGHT, OUTCOME } from '../../engine/protocol/outcomes';
import { messageOffers } from '../../state/controls/offers';

const ENDED: Record<number, string> = {
  [OUTCOME.DELIVERED]: 'Delivered',
  [OUTCOME.LOST]: 'Lost by the network',
  [OUTCOME.CUT]: 'Dropped at a cut link',
  [OUTCOME.DOWN]: 'Arrived at a crashed replica',
  [OUTCOME.DROPPED]: 'Dropped manually',
};

const NOT_SENT = 'This message has not been sent yet.';

/** A message lasts only a few frames, so its card keeps the last known state and says how it ended. */
export function MessageCard({ id, origins }: { id: number; origins: ComponentChildren }) {
  const known = useSignal<MessageView | null>(null);
  const ended = useSignal<string | null>(null);
  const due = useSignal(0);

  useSignalEffect(() => {
    const now = frame.value;
    if (!now) return;
    const { message, dropped } = now;
    if (message?.id === id) {
      // A message's content never changes, only its delivery time.
      if (!known.peek()) known.value = message;
      due.value = message.due;
      ended.value = null;
      return;
    }
    if (now.now < (known.peek()?.sent ?? 0)) {
      ended.value = NOT_SENT;
      return;
    }
    for (let at = 0; at < dropped.length; at += DROPPED_FLIGHT.STRIDE) {
      if (dropped[at] !== id) continue;
      const how = ENDED[dropped[at + DROPPED_FLIGHT.OUTCOME] ?? 0] ?? 'Ended';
      ended.value = `${how} at ${exactMs(dropped[at + DROPPED_FLIGHT.AT] ?? 0)} ms.`;
      return;
    }
    const isOpen = ended.peek() === null || ended.peek() === NOT_SENT;
    if (message === null && isOpen) ended.value = 'This message is no longer in flight.';
  });

  const view = known.value;
  return (
    <>
      <CardHead what="Message">{view?.name ?? `Message ${id}`}</CardHead>
      {ended.value === null ? (
        <Actions id={id} />
      ) : (
        <p class="note ended">
          {ended} <AskWhy about={{ about: 'message', message: id }} />
        </p>
      )}
      {view ? (
        <>
          <Facts
            rows={[
              [
                'from → to',
                <>
                  <Named name={view.from} /> → <Named name={view.to} />
                </>,
              ],
              ['sent', `${exactMs(view.sent)} ms`],
              ['due', `${exactMs(due.value)} ms`],
            ]}
          />
          {origins}
          {view.fields.length > 0 ? (
            <>
              <h3>Fields</h3>
              <Facts rows={view.fields} />
            </>
          ) : null}
        </>
      ) : null}
    </>
  );
}

function Actions({ id }: { id: number }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const buttons = box.current!;
    return () => {
      // The buttons disappear with the message, so keep the keyboard focus in the inspector.
      if (buttons.contains(document.activeElement))
        buttons.closest<HTMLElement>('[data-region]')?.focus({ preventScroll: true });
    };
  }, []);
  return (
    <div class="actions" ref={box}>
      <Offers of={messageOffers(id)} />
    </div>
  );
}
