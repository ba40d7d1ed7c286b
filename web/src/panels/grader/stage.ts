/** Opens a test's seed on the stage, shortly before its failure. */
import { scenarioOf, type Cs3700Test } from '../../state/controls/grader';
import { goTo, jump } from '../../state/run/moment';
import { frame, notifyAboutRun, playControls } from '../../state/run/run';
import type { Finding } from '../../grading/tally';
import { GRADER_SPEED } from '../../state/run/play-controls';
import { showPlace, closeDialog } from '../../ui/dialogs';
import { ms } from '../../ui/format';
import { openText } from '../../state/run/open-text';

/** How long before the failure the run opens, in µs: a few hops of the grader's network. */
const BEFORE = 500;

export async function openFinding(test: Cs3700Test, { seed, at, reasons }: Finding): Promise<void> {
  const opened = await openSeed(test, seed, at === null ? undefined : Math.max(0, at - BEFORE));
  if (!opened) return;
  const when = at === null ? '' : `, at ${ms(at)} ms`;
  // A notice with a button stays open while the user looks for the cause.
  const back = { text: 'Back to the tests', press: () => showPlace('grader') };
  notifyAboutRun(`${test.name}, seed ${seed}${when}: ${reasons.join('; ')}`, back);
}

/** Opens a seed paused at `to`. Without it, plays from shortly before the first request commits. */
export async function openSeed(test: Cs3700Test, seed: number, to?: number): Promise<boolean> {
  const text = await scenarioOf(test, seed);
  if (text === null) return false;
  playControls.fix(GRADER_SPEED);
  const why = await openText(text, test.name, to === undefined ? {} : { to });
  if (why) return false;
  closeDialog();
  if (to === undefined) {
    // The first commit is the leader's no-op.
    if ((await jump('commit')) && (await jump('commit'))) {
      await goTo(Math.max(0, (frame.peek()?.now ?? 0) - BEFORE));
    }
    playControls.play();
  }
  return true;
}
