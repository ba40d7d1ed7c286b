import type { ComponentChildren } from 'preact';
import { changedFrame } from '../../state/run/paced-frame';
import { selected } from '../../state/run/selection';
import { addStyles } from '../../add-styles';
import { Answers } from '../client/answers';
import { focusRequestField } from '../layout/request-field';
import { CardHead } from './parts';
import { EntryCard } from './entry';
import { MessageCard } from './message';
import { ReplicaCard } from './replica';
import css from './card.css?inline';
import { can } from '../../state/run/run';

addStyles(css);

/** `origins` are the lines of a program that made the selection. */
export function Card({ origins }: { origins?: ComponentChildren }) {
  const pick = selected.value;
  switch (pick?.kind) {
    case 'replica':
      return <ReplicaCard name={pick.name} key={pick.name} />;
    case 'client':
      return <ClientCard name={pick.name} key={pick.name} />;
    case 'message':
      return <MessageCard id={pick.id} origins={origins} key={pick.id} />;
    case 'entry':
      return (
        <EntryCard
          replica={pick.replica}
          index={pick.index}
          origins={origins}
          key={`${pick.replica}.${pick.index}`}
        />
      );
    case undefined:
      return null;
  }
}

function ClientCard({ name }: { name: string }) {
  const answers = changedFrame.value?.answers.filter((answer) => answer.client === name) ?? [];
  return (
    <>
      <CardHead what="Client">{name}</CardHead>
      <div class="actions">
        {can('request') && (
          <button onClick={() => focusRequestField({ client: name })}>Send a request…</button>
        )}
      </div>
      <h3>Answers</h3>
      <Answers of={answers} empty={`${name} has sent no requests yet.`} />
    </>
  );
}
