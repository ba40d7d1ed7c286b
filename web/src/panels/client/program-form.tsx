/** The form with which a client sends a put, a get or a command to a student's program. */
import { useSignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useRef } from 'preact/hooks';
import { clientNames, replicaNames } from '../../engine/protocol/packed';
import type { Action, Op } from '../../engine/protocol/protocol';
import { forbids } from '../../state/controls/offers';
import { clients as clientCount, replicas as replicaCount } from '../../state/run/paced-frame';
import { act, frame, playback, shownName } from '../../state/run/run';
import { Segments } from '../../ui/fields';
import { Select } from '../../ui/select';
import { announceAnswer } from '../page/announcer';
import { editForm, form, useAsked } from './next-request';

const OPS: ['put' | 'get', string][] = [
  ['put', 'put'],
  ['get', 'get'],
];

/** The core numbers the commands of MIT's lab. */
const NEXT_COMMAND: Op = { op: 'put', key: 'command', value: '' };

function operation(): Op {
  const { op, key, value } = form.value;
  return op === 'put' ? { op, key, value } : { op, key };
}

export function ProgramForm() {
  const keyField = useRef<HTMLInputElement>(null);
  const refused = useSignal<string | null>(null);
  const clients = clientNames(clientCount.value);
  const replicas = replicaNames(replicaCount.value);
  const entered = form.value;

  useAsked((asked) => {
    if (asked.client) editForm({ client: asked.client });
    if (asked.to) editForm({ to: asked.to });
    if (!asked.client && !asked.to) editForm({ op: 'put' });

    keyField.current?.focus();
    keyField.current?.select();
  });

  // The client or replica chosen in an earlier run may not exist in this one.
  const client = clients.includes(entered.client) ? entered.client : (clients[0] ?? 'C1');
  const to = replicas.includes(entered.to) ? entered.to : 'leader';

  const hasCommands = playback.value?.presentation.startsCommands === true;
  const forbidden = forbids.value?.kinds('request');
  const send = async (): Promise<void> => {
    const action: Action = { do: 'request', client, to, ...(hasCommands ? NEXT_COMMAND : operation()) };
    const now = frame.peek()?.now ?? 0;
    const why = await act(action);
    refused.value = why ? `${why.place}: ${why.message}` : null;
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
      {hasCommands ? null : (
        <>
          <Segments label="Operation" value={entered.op} options={OPS} set={(op) => editForm({ op })} />
          <div class="pair">
            <Text label="Key" name="key" field={keyField} />
            {entered.op === 'put' ? <Text label="Value" name="value" /> : null}
          </div>
        </>
      )}
      <div class="pair">
        <Select
          label="Client"
          value={client}
          options={clients.map((name) => [name, shownName(name)])}
          set={(name) => editForm({ client: name })}
        />
        <Select
          label="To"
          value={to}
          options={[
            ['leader', 'current leader'],
            ...replicas.map((name): [string, string] => [name, shownName(name)]),
          ]}
          set={(name) => editForm({ to: name })}
        />
      </div>
      <button
        class="primary"
        type="submit"
        aria-disabled={forbidden !== undefined}
        title={forbidden}
        disabled={clients.length === 0}
      >
        {hasCommands
          ? `${playback.value?.presentation.takesOperatorRequests ? 'Propose' : 'Start'} a command`
          : 'Send'}
      </button>
      {refused.value ? <p class="wrong">{refused}</p> : null}
    </form>
  );
}

interface TextProps {
  label: string;
  name: 'key' | 'value';
  field?: RefObject<HTMLInputElement | null>;
}

function Text({ label, name, field }: TextProps) {
  return (
    <label class="field">
      <span class="label">{label}</span>
      <input
        {...(field ? { ref: field } : {})}
        type="text"
        class="mono"
        autoComplete="off"
        autoCapitalize="off"
        spellcheck={false}
        value={form.value[name]}
        onInput={(e) => editForm({ [name]: e.currentTarget.value })}
      />
    </label>
  );
}
