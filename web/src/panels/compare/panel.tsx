/** Compare: repeats the run on the stage over many seeds, while one thing varies. */
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { caveatOf, metricToShow, raftSentence, shownMetrics } from '../../engine/jobs/compare';
import { settings } from '../../state/run/run';
import { scenarios } from '../../state/run/scenario-list';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { Select } from '../../ui/select';
import benchCss from '../page/workbench.css?inline';
import { Chart } from './chart';
import { leaveCompare } from './close';
import css from './compare.css?inline';
import { addLeaderCrash, addLoad } from './edit';
import { copyLink, saveCsv, savePicture } from './export';
import { SizeFields, VaryFields } from './form';
import { completeRun, keepValue } from './replace';
import { obstacle, takeFromStage } from './stage';
import { hasActed, isWatching, returnToOriginal, standIn } from './stand-in';
import {
  changeOptions,
  chooseMeasure,
  measure,
  refusal,
  request,
  result,
  stop,
  workers,
  type Result,
} from './state';
import { MediansTable, MetricTable } from './tables';
import { Flagged, Warnings } from './warnings';

for (const sheet of [benchCss, css]) addStyles(sheet);

/** Further actions are folded away. */
const SHOWN_ACTIONS = 3;

const EXPERIMENTS = scenarios.filter(({ compare, unlisted }) => compare !== undefined && !unlisted);

function close(): void {
  void leaveCompare();
  document.getElementById('stage')?.focus();
}

export function Panel() {
  const root = useRef<HTMLDivElement>(null);
  const options = obstacle.value === null ? request.value?.options : undefined;

  // The button that opened the panel is gone.
  useEffect(() => {
    if (document.activeElement === document.body) root.current!.querySelector('h2')!.focus();
  }, []);

  return (
    <div ref={root} class="bench compare" data-watching={isWatching.value}>
      <div class="bench-head">
        <h2 tabIndex={-1}>Compare</h2>
        {options && <SizeFields options={options} />}
        <ManualLink topic="compare" />
        <button class="quiet square" aria-label="Close Compare" onClick={close}>
          <Icon name="close" />
        </button>
      </div>
      {options ? (
        <>
          <div class="bench-page">
            {result.value && <Flagged result={result.value} unsafe />}
            <VaryFields options={options} />
            {result.value && <Results result={result.value} />}
            <Experiments />
          </div>
          <Footer />
        </>
      ) : (
        <p class="bench-hint">{obstacle}</p>
      )}
    </div>
  );
}

function Results({ result }: { result: Result }) {
  const { plan, summary } = result;
  const metric = metricToShow(result, measure.value);
  const isExperiment = scenarios.some(({ compare, title }) => compare && title === plan.title);

  return (
    <div class="compare-results" aria-busy={result.request !== request.value}>
      <div class="compare-answer">
        <Offers result={result} />
        <Warnings result={result} />
        <div class="compare-metric">
          <Select
            bare
            label="Measurement"
            value={metric.metric}
            options={shownMetrics(summary).map((one) => [one.metric, one.label])}
            set={chooseMeasure}
          />
          {summary.is_safe && (
            <span class="passes">
              <Icon name="ok" size={14} /> All invariants held
            </span>
          )}
        </div>
        <Chart result={result} metric={metric} />
        <MetricTable result={result} metric={metric} />
      </div>
      <p class="quiet-text">
        <b>{metric.chance}</b> {caveatOf(result)}
      </p>
      <Repeated result={result} />
      <KeepValue result={result} />
      {isExperiment && (
        <>
          <h3>With the experiment’s original settings</h3>
          <p>{settings.value?.about}</p>
        </>
      )}
      <h3>All measurements</h3>
      <MediansTable result={result} />
    </div>
  );
}

function KeepValue({ result }: { result: Result }) {
  if (result.plan.key === null) return null;

  return (
    <div class="compare-offers compare-keep" role="group" aria-label="Keep a value">
      <span class="quiet-text">To vary something else, keep:</span>
      {result.plan.variants.map((label, variant) => {
        const run = completeRun(result, variant);
        return (
          <button key={variant} class="go" disabled={!run} onClick={() => void keepValue(result, run!)}>
            {label}
          </button>
        );
      })}
    </div>
  );
}

/** What each run does, in words. */
function Repeated({ result: { plan } }: { result: Result }) {
  const further = plan.actions.slice(SHOWN_ACTIONS);

  return (
    <div class="compare-repeated">
      <p>
        {[raftSentence(plan), plan.setup, ...plan.actions.slice(0, SHOWN_ACTIONS), ...plan.notes].join(' ')}
      </p>
      <Folded title={plural(further.length, 'more action')} lines={further} />
      <Folded
        title={`${plural(plan.left_out.length, 'action')} cannot be repeated`}
        lines={plan.left_out}
        open={plan.left_out.length <= SHOWN_ACTIONS}
      />
      {plan.moves_setup && (
        <button class="go" onClick={() => void changeOptions({ setup_first: false })}>
          Keep the setup’s original times
        </button>
      )}
    </div>
  );
}

/** What the run lacks for the most common questions. */
function Offers({ result: { plan, summary, request } }: { result: Result }) {
  const warnsOfNoLoad = summary.warnings.some(({ kind }) => kind === 'needs_load');
  const warnsOfNoCrash = summary.warnings.some(({ kind }) => kind === 'needs_crash');

  return (
    <div class="compare-offers compare-additions">
      {plan.left_out.length > 0 && <b>{plural(plan.left_out.length, 'action')} left out: see below.</b>}
      {!plan.has_load && !warnsOfNoLoad && (
        <button class="go" onClick={() => void addLoad()}>
          Add load
        </button>
      )}
      {!plan.has_faults && !warnsOfNoCrash && (
        <button class="go" onClick={() => void addLeaderCrash(plan)}>
          Add a leader crash
        </button>
      )}
      {Boolean(request.options.delay_ms) && (
        <button class="go" onClick={() => void changeOptions({ delay_ms: undefined })}>
          Remove the delay
        </button>
      )}
    </div>
  );
}

function Folded({ title, lines, open = false }: { title: string; lines: string[]; open?: boolean }) {
  if (lines.length === 0) return null;

  return (
    <details open={open}>
      <summary>{title}</summary>
      {lines.map((line, nth) => (
        <p key={nth}>{line}</p>
      ))}
    </details>
  );
}

function Experiments() {
  if (EXPERIMENTS.length === 0 || (workers.value && !result.value)) return null;

  return (
    <>
      <h3>Ready experiments</h3>
      <ul class="compare-experiments">
        {EXPERIMENTS.map(({ id, title }) => (
          <li key={id}>
            <a href={`#scenario.${id}`}>{title}</a>
          </li>
        ))}
      </ul>
    </>
  );
}

function Footer() {
  const current = result.value?.request === request.value ? result.value : null;
  const isRunning = workers.value !== null;
  const done = current?.runs.length ?? 0;
  const total = current ? current.plan.seeds * current.plan.variants.length : 1;

  let status = `Stopped after ${plural(done, 'run')}`;
  if (isRunning) status = 'Running…';
  else if (refusal.value) status = 'Not run';
  else if (done === total) status = `Finished ${plural(done, 'run')}`;

  return (
    <div class="compare-foot">
      {standIn.value && (
        <p class="compare-offers">
          {hasActed.value ? 'You changed the run on the stage.' : 'The stage shows a repeated run.'}
          {hasActed.value && (
            <button class="go" onClick={() => void takeFromStage()}>
              Compare this run
            </button>
          )}
          <button class="go" onClick={() => void returnToOriginal()}>
            Back to the original
          </button>
        </p>
      )}
      <span class="compare-status" role="status">
        {status}
      </span>
      {isRunning && <progress aria-label="Runs" value={done} max={total} />}
      {(isRunning || done < total) && (
        <button onClick={isRunning ? stop : () => void changeOptions({})}>
          {isRunning ? 'Stop' : 'Run again'}
        </button>
      )}
      {!isRunning && current && (
        <span>
          <button class="quiet" onClick={() => void copyLink()}>
            Copy link
          </button>
          <button class="quiet" aria-label="Save CSV" onClick={() => saveCsv(current)}>
            <Icon name="save" size={14} /> CSV
          </button>
          <button class="quiet" aria-label="Save picture" onClick={() => void savePicture(current)}>
            <Icon name="save" size={14} /> Picture
          </button>
        </span>
      )}
    </div>
  );
}
