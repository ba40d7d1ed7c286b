/** Where the reader is in one figure: which run, and at what time. The view calls `advance` while it plays. */
import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import type { Instance } from '../engine/core/core';
import { stepsOf, variantsOf, type Figure } from './figures/figure';
import { takeOf, type Take } from './figures/take';
import { sentencesOf, type Sentence } from './picture/sentences';
import { keyOf, toldOf } from './picture/told';
import { isInFlight, LATENCY, type Variant } from './runs/film';
import { captionOf, type FigureText } from './words';

/** How many ms of the run pass in one second. A routine message takes half a second, and a repeat half of that. */
const SPEED = { message: 2 * LATENCY, repeat: 4 * LATENCY, timers: 70, idle: 130 };

/** How long a sentence stays, in seconds. */
export const READING_TIME = 2;

const sentenceAt = (sentences: Sentence[], time: number): Sentence | undefined =>
  sentences.find(({ start, end }) => start <= time && time < end);

/** An entry's fate is what two runs are compared by, so it is told even if it is the same in both. */
const isDeletion = (sentence: Sentence): boolean =>
  'changes' in sentence && sentence.changes[0]!.kind === 'deletes';

export class Player {
  readonly figure: Figure;
  readonly text: FigureText;
  readonly #variant = signal<Variant>('on');
  readonly #time = signal(0);
  /** The stop or prediction that it plays toward; null while it stands still. */
  readonly #target = signal<number | null>(null);
  /** It waits at the prediction. Dragging the slider past that moment asks nothing. */
  readonly #isAsking = signal(false);
  /** The position of the reader's choice, while it waits. */
  readonly #guess = signal<number | null>(null);
  readonly #takes = signal<Partial<Record<Variant, Take>>>({});

  readonly variant: ReadonlySignal<Variant> = this.#variant;
  readonly time: ReadonlySignal<number> = this.#time;
  readonly target: ReadonlySignal<number | null> = this.#target;
  readonly isAsking: ReadonlySignal<boolean> = this.#isAsking;
  readonly guess: ReadonlySignal<number | null> = this.#guess;

  /** Undefined until `record` was called. */
  readonly take = computed(() => this.#takes.value[this.variant.value]);
  /** How many steps are complete. */
  readonly done = computed(() => this.take.value?.stops.findLastIndex((at) => at <= this.time.value) ?? 0);
  readonly isAtStop = computed(() => this.take.value?.stops[this.done.value] === this.time.value);
  readonly isAtEnd = computed(() => this.done.value === this.take.value?.steps.length);

  readonly #sentences = computed(() => (this.take.value ? sentencesOf(this.figure, this.take.value) : []));
  /** How far the reader has played this run. */
  #reached = 0;
  /** How long the still frame has been on screen, in seconds. */
  #heldFor = 0;
  readonly #seenInOtherRun = signal<ReadonlySet<string>>(new Set());

  /** The sentences for which it slows down. So a second run goes quickly to where it differs. */
  readonly #told = computed(() => {
    const take = this.take.value;
    const told = take ? toldOf(take, this.#sentences.value) : [];
    return told.filter((sentence) => isDeletion(sentence) || !this.#isRepeat(sentence));
  });

  /** What is happening now. While it plays, routine events have no sentence. An open question has none either. */
  readonly sentence = computed(() => {
    if (this.isAsking.value) return undefined;

    const isPlaying = this.target.value !== null;
    return sentenceAt(isPlaying ? this.#told.value : this.#sentences.value, this.time.value);
  });

  constructor(figure: Figure, text: FigureText) {
    this.figure = figure;
    this.text = text;
    this.#variant.value = variantsOf(figure)[0]!;
  }

  /** Runs the figure, with its rule off and on. */
  record(engine: () => Instance): void {
    if (this.take.peek()) return;
    const takes = variantsOf(this.figure).map(
      (variant) => [variant, takeOf(this.figure, variant, engine)] as const,
    );
    batch(() => {
      this.#takes.value = Object.fromEntries(takes);
      this.goToStop(0);
    });
  }

  takeOf(variant: Variant): Take | undefined {
    return this.#takes.value[variant];
  }

  get caption(): string {
    const step = stepsOf(this.figure, this.variant.value)[this.done.value - 1];
    return captionOf(this.text, step?.id ?? 'start', this.variant.value);
  }

  /** Plays the next step, skips to the end of one that plays, or turns the rule on. False at the very end. */
  forward(): boolean {
    const take = this.take.value;
    if (!take) return false;
    if (this.target.value !== null) this.#arrive(this.target.value);
    else if (!this.isAtEnd.value) this.#playOn(take);
    else if (this.variant.value === 'off') this.choose('on');
    else return false;
    return true;
  }

  #playOn({ stops, pause = 0 }: Take): void {
    const stop = stops[this.done.value + 1]!;
    batch(() => {
      this.seek(this.time.value);
      this.#target.value = pause > this.time.value ? Math.min(pause, stop) : stop;
    });
  }

  #arrive(time: number): void {
    this.#reached = Math.max(this.#reached, time);
    batch(() => {
      this.seek(time);
      this.#isAsking.value = time === this.take.value?.pause;
    });
  }

  predict(choice: number): void {
    this.#guess.value = choice;
  }

  /** Goes one event forward or back without playing: to a sentence, the prediction or a stop. */
  step(direction: 'forward' | 'back'): void {
    const take = this.take.value;
    if (!take) return;

    const times = [...take.stops, ...this.#sentences.value.map(({ start, end }) => (start + end) / 2)];
    if (take.pause !== undefined) times.push(take.pause);
    times.sort((a, b) => a - b);

    const now = this.time.value;
    const time = direction === 'forward' ? times.find((at) => at > now) : times.findLast((at) => at < now);
    if (time !== undefined) this.#arrive(time);
  }

  /** Goes to the previous stop. False at the start. */
  back(): boolean {
    const isWaiting = this.isAtStop.value && this.target.value === null;
    const stop = isWaiting ? this.done.value - 1 : this.done.value;
    if (!this.take.value || stop < 0) return false;
    this.goToStop(stop);
    return true;
  }

  /** Turns the rule off or on, and goes back to before the first step that this changes. */
  choose(variant: Variant): void {
    const stop = Math.min(this.done.value, this.fork);
    const take = this.take.value;
    const seen = this.#sentences.value.filter(({ start }) => start < this.#reached);
    this.#reached = 0;

    batch(() => {
      this.#seenInOtherRun.value = new Set(seen.map((sentence) => keyOf(take!, sentence)));
      this.#variant.value = variant;
      this.goToStop(stop);
    });
  }

  /** How many steps the two runs have in common. */
  get fork(): number {
    const differs = (id: string) => `${id} on` in this.text.captions;
    return differs('start')
      ? 0
      : Math.max(
          0,
          this.figure.steps.findIndex(({ id }) => differs(id)),
        );
  }

  goToStop(stop: number): void {
    this.seek(this.take.value?.stops.at(stop) ?? 0);
  }

  seek(time: number): void {
    this.#heldFor = 0;
    batch(() => {
      this.#target.value = null;
      this.#time.value = time;
      this.#isAsking.value = false;
      this.#guess.value = null;
    });
  }

  pause(): void {
    this.#target.value = null;
  }

  advance(seconds: number): void {
    const target = this.target.value;
    if (target === null) return;

    // A quick frame must not skip the start of a sentence.
    const now = this.time.value;
    const next = this.#told.value.find(({ start }) => start > now);
    this.#moveTo(Math.min(now + seconds * this.#speed(), next?.start ?? Infinity), target);
  }

  /** For reduced motion: each sentence that `advance` would tell gets one still frame. */
  advanceInStills(seconds: number): void {
    const target = this.target.value;
    if (target === null) return;

    this.#heldFor += seconds;
    if (this.sentence.value && this.#heldFor < READING_TIME) return;

    this.#heldFor = 0;
    const next = this.#told.value.find(({ start }) => start > this.time.value);
    this.#moveTo(next ? (next.start + next.end) / 2 : target, target);
  }

  #moveTo(time: number, target: number): void {
    if (time < target) this.#time.value = time;
    else this.#arrive(target);
  }

  #isRepeat(sentence: Sentence): boolean {
    return this.#seenInOtherRun.value.has(keyOf(this.take.value!, sentence));
  }

  /** Time passes slowly while there is something to read, and quickly while nothing new happens. */
  #speed(): number {
    const sentence = this.sentence.value;
    if (sentence) return (sentence.end - sentence.start) / READING_TIME;

    const time = this.time.value;
    const untold = sentenceAt(this.#sentences.value, time);
    if (untold && this.#isRepeat(untold)) return SPEED.repeat;

    const isTraveling = this.take.value!.messages.some(
      (message) => !message.lost && isInFlight(message, time),
    );
    if (isTraveling) return SPEED.message;
    return this.figure.layers.includes('timers') ? SPEED.timers : SPEED.idle;
  }
}
