/** The client panel: sends requests and shows the answers. */
import { useSignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Action, Op, ReadWay } from '../engine/protocol';
import type { Operation } from '../engine/wire';
import { act, can, frame, playback, shownName } from '../state/run';
import { adopt } from '../adopt';
import { LatestAnswers } from './answers';
import * as form from './form';
import { announceAnswer } from './announcer';
import { Segments } from '../ui/fields';
import type { MenuFormProps } from '../ui/menu';
import { onDemand } from '../ui/on-demand';
import { Select } from '../ui/select';
import css from './client.css?inline';
import { Orders } from './orders';
import { clientNames, replicaNames } from './packed';
import { clients as clientCount, replicas as replicaCount } from '../state/paced-frame';
import { forbids } from '../state/offers';
import { hasRunControls } from '../state/run-controls';
import { WorkloadFields } from './controls/workload-fields';
import { showBottomPanel } from './view';

adopt(css);

/** Students' programs know only the first two. */
const OP_LABELS: Record<form.OpName, string> = {
  put: 'put',
  get: 'get',
  delete: 'delete',
  compare_and_set: 'compare & set',
};

const OPS = Object.entries(OP_LABELS) as [form.OpName, string][];

const READS: [ReadWay | '', string][] = [
  ['', 'default'],
  ['log', 'through the log'],
  ['read_index', 'ReadIndex'],
  ['lease', 'lease'],
];

const ClerkForm = onDemand(async () => (await import('./clerk-form')).ClerkForm);

export function ClientPanel() {
  const service = playback.value?.presentation.service;
  return (
    <section class="panel client" aria-label="Client" data-region tabIndex={-1}>
      <h2 class="eyebrow">Client</h2>
      {can('request') && (service ? <ClerkForm hasVersions={service.hasVersions} /> : <RequestForm />)}
      {/* A phone has no toolbar. */}
      {playback.value?.presentation.takesOrders ? <Orders /> : null}
      <Workload />
      <div class="answers-head">
        <h2 class="eyebrow">Answers</h2>
        <button
          class="go"
          title="What each client did, and when (Y)"
          onClick={() => showBottomPanel('history')}
        >
          Request history
        </button>
      </div>
      <LatestAnswers />
    </section>
  );
}

/** The core numbers the commands of MIT's lab. */
const NEXT_COMMAND: Op = { op: 'put', key: 'command', value: '' };

/** What the form asks for. `Operation` says which fields each operation needs. */
function operation(): Op & Operation<'op'> {
  const key = form.key.value;
  const value = form.value.value;
  switch (form.op.value) {
    case 'put':
      return { op: 'put', key, value };
    case 'compare_and_set':
      return { op: 'compare_and_set', key, expect: form.expect.value, value };
    case 'get':
      return form.read.value ? { op: 'get', key, read: form.read.value } : { op: 'get', key };
    case 'delete':
      return { op: 'delete', key };
  }
}

/** The last handled value of `form.asked`, so that mounting the form again does not take the focus. */
let followed = 0;

/** The form alone, in the toolbar's menu. It closes after sending, so that the reader sees the request travel. */
export function RequestMenuForm({ close }: MenuFormProps) {
  return (
    <section class="request-menu" aria-label="Client">
      <RequestForm onSent={close} />
    </section>
  );
}

function RequestForm({ onSent }: { onSent?: () => void }) {
  const keyField = useRef<HTMLInputElement>(null);
  const refused = useSignal<string | null>(null);
  const clients = clientNames(clientCount.value);
  const replicas = replicaNames(replicaCount.value);
  const request = operation();
  const { op } = request;
  const asked = form.asked.value;

  // A layout effect, so that the very next keystroke lands in the field.
  useLayoutEffect(() => {
    if (asked === followed) return;
    followed = asked;
    keyField.current?.focus();
    keyField.current?.select();
  }, [asked]);

  // The client or replica chosen in an earlier run may not exist in this one.
  const client = clients.includes(form.client.value) ? form.client.value : (clients[0] ?? 'C1');
  const to = replicas.includes(form.to.value) ? form.to.value : 'leader';

  const hasCommands = playback.value?.presentation.startsCommands === true;
  const forbidden = forbids.value?.kinds('request');
  const send = async (): Promise<void> => {
    const action: Action = { do: 'request', client, to, ...(hasCommands ? NEXT_COMMAND : operation()) };
    const now = frame.peek()?.now ?? 0;
    const why = await act(action);
    refused.value = why ? `${why.place}: ${why.message}` : null;
    if (why) return;

    announceAnswer(client, now);
    onSent?.();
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
          <Segments
            label="Operation"
            value={op}
            options={can('tune') ? OPS : OPS.slice(0, 2)}
            set={(v) => (form.op.value = v)}
          />
          <div class="pair">
            <Text label="Key" of={form.key} field={keyField} />
            {'expect' in request ? <Text label="Expect" of={form.expect} /> : null}
            {'value' in request ? <Text label="Value" of={form.value} /> : null}
            {op === 'get' && can('tune') ? (
              <Select
                label="Read"
                value={form.read.value}
                options={READS}
                set={(v) => (form.read.value = v)}
              />
            ) : null}
          </div>
        </>
      )}
      <div class="pair">
        <Select
          label="Client"
          value={client}
          options={clients.map((name) => [name, shownName(name)])}
          set={(v) => (form.client.value = v)}
        />
        <Select
          label="To"
          value={to}
          options={[
            ['leader', 'current leader'],
            ...replicas.map((name): [string, string] => [name, shownName(name)]),
          ]}
          set={(v) => (form.to.value = v)}
        />
      </div>
      <button
        class="primary"
        type="submit"
        aria-disabled={forbidden !== undefined}
        title={forbidden}
        disabled={clients.length === 0}
      >
        {hasCommands ? `${playback.value?.presentation.takesOrders ? 'Propose' : 'Start'} a command` : 'Send'}
      </button>
      {refused.value ? <p class="wrong">{refused}</p> : null}
    </form>
  );
}

interface TextProps {
  label: string;
  of: typeof form.key;
  field?: RefObject<HTMLInputElement | null>;
}

function Text({ label, of, field }: TextProps) {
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
        value={of.value}
        onInput={(e) => (of.value = e.currentTarget.value)}
      />
    </label>
  );
}

/** For lessons, stories and embeds, whose toolbar has no Load menu. */
function Workload() {
  if (hasRunControls.value || !can('tune')) return null;
  return (
    <div class="workload">
      <h2 class="eyebrow">Workload</h2>
      <WorkloadFields />
    </div>
  );
}
