/** The result of the check: what works, and the next thing to fix. */
import { addStyles } from '../../../src/add-styles';
import type { CheckStage, ProblemReport, StageStatus } from '../../core/pkg/raft_debugger.js';
import { NOTHING_TO_FIX, OTHER_FAILURES, retryText, type CheckState } from '../../grading/check/check';
import { headingOf } from '../../../src/grading/report';
import type { SharedProgram } from '../../../src/share/shared-program';
import { goTo } from '../../../src/state/run/moment';
import { actions as actionsOnStage } from '../../../src/state/run/run';
import { Icon } from '../../../src/ui/icons';
import { isSameCode } from '../draft';
import { isSameRun, onStage, openSchedule } from '../running';
import { PlaceLink } from '../walk/place';
import { showTab } from '../panes';
import { checkError, checkState, isCheckOutdated, isCheckRunning } from './checking';
import { openBugOfDraft } from './known-bugs';
import { Problem } from './problem';
import css from './progress.css?inline';

addStyles(css);

const STATUS_WORDS: Record<StageStatus, string> = {
  passed: 'Works',
  failed: 'Fails',
  warning: 'Warning',
  unknown: 'Cannot tell',
  'not-checked': 'Not checked yet',
};

export function Progress() {
  const state = checkState.value;
  return (
    <div class="bench-page check-page">
      <div role="status">
        <Summary state={state} />
      </div>
      {state && <Result state={state} />}
    </div>
  );
}

function Summary({ state }: { state: CheckState | null }) {
  if (checkError.value !== null) return <p class="fails">{checkError}</p>;
  if (isCheckRunning.value)
    return (
      <p class="bench-row">
        <progress aria-label="Checking" /> <span aria-hidden="true">{state?.activity}</span>
      </p>
    );
  if (!state)
    return (
      <p>
        Press <b>Check</b> to find the next thing to fix. It works through nine milestones, the course’s tests
        and a short search, and stops at the first failure.
      </p>
    );
  if (state.result === undefined) return <p>You stopped this check.</p>;
  if (isCheckOutdated.value) return <p>You changed the code since this check. Press Check again.</p>;
  if (state.result === 'nothing broke') return <p class="passes">{NOTHING_TO_FIX}</p>;
  if (state.result !== 'broken') return <h3>{headingOf(state.result)}</h3>;
  return <h3>Next to fix: {state.stages.find(({ status }) => status === 'failed')?.title}</h3>;
}

function Result({ state }: { state: CheckState }) {
  const { result, previous, stages, problem, replay, warnings, advice, otherFailures = [] } = state;
  return (
    <>
      {previous && (
        <p class={previous.verdict === 'fixed' || previous.isProgress ? 'passes' : 'quiet-text'}>
          {retryText(previous)}
        </p>
      )}
      {problem && (
        <Problem problem={problem} onGoTo={replay && ((at) => void goToMoment(replay, problem, at))} />
      )}
      {warnings.map(({ text, place }, nth) => (
        <p key={nth}>
          {text} {place && <PlaceLink place={place} />}
        </p>
      ))}
      {problem && replay && (
        <div class="bench-row">
          <button onClick={() => void watch(replay, problem)}>
            <Icon name="play" />
            Watch this run
          </button>
        </div>
      )}
      {otherFailures.length > 0 && (
        <p class="quiet-text">
          {OTHER_FAILURES} {otherFailures.map(({ title }) => title).join('; ')}.
        </p>
      )}
      <ol class="check-stages">
        {stages.map((stage) => (
          <Stage key={stage.id} stage={stage} />
        ))}
      </ol>
      {result === 'nothing broke' && advice.map((one, nth) => <Problem key={nth} problem={one} />)}
    </>
  );
}

function Stage({ stage: { title, status, note } }: { stage: CheckStage }) {
  return (
    <li data-status={status}>
      <span class="check-title">{title}</span>{' '}
      <span class="check-status">
        {status === 'passed' && <Icon name="ok" size={12} />}
        {status === 'failed' && <Icon name="fail" size={12} />} {STATUS_WORDS[status]}
      </span>
      {note !== undefined && <small>{note}</small>}
    </li>
  );
}

function goToMoment(replay: SharedProgram, problem: ProblemReport, now: number): Promise<void> {
  const stage = onStage.peek();
  const isOnStage = stage !== null && isSameRun(stage.program, replay) && isSameCode(stage.program, replay);

  // After the user's own action, the stage shows another run.
  const isUntouched = actionsOnStage.peek().length === replay.actions.length;
  return isOnStage && isUntouched ? goTo(now) : watch({ ...replay, now }, problem);
}

async function watch(
  { test, seed, amongOurs, actions, now }: SharedProgram,
  { at, text, excerpt }: ProblemReport,
): Promise<void> {
  const finding = isCheckOutdated.peek() ? null : { at, text, ...(excerpt && { place: excerpt.place }) };
  await openSchedule({ test, seed, amongOurs, actions, now }, finding);

  // A bug of the search has a full report.
  if (test?.fault !== undefined) {
    openBugOfDraft(true);
    showTab('Bugs');
  }
}
