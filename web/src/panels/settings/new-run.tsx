/** The form for a new run: the numbers of replicas and clients, and the seed. */
import { useSignal } from '@preact/signals';
import type { Settings } from '../../engine/protocol';
import { keepSecret } from '../../state/limits';
import { ask, beganAsStory, hidesRules, open, restart, scenarioText, settings } from '../../state/run';
import { dismiss, notices, notify } from '../../state/notices';
import { readNumber } from '../../ui/format';
import { scenarioWith, withoutScript } from './rewrite-scenario';

const SEED = { min: 0, max: Number.MAX_SAFE_INTEGER, whole: true };

export function NewRun({ run }: { run: Settings }) {
  const replicas = useSignal(String(run.replicas));
  const clients = useSignal(String(run.clients));
  const seed = useSignal(String(run.seed));
  const wrong = useSignal<string | null>(null);

  const begin = async (): Promise<void> => {
    const cluster = {
      replicas: readNumber(replicas.value, { min: 1, max: run.most.replicas, whole: true }),
      clients: readNumber(clients.value, { min: 0, max: run.most.clients, whole: true }),
      seed: readNumber(seed.value, SEED),
    };
    for (const [name, n] of Object.entries(cluster)) {
      if (typeof n === 'string') {
        wrong.value = `${name[0]?.toUpperCase()}${name.slice(1)}: ${n}`;
        return;
      }
    }
    const wanted = cluster as { replicas: number; clients: number; seed: number };
    wrong.value = null;
    const isSameCluster = wanted.replicas === run.replicas && wanted.clients === run.clients;
    // A story's actions are timed for its own cluster and seed.
    const isStory = beganAsStory();
    if (isSameCluster && (!isStory || wanted.seed === run.seed)) {
      await restart(wanted.seed === run.seed ? undefined : wanted.seed);
      return;
    }
    // Keep the missing rule secret in the new cluster too.
    const hides = hidesRules.peek();
    const opens = (scenario: string) => {
      if (hides) keepSecret(scenario);
      return open(scenario);
    };
    const text = scenarioWith(wanted, scenarioText.value, run);
    let why = await opens(isStory ? withoutScript(text) : text);
    if (why?.place.startsWith('scenario.actions')) {
      why = await opens(withoutScript(text));
      if (!why)
        notify(
          'The new run skips the scenario’s actions, because they refer to replicas or clients that it does not have.',
        );
    }
    if (why) wrong.value = `${why.place}: ${why.message}`;
    // The field shows its own warning.
    for (const { id, text } of notices.peek()) {
      if (text.startsWith('scenario.raft.heartbeat_ms')) dismiss(id);
    }
  };

  const field = (label: string, of: typeof seed) => (
    <label class="field">
      <span class="label">{label}</span>
      <input
        type="text"
        inputMode="numeric"
        autoComplete="off"
        value={of.value}
        onInput={(e) => (of.value = e.currentTarget.value)}
      />
    </label>
  );

  return (
    <form
      class="group"
      onSubmit={(e) => {
        e.preventDefault();
        void begin();
      }}
    >
      <h3>New run</h3>
      <div class="pair">
        {field('Replicas', replicas)}
        {field('Clients', clients)}
      </div>
      <div class="pair">
        {field('Seed', seed)}
        <button type="button" onClick={() => void freshSeed().then((n) => (seed.value = String(n)))}>
          New seed
        </button>
      </div>
      {wrong.value ? (
        <p class="wrong" role="alert">
          {wrong}
        </p>
      ) : null}
      <button class="primary" type="submit">
        Start over
      </button>
    </form>
  );
}

async function freshSeed(): Promise<number> {
  const answer = await ask({ type: 'seed' });
  return answer?.type === 'seed' ? answer.seed : (settings.value?.seed ?? 0) + 1;
}
