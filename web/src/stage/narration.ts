/** Connects the guide to the page: what may be said of the run on screen, and when time may wait for it. */

import { batch, computed, signal, untracked } from '@preact/signals';
import { REPLICA, ROLE, type Frame } from '../engine/protocol';
import { endsAtQuestions, guard, held, lessonHides } from '../state/limits';
import { goTo } from '../state/moment';
import { prefersStill } from '../state/motion';
import { leaderRow } from '../state/roles';
import { rulesOff } from '../state/rules-off';
import { actions, changes, frame, hidesRules, play, playback, playing, runsSeen } from '../state/run';
import { settings, showFrame, transport } from '../state/run';
import { captionAt, captions, nextStop } from '../state/tour';
import { fieldOf, type FactOptions } from './draw/facts';
import { Guide, isSummary, type Arrival } from './guide';
import { stageChoice } from './layers';
import { loadSummary, summaryOf, type Sentence } from './sentence';
import { fullSeats, logOptions, told, type Told } from './shown-facts';
import { copySteps } from './steps/requests';
import { messagesOf, type Step } from './steps/step';
import { eventSteps, stepsAt } from './steps/steps';

/** The sentence on screen. */
export const line = signal<Step | undefined>(undefined);

/** The elements that show the sentence and are in view. Time waits only for a sentence that can be seen. */
export const visibleLines = signal(0);

/** Takes the place of the summary, as the introduction's own sentences do. */
export const ownSummary = signal<((frame: Frame) => Sentence) | null>(null);

/** A tour shows its caption itself. As a step, it only holds time. */
export const CAPTION = 'caption';

/** Whether the reader has to predict how the run on screen goes on. */
const awaitsPrediction = computed(
  () => endsAtQuestions.value || (held.value !== null && held.value.seed === settings.value?.seed),
);

/** If only the rule that is off went unmentioned, the reader could tell which one it is. */
const hidesClaims = computed(
  () => hidesRules.value || rulesOff.value.length > 0 || lessonHides.value !== null,
);

/** Whether an explanation could give an answer away. */
export const hidesAnswers = computed(
  () => hidesRules.value || awaitsPrediction.value || lessonHides.value !== null,
);

const requestRate = computed(() => settings.value?.workload.rate ?? 0);

/** Whether time waits for the steps. Under load there are too many of them. */
export const isGuiding = computed(() => {
  const hasSteps = !playback.value && requestRate.value === 0 && !awaitsPrediction.value;
  return transport.isGuided.value && hasSteps && visibleLines.value > 0;
});

/** A run opens with an election that nobody has asked for. Only lessons and tours are about it. */
function isOpening(now: Frame): boolean {
  if (transport.opensUntil === ROLE.CANDIDATE || captions.peek().length > 0) return false;

  const hasActed = actions.peek().some(({ at }) => at <= now.now);
  const isUnused = (row: number) =>
    fieldOf(now, row, REPLICA.LAST) === 0 && fieldOf(now, row, REPLICA.TERM) <= 1;
  return !hasActed && leaderRow(now.replicas) < 0 && [...now.cuts.keys()].every(isUnused);
}

function raftSteps(now: Frame, options: FactOptions, before: Frame | undefined): Step[] {
  const isPaused = !playing.peek();
  if (lessonHides.peek() === 'sentence') return [];

  // Another program may follow other rules, so only what was observed is told.
  if (playback.peek() || awaitsPrediction.peek()) {
    const id = `event ${now.caption?.number}`;
    const isDated = playback.peek() !== null;
    const events = eventSteps(now, options).map((step) => ({
      ...step,
      id,
      isDated,
      goesOn: isDated,
      isQuiet: false,
    }));
    const copies = isPaused ? copySteps({ frame: now, before, options, messages: messagesOf(now) }) : [];
    return [...events, ...copies.map((step) => ({ ...step, claim: undefined }))];
  }

  // At a fixed speed, only the reader's own action interrupts the summary.
  if (!isPaused && !isGuiding.peek())
    return now.caption?.at === actions.peek().at(-1)?.at ? eventSteps(now, options) : [];
  if (!isPaused && isOpening(now)) return [];

  const steps = stepsAt(now, options, before);
  // The reader has seen nothing of the opening election but its win, so it does not count as told.
  return before && isOpening(before) ? steps.map((step) => ({ ...step, story: undefined })) : steps;
}

function summary(now: Frame): Sentence | undefined {
  const own = ownSummary.peek();
  if (own) return own(now);

  // A lesson's own text describes the state.
  const options = logOptions.peek();
  if (playback.peek() || awaitsPrediction.peek() || options.choice?.layers) return undefined;

  const rate = requestRate.peek();
  if (rate > 0) {
    const what = `Clients send ${Number(rate.toPrecision(3))} ${rate === 1 ? 'request' : 'requests'} a second.`;
    return { what, why: loadSummary(now, options) };
  }
  return playing.peek() && isOpening(now) ? undefined : withoutSecrets(summaryOf(now, options));
}

function withoutSecrets<S extends Sentence>(sentence: S): S {
  return hidesClaims.peek() ? { ...sentence, claim: undefined } : sentence;
}

/** A tour's caption tells the event of its own moment, which would otherwise follow it as an echo. */
function quietIfCaptioned(step: Step): Step {
  const isCaptioned = step.event && !guard.peek() && captions.peek().some(({ at }) => at === step.at);
  return isCaptioned && !step.goesOn ? { ...step, isQuiet: true } : step;
}

/** A story that plays again: where it ends, and where the run was before. */
const replay = signal<{ to: number; returnsTo: number; wasPlaying: boolean } | null>(null);

export const isReplaying = computed(() => replay.value !== null);

const guide = new Guide({
  steps(now, before) {
    const steps = raftSteps(now, logOptions.peek(), before).map(withoutSecrets).map(quietIfCaptioned);
    const caption = isGuiding.peek() ? untracked(() => captionAt(now)) : undefined;
    if (!caption) return steps;

    // The caption takes the place of the steps of its moment.
    const others = steps.map((step) =>
      step.isDecisive && step.at === now.now ? { ...step, isQuiet: true } : step,
    );
    return [
      { id: `${CAPTION} ${caption.text}`, what: caption.text, at: now.now, isDecisive: true },
      ...others,
    ];
  },
  summary,
  mode() {
    if (!playing.peek()) return 'paused';
    return isGuiding.peek() ? 'guided' : 'fixed';
  },
  speed: () => transport.speedOverride.peek() ?? transport.speed.peek(),
  prefersStill,
  nextStop: () => Math.min(untracked(nextStop), replay.peek()?.to ?? Infinity),
  show: showFrame,
});

const lastStory = signal<Guide['lastStory']>(undefined);

/** Lessons and tours have this button in their cards. */
export const canWatchAgain = computed(() => {
  const isBetweenStories = line.value === undefined || isSummary(line.value);
  const hasOwnWayBack = stageChoice.value.layers !== undefined || captions.value.length > 0;
  return (
    lastStory.value !== undefined && isBetweenStories && isGuiding.value && !hasOwnWayBack && !replay.value
  );
});

function toldAt(now: Frame | null): Told | undefined {
  if (!now || !isGuiding.peek()) return undefined;
  // The opening election is no step, but its votes are all that there is to see.
  if (isOpening(now)) return { messages: messagesOf(now).map(({ id }) => id) };

  const steps = guide.shown;
  const messages = steps.flatMap((step) => step.messages ?? []);
  return { messages, entry: steps[0]?.entry, repaired: steps[0]?.repaired };
}

function publish(): void {
  batch(() => {
    // While the run is paused, the guide makes the same sentence anew for each frame.
    const shown = line.peek();
    if (guide.current !== shown && JSON.stringify(guide.current) !== JSON.stringify(shown))
      line.value = guide.current;

    const about = toldAt(frame.peek());
    if (JSON.stringify(about) !== JSON.stringify(told.peek())) told.value = about;
    fullSeats.value = guide.seats;
    lastStory.value = guide.lastStory;
  });
}

/** Plays the last story again, and then returns. Going back in time loses nothing, so the run stays as it is. */
export async function watchAgain(): Promise<void> {
  const story = guide.lastStory;
  if (!story) return;

  guide.isReplaying = true;
  replay.value = { to: story.to, returnsTo: frame.peek()!.now, wasPlaying: playing.peek() };
  await goTo(story.from);
  play();
}

function endReplay(): void {
  guide.isReplaying = false;
  replay.value = null;
}

export async function returnFromReplay(): Promise<void> {
  const back = replay.peek();
  if (!back) return;

  await goTo(back.returnsTo);
  endReplay();
  if (back.wasPlaying) play();
}

transport.guide = {
  pace(real) {
    const pace = guide.pace(real);
    publish();

    const isReplayOver = frame.peek()!.now >= (replay.peek()?.to ?? Infinity);
    if (isReplayOver && guide.isRead) void returnFromReplay();
    return pace;
  },
  defers: (next) => guide.defers(next),
};

let seen = { frame: null as Frame | null, changes: -1, run: -1 };

function arrivalOf(now: Frame): Arrival {
  const before = seen.frame;
  if (!before || runsSeen.peek() !== seen.run || now.now < before.now) return 'jumped';
  if (changes.peek() !== seen.changes) return actions.peek().at(-1)?.at === now.now ? 'acted' : 'jumped';
  if (playing.peek()) return 'played';

  // The frame that was on its way when the run paused may be a few events ahead.
  const isNext = now.counters.processed - before.counters.processed <= 1 || guide.awaits(now);
  return isNext ? 'stepped' : 'jumped';
}

frame.subscribe((now) => {
  if (!now) return;

  const arrival = arrivalOf(now);
  if (runsSeen.peek() !== seen.run || now.branch !== seen.frame?.branch) guide.beginRun();
  if (changes.peek() !== seen.changes) endReplay();
  seen = { frame: now, changes: changes.peek(), run: runsSeen.peek() };

  guide.see(now, arrival);
  publish();
});

playing.subscribe((plays) => {
  if (plays) guide.resume();
  guide.refresh();
  publish();
});

// What may be said changes with these, and a sentence must not outlast that.
const CIRCUMSTANCES = [
  isGuiding,
  hidesClaims,
  lessonHides,
  awaitsPrediction,
  requestRate,
  stageChoice,
  ownSummary,
  captions,
];

for (const circumstance of CIRCUMSTANCES) {
  circumstance.subscribe(() => {
    guide.release();
    guide.refresh();
    publish();
  });
}
