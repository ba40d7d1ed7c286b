/** The put and the get that the stage's buttons send with one click. */
import { computed, signal } from '@preact/signals';
import type { Action } from '../../engine/protocol/protocol';
import { notify, ScopedNotices } from '../../state/browser/notices';
import { act, actions, frame, playing, runsSeen, scenarioText, settings } from '../../state/run/run';
import { announceAnswer } from '../page/announcer';

export type Request = Extract<Action, { do: 'request' }>;

/** The requests that the open lesson's step asks for, and that have not been sent yet. */
const requestsOfTask = signal<readonly Request[]>([]);

/** Makes the buttons send these requests. Returns a function that brings back the usual ones. */
export function offerRequests(requests: readonly Request[]): () => void {
  requestsOfTask.value = requests;
  return () => void (requestsOfTask.value = []);
}

const DEFAULTS = { do: 'request', client: 'C1', to: 'leader', key: 'x' } as const;

const script = computed(() => {
  // The core has accepted the text. `trim` removes a byte order mark.
  const scenario = JSON.parse(scenarioText.value?.trim() ?? '{}') as {
    actions?: (Action & { at_ms: number })[];
  };
  return scenario.actions ?? [];
});

function earlierActions(): Action[] {
  const now = frame.value?.now ?? 0;
  const own = actions.value.filter(({ at }) => at <= now);
  const scriptEnd = own.find(({ endsScript }) => endsScript)?.at ?? now;
  return [
    ...script.value.filter(({ at_ms }) => at_ms * 1000 <= scriptEnd),
    ...own.map(({ action }) => action),
  ];
}

const lastWrittenKey = computed(() => {
  const requests = earlierActions().filter((action) => action.do === 'request');
  return requests.findLast(({ op }) => op !== 'get')?.key ?? DEFAULTS.key;
});

/** The introduction puts color=red, and the buttons go on with that key. */
const goesOnWithColor = computed(() => lastWrittenKey.value === 'color');

const COLORS = ['blue', 'pink', 'gray', 'green'];

/** A color, or the smallest number, that no earlier action has put, so that each put is visible in the stores. */
const unusedValue = computed(() => {
  const used = new Set(earlierActions().map((action) => ('value' in action ? action.value : null)));

  const color = COLORS.find((one) => !used.has(one));
  if (goesOnWithColor.value && color) return color;

  let value = 1;
  while (used.has(String(value))) value += 1;
  return String(value);
});

export const nextPut = computed(
  () =>
    requestsOfTask.value.find((request) => request.op === 'put') ?? {
      ...DEFAULTS,
      op: 'put' as const,
      key: goesOnWithColor.value ? 'color' : DEFAULTS.key,
      value: unusedValue.value,
    },
);

export const nextGet = computed(
  () =>
    requestsOfTask.value.find((request) => request.op === 'get') ?? {
      ...DEFAULTS,
      op: 'get' as const,
      key: lastWrittenKey.value,
    },
);

/** The run stays paused, since that is how one sets up a race. This says so until time moves. */
const whilePaused = new ScopedNotices();

for (const change of [playing, runsSeen, computed(() => frame.value?.now)])
  change.subscribe(() => whilePaused.end());

/** Returns whether the run has accepted the request. */
export async function sendRequest(request: Request): Promise<boolean> {
  const now = frame.peek()?.now ?? 0;
  const refusal = await act(request);
  if (refusal) return false;

  announceAnswer(request.client, now);
  if (request.op === 'get' && request.read === 'lease' && settings.peek()?.raft.reads !== 'lease')
    notify('Leases are off in Settings. Without a lease, the leader serves this get by ReadIndex.');
  if (!playing.peek()) whilePaused.notify('The run is paused. Press Play to see the answer.');
  return true;
}
