/** Puts a student's run on the stage. The class table stays as it is. */
import type { TimedAction } from '../../engine/protocol/exercise-protocol';
import type { Stamped } from '../../engine/protocol/protocol';
import { examine } from '../../lessons/exercise/examiner';
import { openText } from '../../state/run/open-text';
import { notify, ScopedNotices } from '../../state/browser/notices';
import { play } from '../../state/run/run';
import { closeDialog, openDialog, showPlace } from '../../ui/dialogs';
import { textOfSubmission } from '../submissions/submitted-files';
import { studentNameIn } from '../../lessons/answers/student-name';

const micros = (ms: number): number => Math.round(ms * 1000);

const aboutRun = new ScopedNotices();

// The teacher may also return with the browser's Back.
openDialog.subscribe((dialog) => {
  if (dialog === 'teach') aboutRun.end();
});

/** Only for a submission that was graded, so that its actions are known to be valid. */
export async function watchRun(file: string, exercise: string): Promise<void> {
  const [text, opened] = await Promise.all([textOfSubmission(file), examine({ ask: 'open', exercise })]);
  if (text === null) notify(`${file} can no longer be read. Drop it again.`, 'bad');
  if (text === null || opened === null) return;

  const submitted = JSON.parse(text) as { actions: TimedAction[] };
  const actions = submitted.actions.map(({ at_ms, ...action }) => ({ at: micros(at_ms), action }) as Stamped);
  const refusal = await openText(opened.scenario, null, { actions, to: micros(opened.startMs ?? 0) });
  if (refusal !== null) return;

  closeDialog();
  play();
  aboutRun.notify(`This is the run that ${studentNameIn(text)} submitted.`, 'info', {
    text: 'Back to grades',
    press: () => showPlace('teach'),
  });
}
