/** The form with which a clerk of a student's key-value service calls Get, Put or Append. */
import { useSignal } from '@preact/signals';
import { clientNames } from '../../engine/protocol/packed';
import type { Action } from '../../engine/protocol/protocol';
import { clients as clientCount } from '../../state/run/paced-frame';
import { act, frame } from '../../state/run/run';
import { Segments } from '../../ui/fields';
import { Select } from '../../ui/select';
import { announceAnswer } from '../page/announcer';
import { editForm, form, useAsked } from './next-request';

type Verb = 'put' | 'get' | 'append';

const VERBS: [Verb, string][] = [
  ['put', 'Put'],
  ['get', 'Get'],
  ['append', 'Append'],
];

/** The search knows a server's store by these. */
const KEYS = ['x', 'y', 'z'];

const asOptions = (names: string[]) => names.map((name): [string, string] => [name, name]);

export function ClerkForm({ hasVersions }: { hasVersions: boolean }) {
  const verb = useSignal<Verb>('put');
  const key = useSignal('x');
  const refused = useSignal<string | null>(null);
  useAsked(({ client }) => {
    if (client) editForm({ client });
  });

  const clients = clientNames(clientCount.value);
  const client = clients.includes(form.value.client) ? form.value.client : 'C1';
  const op = hasVersions && verb.value === 'append' ? 'put' : verb.value;
  const send = async (): Promise<void> => {
    const now = frame.peek()?.now ?? 0;
    // Only runs of programs have this action, so the type of a scenario's actions lacks it.
    const why = await act({ do: 'call', client, op, key: key.value, count: 1 } as unknown as Action);
    refused.value = why && why.message;
    if (!why) announceAnswer(client, now);
  };
  return (
    <form
      class="request"
      onSubmit={(e) => {
        e.preventDefault();
        void send();
      }}
    >
      <Segments
        label="Operation"
        value={op}
        options={hasVersions ? VERBS.slice(0, 2) : VERBS}
        set={(one) => (verb.value = one)}
      />
      <div class="pair">
        <Select
          label="Clerk"
          value={client}
          options={asOptions(clients)}
          set={(one) => editForm({ client: one })}
        />
        <Select label="Key" value={key.value} options={asOptions(KEYS)} set={(one) => (key.value = one)} />
      </div>
      <p class="quiet-text">
        Your clerk chooses the server. Each write gets a new value{hasVersions && ', and the newest version'}.
      </p>
      <button class="primary" type="submit">
        Send
      </button>
      {refused.value ? <p class="wrong">{refused}</p> : null}
    </form>
  );
}
