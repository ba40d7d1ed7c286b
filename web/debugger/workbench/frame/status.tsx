/** The workbench's last row: what the check found, and how the run on the stage relates to the user's code. */
import { computed } from '@preact/signals';
import { languageOf } from '../../../src/files/program';
import type { ShownFinding } from '../../runtimes/service';
import { title } from '../../../src/state/run/open-text';
import { isStageEmpty } from '../../../src/panels/layout/workbench';
import { protocolOf } from '../../protocols/protocols';
import { Notes, Outcome, Progress } from '../../../src/search/search-panel';
import type { SharedProgram } from '../../../src/share/shared-program';
import { goingTo, goTo } from '../../../src/state/run/moment';
import { frame, undrawnFrame } from '../../../src/state/run/run';
import { ms } from '../../../src/ui/format';
import { checkState } from '../checks/checking';
import { isOfThisCode, searchPanel } from '../checks/panel';
import { finding, isOutdated, isSameRun, onStage, replaying, starting, trouble, verdict } from '../running';
import { hasPassed } from '../steps/stepping';
import { areOutdated, firstFindingOf, results } from '../checks/testing';
import { showLine, tab } from '../panes';

interface Props {
  program: SharedProgram;
}

export function Status({ program }: Props) {
  // Without a step, the search reports under Bugs.
  const isStep = program.step !== undefined;
  const isChecking = isStep && searchPanel.progress.value !== null;
  return (
    <div class="bench-status">
      {isChecking ? (
        <div class="bench-row search-start">
          Checking <Progress panel={searchPanel} />
        </div>
      ) : null}
      {isStep ? <Outcome panel={searchPanel} /> : null}
      {isStep ? <Notes panel={searchPanel} /> : null}
      <div role="status">{isChecking ? null : <OfRun program={program} />}</div>
    </div>
  );
}

function hintFor({ step, main, files, test }: SharedProgram): string {
  if (step === undefined && test?.fault !== undefined)
    return 'Run replays the found schedule in a sandbox with no network.';
  if (step === undefined)
    return `Run starts ${main} in a sandbox with no network.${['Bugs', 'Progress'].includes(tab.value) ? '' : ' To search for bugs, open Bugs.'}`;
  if (searchPanel.outcome.value?.version === files) return '';
  if (hasPassed.value) return 'Solved: this code has passed Check.';
  return files[main]?.includes('TODO')
    ? 'Write the parts marked TODO, then press Check.'
    : 'Press Check when you are ready.';
}

const isOver = computed(() => frame.value?.over === true);
const hasBranched = computed(() => (frame.value?.branch ?? 0) > 0);

function OfRun({ program }: Props) {
  const [stage, found, target] = [onStage.value, finding.value, goingTo.value];
  if (starting.value)
    return <Busy text={!program.go && languageOf(program) === 'python' ? 'Starting Python' : 'Starting'} />;
  if (trouble.value !== null) return <p class="fails">{trouble}</p>;
  if (stage === null)
    return (
      <p>
        {isStageEmpty.value ? null : `The stage shows “${title.value}”, not your code. `}
        {hintFor(program)}
      </p>
    );
  if (replaying.value !== null) return <Busy text="Replaying up to here" share={replaying.value} />;
  if (target !== null && target > frame.value!.end)
    return (
      <Busy text={`Running to ${ms(target)} ms`} share={(undrawnFrame.value ?? frame.value!).end / target} />
    );
  if (!isSameRun(stage.program, program)) return <p>Press Run to start with these settings.</p>;
  if (isOutdated.value) return <p>You changed the code. Run returns to this moment with the new version.</p>;
  if (found !== null) return <Failure found={found} program={program} />;
  if (verdict.value?.report.passed)
    return (
      <p class="passes">
        {program.test?.name} passed with seed {program.seed}.
      </p>
    );
  const { hasTests, invitation } = protocolOf(program);
  if (!hasTests && isOver.value) return <p>The run is over.</p>;
  if (hasBranched.value) return <p>You changed the past. The earlier run is kept under Branches (B).</p>;
  return <p>{invitation}</p>;
}

/** Repeats nothing that the open tab says. */
function Failure({ found: { at, text, place }, program: { test, seed } }: Props & { found: ShownFinding }) {
  const report = searchPanel.found.value;
  const isReported = tab.value === 'Bugs' && report?.fault.text === text && isOfThisCode(report);
  const listed = areOutdated.value ? undefined : firstFindingOf(results.value.get(test?.name ?? ''));
  const isListed = tab.value === 'Tests' && listed?.text === text;
  const goToBug = (
    <button class="go" onClick={() => void goTo(at)}>
      Go to {ms(at)} ms
    </button>
  );
  const isChecked = tab.value === 'Progress' && checkState.value?.problem?.text === text;
  if (isReported || isChecked)
    return (
      <p>
        The stage shows this run. <span class="unseen">{text} </span>
        {goToBug}
      </p>
    );
  return (
    <p class={isListed ? '' : 'fails'}>
      {isListed ? `The stage shows seed ${seed} of ${test!.name}.` : text} {goToBug}{' '}
      {place && (
        <button class="go" onClick={() => showLine(place)}>
          Show line {place.line}
        </button>
      )}
    </p>
  );
}

const Busy = ({ text, share }: { text: string; share?: number }) => (
  <label class="bench-row">
    {text} <progress {...(share !== undefined && { value: share })} />
  </label>
);
