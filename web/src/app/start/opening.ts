/** Chooses what a visit opens with: a link's run, the story, or free play. */
import { beginIntroduction, endIntroduction } from '../../state/places/introduction';
import { embedded, readStorage, PANELS_KEY } from '../../state/browser/storage';
import { beginLoadingPlace, endLoadingPlace, leavesStage } from '../../state/run/loading';
import { importOrNotify } from '../../state/browser/parts';
import { ask, onceRunning, open, runsSeen, start, playControls } from '../../state/run/run';
import { FIRST_SCENARIO, FREE_PLAY, newRun } from '../../state/run/scenarios';

/** Nothing is scripted, because the visitor drives the story. */
const STORY = JSON.stringify(newRun('Your first cluster', [22, 26]));

/** What opens if the address names no run. */
const DEFAULT_SCENARIO = embedded ? FIRST_SCENARIO : FREE_PLAY;

/** At this speed the timers race for about four seconds. */
const RACE_SPEED = 1 / 20;

/** The shortest election timeout, in µs. Nothing happens before it, so a visit without the story starts there. */
const FIRST_TIMEOUT = 150_000;

export async function playStory(): Promise<void> {
  endIntroduction();
  if (await open(STORY)) return;
  beginIntroduction(runsSeen.peek());
  playControls.overrideSpeed(RACE_SPEED);
}

export function openPage(): void {
  // A link's run must be the first on the stage, so its loader cannot wait for a running cluster.
  const isLink = (embedded ? /^#(\d|scenario\.)/ : /^#\d/).test(location.hash);
  // After a reload, the history may hold a run that is too long for a link.
  const hasKeptRun = location.hash === '' && Boolean((history.state as { run?: unknown } | null)?.run);
  const awaitsRun = isLink || hasKeptRun;
  void start(null);
  if (!embedded && !isLink && leavesStage(location.hash)) beginLoadingPlace();
  void (awaitsRun ? importOrNotify : onceRunning)(() => import('./settled')).then((part) =>
    part ? part.settled() : endLoadingPlace(),
  );

  if (awaitsRun) return;

  if (!embedded && readStorage(PANELS_KEY) === null && location.hash === '') {
    void playStory();
    // The first paint already has the story's layout.
    beginIntroduction();
  } else void openDefault();
}

async function openDefault(): Promise<void> {
  const reply = await ask({ type: 'open', text: DEFAULT_SCENARIO, to: FIRST_TIMEOUT });

  // Without a run nothing else loads, and “Loading…” would hide the error.
  if (reply?.type !== 'opened') endLoadingPlace();
}
