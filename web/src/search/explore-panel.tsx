/** "Try every schedule": the bounds, the progress, and the verdict or the shortest failing run. */
import { computed, signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { CoreWorker } from '../engine/jobs/core-client';
import type { Bounds, ExploreChoices, ExploreFault, ExploreReport } from '../engine/pkg/raft_playground.js';
import { openText } from '../state/run/open-text';
import { WhatIfLink } from '../panels/settings/what-if-link';
import { copyLink } from '../panels/share/copy-link';
import benchCss from '../panels/page/workbench.css?inline';
import { isSecret, SECRET_RUN_ERROR } from '../state/run/export-run';
import { guard } from '../state/run/limits';
import { goTo } from '../state/run/moment';
import { ruleSentence } from '../engine/words/rule-sentences';
import { pauseFor, playback, scenarioText, settings } from '../state/run/run';
import { count, plural } from '../ui/format';
import { Select } from '../ui/select';
import css from './explore.css?inline';
import searchCss from './search.css?inline';

for (const sheet of [benchCss, searchCss, css]) addStyles(sheet);

const NUMBERS = [
  ['replicas', 'Replicas'],
  ['terms', 'Terms'],
  ['puts', 'Puts'],
  ['gets', 'Gets'],
  ['crashes', 'Crashes'],
  ['removals', 'Members removed'],
] as const;

const SWITCHES = [
  ['noOp', 'New leaders append a no-op'],
  ['staleRequests', 'Requests may arrive in a later term'],
  ['repeats', 'Messages may arrive more than once'],
  ['harmOnly', 'Only consequences count: Figure 3 and stale reads'],
] as const;

/** A found run opens this long before its fault, in µs: the last message is still in flight. */
const BEFORE = 5000;

interface Plan {
  rulesOff: string[];
  bounds: Bounds;
}

const choices = signal<ExploreChoices | null>(null);
const plan = signal<Plan | null>(null);
const report = signal<ExploreReport | null>(null);
const failure = signal<string | null>(null);
/** The worker that explores. Closing it gives the memory back. */
const worker = signal<CoreWorker | null>(null);

const offOnStage = computed(() =>
  (settings.value?.rules ?? []).flatMap(({ name, on }) => (on ? [] : name)).join(),
);

export async function loadChoices(): Promise<void> {
  if (choices.peek() !== null) return;
  const asked = new CoreWorker();
  try {
    choices.value = await asked.call('exploreChoices', []);
    failure.value = null;
  } catch (thrown) {
    failure.value = (thrown as Error).message;
  } finally {
    asked.close();
  }
}

export function cancelExploration(): void {
  worker.peek()?.close();
  worker.value = null;
}

function setPlan(next: Plan): void {
  cancelExploration();
  report.value = failure.value = null;
  plan.value = next;
}

/** Takes the names of the rules, joined by commas, and the preset of the first. */
function switchOff(names: string, { presets, usual }: ExploreChoices): void {
  const rulesOff = names.match(/\w+/g) ?? [];
  setPlan({ rulesOff, bounds: presets.find(({ rule }) => rule === rulesOff[0])?.bounds ?? usual });
}

async function explore({ bounds, rulesOff }: Plan): Promise<void> {
  const mine = (worker.value = new CoreWorker());
  const resume = pauseFor();
  report.value = failure.value = null;
  try {
    await mine.call('beginExploration', [bounds, rulesOff]);
    do report.value = await mine.call('continueExploration', []);
    while (report.peek()?.status === 'running');
  } catch (thrown) {
    if (worker.peek() === mine) failure.value = `The search failed: ${(thrown as Error).message}`;
  }
  resume();
  if (worker.peek() !== mine) return;
  cancelExploration();
  const fault = report.peek()?.fault;
  if (fault) await show(fault);
}

const show = ({ scenario, at }: ExploreFault) => openText(scenario, null, { to: at - BEFORE });

export function ExhaustiveSearch() {
  const obstacle = isSecret.value ? SECRET_RUN_ERROR : guard.value && 'Leave the exercise first.';
  if (!obstacle && choices.value) return <Page choices={choices.value} />;

  return <p class="bench-hint">{obstacle ?? failure.value ?? 'Loading…'}</p>;
}

function Page({ choices }: { choices: ExploreChoices }) {
  const onStage = offOnStage.value;
  useEffect(() => {
    // A fault that was found puts its own rules on the stage, and its bounds stay.
    if (plan.peek()?.rulesOff.join() !== onStage) switchOff(onStage, choices);
  }, [onStage]);
  // An exercise may begin meanwhile.
  useEffect(() => cancelExploration, []);
  const now = plan.value;
  if (now === null) return null;
  const isRunning = worker.value !== null;
  return (
    <div class="bench-page">
      <p class="quiet-text">
        Runs the built-in Raft through every ordering of messages, timeouts, requests and crashes within these
        bounds. It uses the stage’s rules, but not its regions, latencies or faults.
      </p>
      <RuleOff choices={choices} off={now.rulesOff} />
      <BoundsFields choices={choices} plan={now} />
      <div class="bench-row search-start">
        <button
          class={isRunning ? '' : 'primary'}
          onClick={() => (isRunning ? cancelExploration() : void explore(now))}
        >
          {isRunning ? 'Cancel' : 'Try every schedule'}
        </button>
        {isRunning ? (
          <>
            <progress aria-label="Search" />
            <span>
              {report.value
                ? `${count(report.value.states)} states · ${plural(report.value.depth, 'step')} deep`
                : 'Starting'}
            </span>
          </>
        ) : null}
      </div>
      <Result report={isRunning ? null : report.value} />
      {now.rulesOff.length === 1 && <WhatIfLink rule={now.rulesOff[0]!} />}
    </div>
  );
}

function RuleOff({ choices, off }: { choices: ExploreChoices; off: string[] }) {
  const known = settings.value?.rules.map(({ name }) => name) ?? choices.presets.map(({ rule }) => rule);
  const options = new Map([
    ['', 'None: all rules are on'],
    ...known.map((rule) => [rule, ruleSentence({ rule })] as const),
    ...(off.length > 1 ? [[off.join(), `${off.length} rules, as on the stage`] as const] : []),
  ]);
  return (
    <Select
      label="Rule to switch off"
      value={off.join()}
      options={[...options]}
      set={(names) => switchOff(names, choices)}
    />
  );
}

function BoundsFields({
  choices: { min, max },
  plan: { bounds, rulesOff },
}: {
  choices: ExploreChoices;
  plan: Plan;
}) {
  const set = (changed: Partial<Bounds>): void => setPlan({ rulesOff, bounds: { ...bounds, ...changed } });
  return (
    <div class="explore-bounds" role="group" aria-label="Bounds">
      {NUMBERS.map(([name, label]) => (
        <Select
          key={name}
          label={label}
          value={String(bounds[name])}
          options={Array.from({ length: max[name] - min[name] + 1 }, (_, nth): [string, string] => {
            const number = min[name] + nth;
            return [String(number), name === 'replicas' || number === 0 ? String(number) : `up to ${number}`];
          })}
          set={(number) => set({ [name]: Number(number) })}
        />
      ))}
      <div class="search-choices">
        {SWITCHES.map(([name, label]) => (
          <label key={name}>
            <input type="checkbox" checked={bounds[name]} onChange={() => set({ [name]: !bounds[name] })} />
            {label}
          </label>
        ))}
      </div>
    </div>
  );
}

function Result({ report }: { report: ExploreReport | null }) {
  const line = useRef<HTMLParagraphElement>(null);
  // On a phone, the bounds fill the panel.
  useEffect(() => {
    if (report) line.current?.scrollIntoView({ block: 'nearest' });
  }, [report]);
  const cancelled = report?.status === 'running' ? 'Canceled. ' : '';
  const look = failure.value ? 'fails' : report?.status === 'exhausted' ? 'passes' : '';
  return (
    <>
      <p ref={line} role="status" class={`search-outcome ${look}`}>
        {failure.value ?? (report && cancelled + report.verdict)}
      </p>
      {report?.fault ? <Steps fault={report.fault} /> : null}
      {report?.caveats.map((text) => (
        <p key={text} class="quiet-text">
          {text}
        </p>
      ))}
    </>
  );
}

function Steps({ fault }: { fault: ExploreFault }) {
  const onStage = async (then: () => Promise<void>): Promise<void> => {
    if (playback.peek() !== null || scenarioText.peek() !== fault.scenario) await show(fault);
    await then();
  };
  return (
    <section class="finding explore-steps" aria-label="Report">
      <ol>
        {fault.steps.map(({ at, text }, nth) => (
          <li key={at}>
            <button
              class="go"
              aria-label={`Go to step ${nth + 1}`}
              onClick={() => void onStage(() => goTo(at))}
            >
              {nth + 1}
            </button>
            <span>{text}</span>
          </li>
        ))}
        <li class="broke">
          <span>{fault.text}.</span>
        </li>
      </ol>
      <div class="bench-row">
        <button onClick={() => void onStage(copyLink)}>Copy link</button>
      </div>
    </section>
  );
}
