/**
 * Guided pace: chooses the step to tell, and makes time wait for its sentence. It changes only how real time turns
 * into virtual time, and so never a trace.
 *
 * The engine stops at each event of the trace. If that event would end a sentence before it can be read, its frame
 * waits here, off the screen. So a sentence is always true of the frame on screen, and is never cut short.
 */

import type { Frame } from '../../engine/protocol/protocol';
import type { Pace } from '../../state/run/play-controls';
import type { FullSeats } from '../labels/facts';
import { LingeringSeats } from './lingering-seats';
import { ReadingClock } from './reading-clock';
import { textOf, type Sentence } from '../steps/sentence';
import { chooseOnArrival, choosePaused, choosePlaying, mustHold, mustWait, stillTrue } from './step-choice';
import type { Choices, Reader } from './step-choice';
import { isSummary, LONG_AGO, SUMMARY, type NarrationStep } from '../steps/step';
import { ToldStories } from './told-stories';

/** How long a message takes to cross the stage beside a short sentence, in ms of real time. */
const CROSSING = 1000;

/** How long ago a step may have happened to be told still, in µs of real time at the usual speed. */
const FRESH = { playing: 2e6, paused: 8e6 };

/** How much faster time runs while only a client's retry is awaited. */
const RETRY_SPEEDUP = 4;

/** Time runs at least so fast that it would reach the retry in this many µs of real time. */
const RETRY_APPROACH = 600_000;

/** What there is to say, and the state of the page. */
export interface Narrator {
  steps(frame: Frame, before: Frame | undefined): NarrationStep[];
  summary(frame: Frame): Sentence | undefined;
  mode(): 'paused' | 'guided' | 'fixed';
  /** Whether a link has just opened on this frame, and whether its sentence is to say why a request waits. */
  linkOpensOn(frame: Frame): 'wait' | 'event' | undefined;
  /** The speed between steps. */
  speed(): number;
  /** Whether nothing worth watching happens until a client retries. */
  awaitsRetry(frame: Frame): boolean;
  /** Whether steps are shown as still frames. */
  prefersStill(): boolean;
  /** Time must stop exactly at this moment, in µs. */
  nextStop(): number;
  show(frame: Frame): void;
}

/** How a frame came on screen: by playing, by the reader's action, by a single step, or by a jump through time. */
export type Arrival = 'played' | 'acted' | 'stepped' | 'jumped';

interface Narrated extends Choices {
  frame: Frame;
  /** The frame before it, if nothing was skipped in between. */
  before: Frame | undefined;
}

/** What has been told since the last jump. Its times are virtual. */
const newHistory = () => ({
  told: new Set<string>(),
  /** When the last step that was told had happened. Nothing older is told after it. */
  newestAt: LONG_AGO,
  /** When the summary was last on screen at guided pace. A pause brings back no step from before that. */
  summedUpAt: LONG_AGO,
  /** The one still frame that shows the current step's messages on their way. */
  midway: Infinity,
});

export class Guide {
  /** The step or the summary on screen. */
  current: NarrationStep | undefined;
  seats: FullSeats | undefined;
  /** Tells every story in full, however often the reader has seen it. */
  isReplaying = false;
  readonly stories = new ToldStories();

  readonly #narrator: Narrator;
  readonly #clock = new ReadingClock();
  readonly #lingering = new LingeringSeats();
  #history = newHistory();
  #onScreen: Narrated | undefined;
  /** A frame that the engine has reached, but that is not on screen. */
  #waiting: Narrated | undefined;

  constructor(narrator: Narrator) {
    this.#narrator = narrator;
  }

  get isRead(): boolean {
    return this.#clock.progress !== 'unread';
  }

  /** The step on screen as the frame on screen has it. Several candidates share one step. */
  get shown(): NarrationStep[] {
    return this.#onScreen?.steps.filter(({ id }) => id === this.current?.id) ?? [];
  }

  /** Another run or branch is on the stage. */
  beginRun(): void {
    this.current = undefined;
    this.stories.beginRun();
    this.#lingering.clear();
  }

  /** Takes in the frame that has come on screen. */
  see(frame: Frame, arrival: Arrival): void {
    const last = this.#onScreen;
    const hasJumped = arrival === 'jumped';
    if (hasJumped) {
      this.#history = newHistory();
      this.stories.end();
      this.#lingering.clear();
    }
    if (arrival !== 'played') this.release();

    // The same moment may come again, with other details.
    let before = hasJumped ? undefined : last?.frame;
    if (frame.now === last?.frame.now && frame.events === last.frame.events) before = last.before;

    // Frames share their records until something happens.
    const isUnchanged = arrival === 'played' && frame.replicas === last?.frame.replicas;
    if (this.#waiting?.frame === frame) this.#onScreen = { ...this.#waiting, before };
    else if (isUnchanged) this.#onScreen = { ...last, frame, before };
    else this.#onScreen = this.#narrate(frame, before, hasJumped ? [] : last?.steps);

    this.#waiting = undefined;
    this.#update();
  }

  /** Whether this frame has been waiting off the screen. */
  awaits(frame: Frame): boolean {
    return this.#waiting?.frame === frame;
  }

  /** The reader has done something, and never waits for a sentence. */
  release(): void {
    this.#clock.release();
  }

  /** Looks at the same frame again, after the state of the page has changed. */
  refresh(): void {
    if (!this.#onScreen) return;

    const { frame, before, steps } = this.#onScreen;
    this.#onScreen = this.#narrate(frame, before, steps);

    if (this.#waiting) {
      this.#waiting = this.#narrate(this.#waiting.frame, frame, this.#onScreen.steps);
      this.#narrator.show(this.#waiting.frame);
    } else this.#update();
  }

  /** Play was pressed. Steps whose messages still travel go on. */
  resume(): void {
    const wasSummedUp = isSummary(this.current);
    this.release();
    this.current = undefined;
    if (this.isReplaying || !this.#onScreen) return;

    // The reader had all the time that they wanted for the paused frame, so it is not held again.
    const { frame, steps } = this.#onScreen;
    for (const { id, at, isDecisive, goesOn } of this.stories.shorten(steps)) {
      const isOver = goesOn !== true && at < frame.now;
      if (isDecisive || isOver) this.#history.told.add(id);
      else if (!wasSummedUp) this.#history.told.delete(id);
    }
  }

  /** Lets `real` ms pass, and says how time goes on. Undefined at a fixed speed. */
  pace(real: number): Pace | undefined {
    this.#clock.now += real;
    if (this.#waiting && !this.#keepsWaiting(this.#waiting)) this.#narrator.show(this.#waiting.frame);
    else this.#update();

    const newest = this.#waiting ?? this.#onScreen;
    if (!newest || this.#narrator.mode() !== 'guided') return undefined;

    const speed = this.#speed(newest);
    return {
      speed,
      isHeld: this.#clock.holdsAt(speed),
      from: newest.frame.now,
      limit: this.#narrator.nextStop(),
    };
  }

  /** Whether this frame, which the engine has just reached, must stay off the screen for now. */
  defers(frame: Frame): boolean {
    const last = this.#waiting ?? this.#onScreen;
    if (!last || this.#narrator.mode() !== 'guided') return false;

    const isUnchanged = frame.replicas === last.frame.replicas && frame.now < this.#narrator.nextStop();
    this.#waiting = isUnchanged ? { ...last, frame } : this.#narrate(frame, last.frame, last.steps);
    return this.#keepsWaiting(this.#waiting);
  }

  #narrate(frame: Frame, before: Frame | undefined, earlier: NarrationStep[] = []): Narrated {
    const wentOn = (step: NarrationStep): boolean =>
      earlier.some(({ id, goesOn }) => id === step.id && goesOn);
    const rank = ({ at, isDecisive }: NarrationStep): number =>
      Number(isDecisive === true && at === frame.now);
    const steps = this.#narrator
      .steps(frame, before)
      .map((step) => (step.later && !wentOn(step) ? { ...step, ...step.later } : step))
      .map((step) => (this.isReplaying ? step : this.stories.withoutKnownReason(step)))
      .toSorted((a, b) => rank(b) - rank(a) || Math.sign(b.at - a.at) || 0);

    const isInFull = this.isReplaying || this.#narrator.mode() === 'paused';
    const sentence = this.#narrator.summary(frame);
    const summary = sentence && this.stories.withoutKnownReason({ ...sentence, id: SUMMARY, at: LONG_AGO });
    return { frame, before, steps: isInFull ? steps : this.stories.shorten(steps), summary };
  }

  #readerAt({ frame }: Narrated): Reader {
    const { told, newestAt } = this.#history;
    const oldest = Math.max(newestAt, frame.now - FRESH.playing * this.#narrator.speed());
    return { current: this.current, progress: this.#clock.progress, told, oldest };
  }

  #keepsWaiting(next: Narrated): boolean {
    return mustWait(this.#readerAt(next), next) || this.#isSkipped(next);
  }

  /** With reduced motion, a step shows its first frame and one with its messages midway, and none in between. */
  #isSkipped(next: Narrated): boolean {
    if (!this.#narrator.prefersStill() || !stillTrue(this.current, next)?.goesOn) return false;

    const { frame } = next;
    const { midway } = this.#history;
    const isMidway = frame.now >= midway && this.#onScreen!.frame.now < midway;
    const mustStop = frame.violation !== null || frame.over || frame.now >= this.#narrator.nextStop();
    return !isMidway && !mustStop && choosePlaying(this.#readerAt(next), next)?.id === this.current?.id;
  }

  #speed(newest: Narrated): number {
    const reader = this.#readerAt(newest);
    if (mustHold(reader, newest) || (this.#waiting && mustWait(reader, newest))) return 0;

    const step = stillTrue(this.current, newest);
    if (step?.hop) return step.hop / (1000 * this.#crossingOf(step));

    const onlyWaits = isSummary(this.current) || (step?.isDecisive && step.goesOn);
    const hurries = onlyWaits && this.isRead && this.#narrator.awaitsRetry(newest.frame);
    if (!hurries) return this.#narrator.speed();

    // A client doubles its wait with each retry, so after a long outage the next one is seconds away.
    const { now, situation } = newest.frame;
    const left = situation?.wait?.kind === 'retry' ? (situation.wait.retryAt ?? now) - now : 0;
    return Math.max(this.#narrator.speed() * RETRY_SPEEDUP, left / RETRY_APPROACH);
  }

  /** A step's messages travel for as long as its sentence is read, so that the picture does not stop. */
  #crossingOf({ crossing, isOneWay, isDecisive }: NarrationStep): number {
    if (crossing) return crossing;
    // Its sentence was read while time held.
    if (isDecisive) return CROSSING / 2;

    const { readingTime } = this.#clock;
    return Math.max(CROSSING, isOneWay ? readingTime : readingTime / 2);
  }

  #update(): void {
    if (!this.#onScreen) return;

    if (this.#narrator.mode() === 'paused') this.#showPaused(this.#onScreen);
    else this.#showPlaying(this.#onScreen);
  }

  #showPaused(shown: Narrated): void {
    const { now } = shown.frame;
    const oldest = Math.max(this.#history.summedUpAt, now - FRESH.paused * this.#narrator.speed());
    const link = this.#narrator.linkOpensOn(shown.frame);
    const latestEvent = shown.frame.situation?.latestEvent ?? LONG_AGO;

    this.current = link
      ? chooseOnArrival(link === 'wait', latestEvent, shown)
      : choosePaused(this.current, oldest, shown);
    this.seats = this.current?.seats ?? shown.steps.find(({ at, seats }) => seats && at === now)?.seats;
    this.#lingering.clear();
    if (isSummary(this.current)) this.stories.end();
  }

  #showPlaying(shown: Narrated): void {
    const { now } = shown.frame;
    const isGuided = this.#narrator.mode() === 'guided';

    const next = choosePlaying(this.#readerAt(shown), shown);
    if (next && next !== this.current) {
      this.#begin(next, now);
      // The summary may return before the next frame is narrated.
      shown.summary &&= this.stories.withoutKnownReason(shown.summary);
    }
    this.current = next;
    this.seats = this.#lingering.update(next, shown, this.#clock);

    if (!next || isSummary(next)) {
      if (next && isGuided) this.#history.summedUpAt = now;
      // A summary may only bridge two steps. The story is over if none comes soon.
      const isOver = this.#clock.progress === 'settled' || (this.#clock.hasStood && !this.#waiting);
      if (isOver) this.stories.end();
    } else if (!this.isRead || stillTrue(next, shown)?.goesOn) {
      this.stories.extendTo(now);
      if (isGuided && !stillTrue(next, shown)?.isQuiet) this.#clock.delaySummary();
    }
  }

  #begin(step: NarrationStep, now: number): void {
    const hasSameWords = this.current !== undefined && textOf(this.current) === textOf(step);
    if (!hasSameWords) this.#clock.begin(step);
    this.stories.tell(step, now);
    if (isSummary(step)) return;

    const history = this.#history;
    history.told.add(step.id);
    history.newestAt = Math.max(history.newestAt, step.at);
    history.summedUpAt = Math.min(history.summedUpAt, step.at);
    history.midway = step.hop ? now + step.hop / 2 : Infinity;
  }
}
