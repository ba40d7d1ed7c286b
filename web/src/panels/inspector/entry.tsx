import { useComputed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { commitIndexOf, durableIndexOf, lastAppliedOf, replicaCount } from '../../engine/protocol/packed';
import { entryText, type EntryView } from '../../engine/protocol/protocol';
import { entry } from '../../state/run/moment';
import { AskWhy } from '../why/ask-why';
import { Facts, Named, CardHead, TermBadge } from './parts';
import { count } from '../../ui/format';
import { changedFrame } from '../../state/run/paced-frame';
import { replicaIndex } from '../page/cluster-status';

export function EntryCard({
  replica,
  index,
  origins,
}: {
  replica: string;
  index: number;
  origins: ComponentChildren;
}) {
  const [view, setView] = useState<EntryView | null | undefined>(undefined);
  // An entry's holders change only with events, so refetch every few events instead of every frame.
  const events = useComputed(() => Math.floor((changedFrame.value?.counters.processed ?? 0) / 4)).value;
  useEffect(() => {
    let stale = false;
    void entry(replica, index).then((answer) => {
      if (!stale) setView(answer);
    });
    return () => {
      stale = true;
    };
  }, [replica, index, events]);

  const now = changedFrame.value;
  const i = replicaIndex(now, replica);
  const all = replicaCount(now);
  const committed = now && i >= 0 ? commitIndexOf(now, i) >= index : false;
  const applied = now && i >= 0 ? lastAppliedOf(now, i) >= index : false;
  const durable = now && i >= 0 ? durableIndexOf(now, i) >= index : false;
  return (
    <>
      <CardHead what="Log entry">
        {view ? entryText(view) : `Entry ${count(index)}`}
        {view ? <TermBadge term={view.term} /> : null}
      </CardHead>
      {view === null ? (
        <p class="note ended">
          {replica} has no entry {count(index)}.
        </p>
      ) : null}
      {view ? (
        <>
          <Facts
            rows={[
              ['index', count(view.index)],
              ['term', view.term],
              ['in the log of', <Named name={replica} />],
              [
                'there',
                <>
                  {durable ? 'durable' : 'unsynced'},{' '}
                  {applied ? 'committed and applied' : committed ? 'committed' : 'not known to be committed'}{' '}
                  <AskWhy about={{ about: 'entry', replica, index }} />
                </>,
              ],
            ]}
          />
          <h3>
            Stored on <span class="quiet-text">{`${view.on.length} of ${all}`}</span>
          </h3>
          <p class="held">
            {view.on.map((name) => (
              <Named key={name} name={name} />
            ))}
          </p>
        </>
      ) : null}
      {origins}
    </>
  );
}
