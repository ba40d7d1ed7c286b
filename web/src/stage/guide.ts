/**
 * Guided pace: chooses the step to tell, and makes time wait for its sentence. It changes only how real time turns
 * into virtual time, and so never a trace.
 *
 * The engine stops at each event of the trace. If that event would end a sentence before it can be read, its frame
 * waits here, off the screen. So a sentence is always true of the frame on screen, and is never cut short.
 */

import type { Frame } from '../engine/protocol';
import type { Pace } from '../state/transport';
import type { FullSeats } from './draw/facts';
import { textOf, type Sentence } from './sentence';
import { LONG_AGO, TIME_TO_READ, type Step, type Story } from './steps/step';

/** In ms of real time: how long a message takes to cross the stage, and how long in a story that is a repeat. */
const CROSSING = 1000;
const QUICK_CROSSING = 500;

/** How long time holds on a decisive step, in ms of real time. */
const HOLD = { least: 2000, perLetter: 28, most: 8000 };

/** For a wait up to this long, in ms of real time, messages would only twitch into their resting pose and back. */
const SHORT_WAIT = 400;

/** How long full seats stay after their step, in ms of real time. */
const SEATS_LINGER = 1500;

/** The summary waits this long after a step, in ms of real time, since the next step often follows at once. */
const PAUSE_BEFORE_SUMMARY = 700;

/** How long ago a step may have happened to be told still, in µs of real time at the usual speed. */
const FRESH = { playing: 2e6, paused: 8e6 };

/** A kind of story is told in full this many times in a visit. */
const FULL_TELLINGS = 2;

const SUMMARY = 'summary';

export const isSummary = (step: Step | undefined): boolean => step?.id === SUMMARY;

/** What there is to say, and the state of the page. */
export interface Narrator {
  steps(frame: Frame, before: Frame | undefined): Step[];
  summary(frame: Frame): Sentence | undefined;
  mode(): 'paused' | 'guided' | 'fixed';
  /** The speed between steps. */
  speed(): number;
  /** Whether steps are shown as still frames. */
  prefersStill(): boolean;
  /** Time must stop exactly at this moment, in µs. */
  nextStop(): number;
  show(frame: Frame): void;
}

/** How a frame came on screen: by playing, by the reader's action, by a single step, or by a jump through time. */
export type Arrival = 'played' | 'acted' | 'stepped' | 'jumped';

export class Guide {
  /** The step or the summary on screen. */
  current: Step | undefined;
  seats: FullSeats | undefined;
  /** The virtual times between which the last story was told, once it is over. */
  lastStory: { from: number; to: number } | undefined;
  /** Tells every story in full, however often the reader has seen it. */
  isReplaying = false;

  readonly #narrator: Narrator;
  #frame: Frame | undefined;
  /** The frame before the one on screen, if nothing was skipped in between. */
  #before: Frame | undefined;
  /** The last summary. Frames share their records until something happens. */
  #summary: { of: Frame['replicas']; step: Step | undefined } | undefined;
  #steps: Step[] = [];
  /** A frame that the engine has reached, but that is not on screen. */
  #waiting: { frame: Frame; steps: Step[] } | undefined;

  /** Real time while the run plays, in ms, and the times on that clock at which something may change. */
  #clock = 0;
  #readAt = 0;
  #summaryAt = 0;
  #isHeld = false;
  #lingering: { id: string; seats: FullSeats; until: number } | undefined;

  readonly #told = new Set<string>();
  /** When the last step that was told had happened. Nothing older is told after it. */
  #newestAt = LONG_AGO;
  /** When the summary last took over at guided pace. A pause brings back no step that was over by then. */
  #summedUpAt = LONG_AGO;
  /** The virtual time of the one frame that shows the current step's messages on their way. */
  #midway = Infinity;
  #story: { from: number; to: number } | undefined;

  /** For each kind of story, those that were told in full. */
  readonly #tellings = new Map<string, string[]>();
  #run = 0;

  constructor(narrator: Narrator) {
    this.#narrator = narrator;
  }

  get isRead(): boolean {
    return this.#clock >= this.#readAt;
  }

  /** The step on screen as the frame on screen has it. Several candidates share one step. */
  get shown(): Step[] {
    return this.#steps.filter(({ id }) => id === this.current?.id);
  }

  /** Another run or branch is on the stage. It reuses terms and indexes for other stories. */
  beginRun(): void {
    this.#run += 1;
    this.current = this.lastStory = this.#story = this.#lingering = undefined;
  }

  /** Takes in the frame that has come on screen. */
  see(frame: Frame, arrival: Arrival): void {
    const before = this.#frame;
    if (arrival === 'jumped') {
      this.#told.clear();
      this.#steps = [];
      this.#newestAt = this.#summedUpAt = LONG_AGO;
      this.#story = this.#lingering = undefined;
    }
    if (arrival !== 'played') this.release();

    // The same moment may come again, with other details.
    const isSameMoment = frame.now === before?.now && frame.events === before.events;
    if (!isSameMoment) this.#before = arrival === 'jumped' ? undefined : before;

    if (this.#waiting?.frame === frame) this.#steps = this.#waiting.steps;
    else if (arrival !== 'played' || frame.replicas !== before?.replicas)
      this.#steps = this.#stepsOf(frame, this.#before, this.#steps);

    this.#frame = frame;
    this.#waiting = undefined;
    this.#update();
  }

  /** Whether this frame has been waiting off the screen. */
  awaits(frame: Frame): boolean {
    return this.#waiting?.frame === frame;
  }

  /** The reader has done something, and never waits for a sentence. */
  release(): void {
    this.#readAt = this.#summaryAt = this.#clock;
  }

  /** Looks at the same frame again, after the state of the page has changed. */
  refresh(): void {
    if (!this.#frame) return;

    this.#summary = undefined;
    this.#steps = this.#stepsOf(this.#frame, this.#before, this.#steps);

    const frame = this.#waiting?.frame;
    if (frame) {
      this.#waiting = { frame, steps: this.#stepsOf(frame, this.#frame, this.#steps) };
      this.#narrator.show(frame);
    } else this.#update();
  }

  /** Play was pressed. Steps whose messages still travel go on. */
  resume(): void {
    this.release();
    this.current = undefined;
    this.#told.clear();
    if (this.isReplaying) return;

    // The reader had all the time that they wanted for the paused frame, so it is not held again.
    for (const { id, at, isDecisive, goesOn } of this.#steps) {
      const isOver = goesOn !== true && at < this.#frame!.now;
      if (isDecisive || isOver) this.#told.add(id);
    }
  }

  /** Lets `real` ms pass, and says how time goes on. Undefined at a fixed speed. */
  pace(real: number): Pace | undefined {
    this.#clock += real;
    if (this.#waiting && !this.#keepsWaiting(this.#waiting)) this.#narrator.show(this.#waiting.frame);
    else this.#update();

    if (!this.#frame || this.#narrator.mode() !== 'guided') return undefined;
    const from = (this.#waiting?.frame ?? this.#frame).now;
    const speed = this.#speed();
    this.#isHeld = speed === 0 && (this.#isHeld || this.#readAt - this.#clock > SHORT_WAIT);
    return { speed, isHeld: this.#isHeld, from, limit: this.#narrator.nextStop() };
  }

  /** Whether this frame, which the engine has just reached, must stay off the screen for now. */
  defers(frame: Frame): boolean {
    if (!this.#frame || this.#narrator.mode() !== 'guided') return false;

    const last = this.#waiting ?? { frame: this.#frame, steps: this.#steps };
    const isQuiet = frame.replicas === last.frame.replicas && frame.now < this.#narrator.nextStop();
    this.#waiting = { frame, steps: isQuiet ? last.steps : this.#stepsOf(frame, last.frame, last.steps) };
    return this.#keepsWaiting(this.#waiting);
  }

  #keepsWaiting({ frame, steps }: { frame: Frame; steps: Step[] }): boolean {
    return this.#cutsShort(frame, steps) || this.#isSkipped(frame, steps);
  }

  /** Whether this frame would end the sentence on screen before it can be read. */
  #cutsShort(frame: Frame, steps: Step[]): boolean {
    if (this.isRead || !this.current) return false;

    const same = this.#stillTrue(frame, steps);
    if (!same) return true;

    const [next] = this.#untold(frame, steps);
    if (!next) return false;

    // Beside a step that is over, time runs at its usual speed, and other messages or a scripted fault would pass untold.
    // An action's sentence has no story, and never holds time.
    const { story } = this.current;
    const isOtherStory = story !== undefined && story.kind !== next.story?.kind;
    const changesPicture = next.goesOn === true || next.event !== undefined;
    const waitsItsTurn = isOtherStory && changesPicture && same.goesOn !== true;
    return next.isDecisive === true || waitsItsTurn || isSummary(this.current);
  }

  /** With reduced motion, a step shows its first frame and one with its messages midway, and none in between. */
  #isSkipped(frame: Frame, steps: Step[]): boolean {
    if (!this.#narrator.prefersStill() || !this.#stillTrue(frame, steps)?.goesOn) return false;

    const isMidway = frame.now >= this.#midway && this.#frame!.now < this.#midway;
    const mustStop = frame.violation !== null || frame.over || frame.now >= this.#narrator.nextStop();
    return !isMidway && !mustStop && this.#choose(frame, steps)?.id === this.current?.id;
  }

  #speed(): number {
    const { frame, steps } = this.#waiting ?? { frame: this.#frame!, steps: this.#steps };
    const isHeld = this.current?.isDecisive === true && !this.isRead;
    if (isHeld || (this.#waiting && this.#cutsShort(frame, steps))) return 0;

    const { hop = 0, crossing = CROSSING } = this.#stillTrue(frame, steps) ?? {};
    return hop > 0 ? hop / (1000 * crossing) : this.#narrator.speed();
  }

  /** The frame's steps, the most urgent first. While the run plays, a repeated story has only its brief sentence. */
  #stepsOf(frame: Frame, before: Frame | undefined, earlier: Step[]): Step[] {
    const wentOn = (step: Step): boolean => earlier.some(({ id, goesOn }) => id === step.id && goesOn);
    const rank = ({ at, isDecisive }: Step): number => Number(isDecisive === true && at === frame.now);
    const steps = this.#narrator
      .steps(frame, before)
      .map((step) => (step.later && !wentOn(step) ? { ...step, ...step.later } : step))
      .toSorted((a, b) => rank(b) - rank(a) || Math.sign(b.at - a.at) || 0);
    if (this.#narrator.mode() === 'paused') return steps;

    const briefs = new Map<string, Step>();
    const full = steps.map((step) => {
      const { story, at, hop = 0, goesOn = false, isOvertaken = false } = step;
      if (!story || !this.#isRepeat(story)) return step;

      if (story.brief && !step.isQuiet && !briefs.get(story.id)?.goesOn) {
        // If another leader takes a request over, that is worth telling again.
        const id = `brief ${story.id} ${story.brief.what}`;
        briefs.set(story.id, {
          ...story.brief,
          id,
          at,
          hop,
          goesOn,
          isOvertaken,
          story,
          messages: step.messages ?? [],
          crossing: QUICK_CROSSING,
        });
      }
      return { ...step, isQuiet: true };
    });
    return [...full, ...briefs.values()];
  }

  #isRepeat({ kind, id }: Story): boolean {
    const told = this.#tellings.get(kind) ?? [];
    return !this.isReplaying && told.length >= FULL_TELLINGS && !told.includes(`${this.#run} ${id}`);
  }

  #summaryOf(frame: Frame): Step | undefined {
    if (this.#summary?.of !== frame.replicas) {
      const summary = this.#narrator.summary(frame);
      this.#summary = { of: frame.replicas, step: summary && { ...summary, id: SUMMARY, at: LONG_AGO } };
    }
    return this.#summary.step;
  }

  /** The current step as this frame has it, if its sentence is true of the frame. */
  #stillTrue(frame: Frame, steps: Step[]): Step | undefined {
    const { current } = this;
    if (!current) return undefined;

    const same = isSummary(current) ? this.#summaryOf(frame) : steps.find(({ id }) => id === current.id);
    // Late replies fill no more seats, so the sentence keeps its count.
    return same && (same.seats || textOf(same) === textOf(current)) ? same : undefined;
  }

  #untold({ now }: Frame, steps: Step[]): Step[] {
    const oldest = Math.max(this.#newestAt, now - FRESH.playing * this.#narrator.speed());
    return steps.filter(({ id, at, isQuiet, isOvertaken, isDecisive, goesOn }) => {
      if (isQuiet || isOvertaken || at === LONG_AGO || this.#told.has(id)) return false;
      return isDecisive ? at === now : goesOn || at >= oldest;
    });
  }

  /** The step to show beside this frame while the run plays. */
  #choose(frame: Frame, steps: Step[]): Step | undefined {
    const same = this.#stillTrue(frame, steps);
    if ((same || this.current?.isDated) && !this.isRead) return this.current;

    const [next] = this.#untold(frame, steps);
    if (same?.goesOn && !same.isQuiet && (!next || next.at < this.current!.at)) return this.current;

    // At a fixed speed, time does not wait. The line stays empty for a while, so that it does not flicker.
    if (!this.isRead) return undefined;
    if (next) return next;
    if (this.#clock < this.#summaryAt || isSummary(same)) return same && this.current;
    return this.#summaryOf(frame);
  }

  #update(): void {
    const frame = this.#frame;
    if (!frame) return;

    if (this.#narrator.mode() === 'paused') this.#showPaused(frame);
    else this.#showPlaying(frame);
  }

  #showPaused(frame: Frame): void {
    const { current } = this;
    const oldest = frame.now - FRESH.paused * this.#narrator.speed();
    const newest = this.#steps.find(({ at, goesOn }) => at >= oldest && (goesOn || at >= this.#summedUpAt));

    // Stepping on from a commit or a win keeps its sentence and seats, until something newer happens.
    const same = this.#stillTrue(frame, this.#steps);
    const keeps = current?.seats && same && current.at <= frame.now && current.at >= (newest?.at ?? oldest);

    this.current = keeps ? current : (newest ?? this.#summaryOf(frame));
    this.seats = this.current?.seats ?? this.#steps.find(({ at, seats }) => seats && at === frame.now)?.seats;
    this.#lingering = undefined;
  }

  #showPlaying(frame: Frame): void {
    const next = this.#choose(frame, this.#steps);
    if (next && next !== this.current) this.#begin(next, frame);

    // Beside the next sentence, which is about an entry, the votes of a win would read as that entry's copies.
    const leavesWin = next?.id !== this.current?.id && this.current?.seats && !this.current.seats.index;
    if (leavesWin && this.#lingering) this.#lingering.until = this.#clock;
    this.current = next;

    const isTelling =
      next && !isSummary(next) && (!this.isRead || this.#stillTrue(frame, this.#steps)?.goesOn);
    if (isTelling)
      this.#summaryAt = this.#clock + (this.#narrator.mode() === 'guided' ? PAUSE_BEFORE_SUMMARY : 0);

    if (this.#story && isTelling) this.#story.to = frame.now;
    else if (this.#story && this.#clock >= this.#summaryAt)
      [this.lastStory, this.#story] = [this.#story, undefined];

    this.#showSeats(frame);
  }

  #begin(step: Step, { now }: Frame): void {
    const text = textOf(step);
    const hold = Math.min(Math.max(HOLD.least, HOLD.perLetter * text.length), HOLD.most);
    const hasSameWords = this.current !== undefined && textOf(this.current) === text;
    if (!hasSameWords) this.#readAt = this.#clock + (step.isDecisive ? hold : TIME_TO_READ);
    if (isSummary(step)) {
      if (this.#narrator.mode() === 'guided') this.#summedUpAt = now;
      return;
    }

    this.#told.add(step.id);
    this.#newestAt = Math.max(this.#newestAt, step.at);
    this.#midway = step.hop ? now + step.hop / 2 : Infinity;

    const { story } = step;
    if (!story) return;
    this.#story ??= { from: now, to: now };

    const told = this.#tellings.get(story.kind) ?? [];
    const key = `${this.#run} ${story.id}`;
    if (told.length < FULL_TELLINGS && !told.includes(key)) this.#tellings.set(story.kind, [...told, key]);
  }

  /** Full seats appear at their moment, even if their step is not told, and linger after it. */
  #showSeats({ now }: Frame): void {
    const filled = this.#steps.filter(({ seats, at }) => seats && at === now);
    const { id, seats } = filled.find((step) => step.id === this.current?.id) ?? filled[0] ?? {};
    if (id && seats && id !== this.#lingering?.id) this.#lingering = { id, seats, until: 0 };

    const lingering = this.#lingering;
    const isHeld = lingering?.id === this.current?.id && !this.isRead;
    if (lingering && (lingering.until === 0 || isHeld)) lingering.until = this.#clock + SEATS_LINGER;

    const stays =
      lingering && this.#clock < lingering.until && this.#steps.some((step) => step.id === lingering.id);
    this.seats = stays ? lingering.seats : undefined;
  }
}
