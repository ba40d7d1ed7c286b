/** The form for a new run: the numbers of replicas and clients, and the seed. */
import { useSignal } from '@preact/signals';
import { capitalized } from '../../engine/words/grammar';
import type { Settings } from '../../engine/protocol/protocol';
import { ask, settings } from '../../state/run/run';
import { readNumber } from '../../ui/format';
import type { Cluster } from './rewrite-scenario';
import { startOver } from './start-over';

const SEED = { min: 0, max: Number.MAX_SAFE_INTEGER, whole: true };

export function NewRun({ run }: { run: Settings }) {
  const replicas = useSignal(String(run.replicas));
  const clients = useSignal(String(run.clients));
  const seed = useSignal(String(run.seed));
  const wrong = useSignal<string | null>(null);

  const begin = async (): Promise<void> => {
    const cluster = {
      replicas: readNumber(replicas.value, { min: 1, max: run.limits.replicas, whole: true }),
      clients: readNumber(clients.value, { min: 0, max: run.limits.clients, whole: true }),
      seed: readNumber(seed.value, SEED),
    };
    for (const [name, n] of Object.entries(cluster)) {
      if (typeof n === 'string') {
        wrong.value = `${capitalized(name)}: ${n}`;
        return;
      }
    }

    const why = await startOver(cluster as Cluster);
    wrong.value = why && `${why.place}: ${why.message}`;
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
