/** What a reader must know before trusting the chart. The core decides that (`crate/src/compare/premise.rs`). */
import { metricToShow } from '../../engine/jobs/compare';
import type { ComparePlan, FlaggedRuns, PremiseKind } from '../../engine/pkg/raft_playground.js';
import { addLeaderCrash, addLoad } from './edit';
import { switchRaft } from './replace';
import { watch } from './stand-in';
import { changeOptions, measure, type Result } from './state';

const REMEDIES: Partial<Record<PremiseKind, { label: string; apply: (plan: ComparePlan) => Promise<void> }>> =
  {
    needs_etcd: { label: 'Use etcd’s Raft', apply: () => switchRaft('etcd') },
    needs_paper: { label: 'Use the paper’s Raft', apply: () => switchRaft('paper') },
    needs_load: { label: 'Add load', apply: addLoad },
    needs_crash: { label: 'Add a leader crash', apply: addLeaderCrash },
    temporary_change_lost: { label: 'Repeat it too', apply: () => changeOptions({ setup_first: false }) },
    late_setup: { label: 'Apply it from 0 ms', apply: () => changeOptions({ setup_first: true }) },
  };

/** More lines than this would push the table out of view. */
const MAX_LINES = 3;

export function Warnings({ result }: { result: Result }) {
  const { warnings, flagged } = result.summary;
  const incomplete = flagged.filter((runs) => !runs.is_unsafe);
  const isFolded = incomplete.length > 1 && warnings.length + incomplete.length > MAX_LINES;

  return (
    <>
      <div class="compare-flagged">
        {warnings.map(({ kind, text }) => {
          const remedy = REMEDIES[kind];
          return (
            <p key={text}>
              {text}{' '}
              {remedy && (
                <button class="go" onClick={() => void remedy.apply(result.plan)}>
                  {remedy.label}
                </button>
              )}
            </p>
          );
        })}
        {isFolded ? (
          <details>
            <summary>Some runs did not recover, or are incomplete</summary>
            <Flagged result={result} />
          </details>
        ) : (
          <Flagged result={result} />
        )}
      </div>
      {result.plan.not_modeled.map((text) => (
        <p key={text} class="quiet-text">
          <b>Not modeled:</b> {text}
        </p>
      ))}
    </>
  );
}

export function Flagged({ result, unsafe = false }: { result: Result; unsafe?: boolean }) {
  const flagged = result.summary.flagged.filter((runs) => runs.is_unsafe === unsafe);
  if (flagged.length === 0) return null;

  const open = (runs: FlaggedRuns) => watch(result, runs, metricToShow(result, measure.value).metric);
  const { election_ms } = result.plan;
  const { delay_ms = 0, until_ms } = result.request.options;
  const delay = () =>
    changeOptions({ delay_ms: delay_ms + election_ms, until_ms: until_ms && until_ms + election_ms });

  return (
    <div class={unsafe ? 'compare-flagged unsafe' : undefined}>
      {flagged.map((runs, nth) => (
        <p key={nth}>
          {runs.text}{' '}
          <button class="go" onClick={() => void open(runs)}>
            Watch seed {runs.seed}
          </button>
        </p>
      ))}
      {flagged.some(({ flag }) => flag === 'no_leader') && (
        <button class="go" onClick={() => void delay()}>
          Delay the actions by {election_ms / 1000} s
        </button>
      )}
    </div>
  );
}
