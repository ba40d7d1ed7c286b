/** Where students start: choosing that moment, and what the editor says while the stage shows another. */
import { slowFrame } from '../../state/run/paced-frame';
import { goTo } from '../../state/run/moment';
import { actions, notifyAboutRun } from '../../state/run/run';
import { AskFirst } from '../../ui/fields';
import { ms } from '../../ui/format';
import { edit, task } from '../own-task/drafts';
import { captureStart, isOnStage, microseconds, showRun } from '../own-task/stage';
import { goalOf, questionsOf, withStart, type Start } from '../own-task/task';

async function startHere(): Promise<void> {
  const start = await captureStart();
  if (start === null) return;

  edit(withStart(task.peek(), start));
  await showRun();
  if (questionsOf(task.peek()).length > 0)
    notifyAboutRun('Students now start here. Check that your answers are still right.');
}

export function ChooseStart() {
  return (
    <div class="question-editor-choose">
      <h3>Where do students start?</h3>
      <p>
        Play the run, crash replicas, or send requests. Pause at the moment that you want to ask about. You
        can also <a href="#gallery">open a scenario</a> or <a href="#puzzles">draw logs</a>.
      </p>
      <div class="question-editor-buttons">
        <button class="primary" onClick={() => void startHere()}>
          Start here, at {ms(slowFrame.value?.now ?? 0)} ms
        </button>
        <button onClick={() => edit({ noRun: true })}>No run</button>
      </div>
    </div>
  );
}

export function StartLine({ start }: { start: Start }) {
  const at = microseconds(start.atMs);
  const goal = goalOf(task.value);
  const hasActed = actions.value.length > 0;
  const isAtStart = isOnStage.value && slowFrame.value?.now === at && !hasActed;

  let warning = '';
  if (!isOnStage.value) warning = 'The stage shows another run.';
  else if (!isAtStart && !goal)
    warning = hasActed ? 'They won’t see what you did since.' : 'The stage shows another moment.';

  return (
    <p class="question-editor-start" data-warns={warning !== ''}>
      <span>
        Students start at{' '}
        <button
          class="go"
          title="Show that moment"
          onClick={() => void (isOnStage.peek() && goal ? goTo(at) : showRun())}
        >
          {ms(at)} ms
        </button>
        . {warning || (!goal && 'Without a goal, they can rewind but not play on.')}
      </span>
      {!isAtStart && (
        <AskFirst
          look="go"
          question="Clear the goal’s ticks?"
          loses={() => Boolean(goal?.lines.length)}
          press={() => void startHere()}
        >
          Start here instead
        </AskFirst>
      )}
    </p>
  );
}
