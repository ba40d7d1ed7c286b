import { computed, signal, type ReadonlySignal } from '@preact/signals';
import { isUp, replicaCount, roleOf } from '../../engine/protocol/packed';
import { ROLE } from '../../engine/protocol/protocol';
import type { Frame } from '../../engine/protocol/protocol';

/** The steps of the speed control, in virtual seconds per real second. Each reads as n or 1/n. */
export const SPEEDS: readonly number[] = [
  0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100,
];

/** A run opens fast, to have a leader soon, and then settles where the eye can follow messages. */
export const OPENING_SPEED = 1 / 4;
export const SETTLED_SPEED = 1 / 20;

/** In the network of the CS 3700 grader a hop takes 100 µs: at this speed, that is 40 ms. */
export const GRADER_SPEED = 1 / 400;

/** Max real time per frame, in ms, so that a page that was hidden or busy resumes where it was. */
const LONGEST_TICK = 100;

/** How time goes on in the next frame, under guided pace. */
export interface Pace {
  /** 0 holds the frame on screen. */
  speed: number;
  /** Whether the frame stays long enough for its messages to take their resting pose. */
  isHeld: boolean;
  /** The time that the engine has reached, and one at which it must stop, in µs. */
  from: number;
  limit: number;
}

/** Guided pace, which loads after the stage. */
export interface Guide {
  /** Lets `real` ms pass. Returns nothing if time should run at the play controls' own speed. */
  pace(real: number): Pace | undefined;
  /** Whether the guide keeps this frame, to show it later. */
  defers(frame: Frame): boolean;
}

export interface Ports {
  /** Calls back before the next repaint with its time in ms, as requestAnimationFrame does. */
  onNextFrame(callback: (ms: number) => void): void;
  /** Asks the engine to run to a virtual time. Resolves once the resulting frame has been shown. */
  advance(to: number, untilEvent: boolean): Promise<void>;
  /** The virtual time on screen, or null before there is a run. */
  now(): number | null;
  /** The virtual time at which the scenario ends, or Infinity. */
  end(): number;
}

/**
 * Play and pause: turns real time into virtual time.
 *
 * Only one `advance` is open at a time, and its target counts from the frame on screen. So on a slow machine the run
 * is slower than asked, but it never gets ahead of what was shown.
 */
export class PlayControls {
  readonly #state = {
    playing: signal(false),
    speed: signal(OPENING_SPEED),
    speedOverride: signal<number | null>(null),
    wantsGuide: signal(true),
    isHolding: signal(false),
  };

  readonly playing: ReadonlySignal<boolean> = this.#state.playing;
  readonly speed: ReadonlySignal<number> = this.#state.speed;
  /** Replaces the speed while the page plays to a moment by itself; null otherwise. */
  readonly speedOverride: ReadonlySignal<number | null> = this.#state.speedOverride;
  /** False once the reader has chosen a fixed speed, even after a lesson has gone back to the opening rule. */
  readonly wantsGuide: ReadonlySignal<boolean> = this.#state.wantsGuide;
  /** Whether the run plays, but time stands still for a sentence. */
  readonly isHolding: ReadonlySignal<boolean> = this.#state.isHolding;

  #opensUntil: number = ROLE.LEADER;
  #stopsAt = Infinity;
  #guide: Guide | null = null;

  /** The fixed speed that the reader has chosen last, as opposed to one that a run asks for. */
  readersSpeed: number | null = null;

  readonly #ports: Ports;
  /** The speed that the opening rule set last; null once a person has chosen one. */
  readonly #ruled = signal<number | null>(OPENING_SPEED);
  /** Under guided pace, the opening rule gives the speed between steps. */
  readonly isGuided = computed(() => this.wantsGuide.value && this.#ruled.value !== null);
  #scheduled = false;
  #suspensions = 0;
  #advancing = false;
  /** The real time for which virtual time has been requested already. */
  #lastTick: number | null = null;
  /** Virtual time is whole microseconds. The fraction that slow motion leaves over is added to the next tick. */
  #leftOver = 0;
  #violated = false;

  /** Counts pauses, even of a run that is already paused, so that `pauseFor` does not undo a later pause. */
  timesPaused = 0;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** The role that some replica must reach to end the opening. With Infinity it never ends. */
  get opensUntil(): number {
    return this.#opensUntil;
  }

  /** Playing does not go beyond this time, in µs. */
  get stopsAt(): number {
    return this.#stopsAt;
  }

  get guide(): Guide | null {
    return this.#guide;
  }

  /** The role is leader, or candidate if elections are to be watched. */
  keepOpeningUntil(role: number): void {
    this.#opensUntil = role;
  }

  /** The caller also pauses there, and then calls `removeStop`. */
  stopAt(time: number): void {
    this.#stopsAt = time;
  }

  removeStop(): void {
    this.#stopsAt = Infinity;
  }

  followGuide(guide: Guide): void {
    this.#guide = guide;
  }

  play(): void {
    if (this.playing.value) return;
    this.#state.playing.value = true;
    this.#lastTick = null;
    this.#schedule();
  }

  pause(): void {
    this.timesPaused++;
    this.#state.playing.value = false;
    this.#state.isHolding.value = false;
  }

  /** Stops time while nobody sees the stage, whether or not the run is playing. Returns a function that ends this. */
  suspend(): () => void {
    this.#suspensions += 1;
    return () => {
      this.#suspensions -= 1;
      this.#lastTick = null;
      this.#schedule();
    };
  }

  /** Sets the speed that a person has chosen. */
  choose(speed: number): void {
    this.#state.wantsGuide.value = false;
    this.fix(speed);
    this.readersSpeed = this.speed.peek();
  }

  chooseGuided(): void {
    this.#state.wantsGuide.value = true;
    this.readersSpeed = null;
    if (this.#ruled.peek() === null) this.leaveToRule();
  }

  /** Leaves guided pace, but not the opening rule. Returns a function that brings back the reader's wish. */
  leaveGuided(): () => void {
    const wanted = this.wantsGuide.peek();
    this.#state.wantsGuide.value = false;
    return () => void (this.#state.wantsGuide.value = wanted);
  }

  /** Null goes back to the run's own speed. */
  overrideSpeed(speed: number | null): void {
    this.#state.speedOverride.value = speed;
  }

  /** Sets a fixed speed. This ends the opening rule, even if the rule had set the same speed. */
  fix(speed: number): void {
    this.#ruled.value = null;
    this.#state.speedOverride.value = null;
    this.#state.speed.value = Math.min(Math.max(speed, SPEEDS[0] ?? 0), SPEEDS.at(-1) ?? Infinity);
  }

  /** The speed, if a person has chosen it; null if the opening rule did. */
  get chosen(): number | null {
    return this.#ruled.peek() === null ? this.speed.peek() : null;
  }

  /** A new run is on screen. The opening rule applies to it, unless a person has chosen a speed. */
  begin(): void {
    this.#violated = false;
    this.#leftOver = 0;
    if (this.#ruled.peek() !== null) this.leaveToRule();
  }

  /** Goes back to the opening rule, even if a person has chosen a speed. */
  leaveToRule(): void {
    this.#rule(OPENING_SPEED);
  }

  /**
   * Reacts to a frame that was shown: the first leader settles the speed; the first
   * violation and the end pause the run.
   */
  follow(frame: Frame, before: Frame | null): void {
    if (this.#ruled.peek() !== null) {
      if (isAnyone(frame, this.#opensUntil)) this.#rule(SETTLED_SPEED);
      // When elections are watched, speed up until each next one, as for the first.
      else if (this.#opensUntil === ROLE.CANDIDATE) this.leaveToRule();
    }
    if (frame.violation !== null && !this.#violated) this.pause();
    // After going back to before the violation, the run may come to it again.
    this.#violated = frame.violation !== null;
    if (frame.over) this.pause();
    const end = this.#ports.end();
    if (before !== null && before.now < end && frame.now >= end) this.pause();
  }

  #rule(speed: number): void {
    this.#ruled.value = speed;
    this.#state.speed.value = speed;
  }

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#ports.onNextFrame((ms) => {
      this.#scheduled = false;
      if (!this.playing.value || this.#suspensions > 0) return;
      this.#tick(ms);
      this.#schedule();
    });
  }

  #tick(ms: number): void {
    const now = this.#ports.now();
    if (this.#lastTick === null || now === null) {
      this.#lastTick = ms;
      return;
    }
    if (this.#advancing) return;
    const real = Math.min(ms - this.#lastTick, LONGEST_TICK);
    this.#lastTick = ms;

    const pace = this.#guide?.pace(real);
    // The guide may have shown a frame that pauses the run.
    if (!this.playing.value) return;
    this.#state.isHolding.value = pace?.isHeld ?? false;

    const { speed = this.speedOverride.value ?? this.speed.value, from = now, limit = Infinity } = pace ?? {};
    const wanted = real * 1000 * speed + this.#leftOver;
    const whole = Math.floor(wanted);
    this.#leftOver = wanted - whole;

    const end = this.#ports.end();
    const to = Math.min(from + whole, limit, this.#stopsAt, now < end ? end : Infinity);
    if (to <= from) return;

    this.#advancing = true;
    void this.#ports.advance(to, pace !== undefined).finally(() => {
      this.#advancing = false;
    });
  }
}

/** "1/20", "2.5". */
export function speedName(speed: number): string {
  return speed >= 1 ? String(+speed.toPrecision(3)) : `1/${String(+(1 / speed).toPrecision(3))}`;
}

/** Whether some running replica has reached a role or a later one, in the order of `ROLE`. */
function isAnyone(now: Frame, role: number): boolean {
  for (let row = 0; row < replicaCount(now); row++) {
    if (isUp(now, row) && roleOf(now, row) >= role) return true;
  }
  return false;
}
