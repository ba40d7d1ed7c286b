/** Remembers the stories that the reader has seen: to shorten repeats, and to play the last one again. */

import { SUMMARY, type NarrationStep, type Story } from '../steps/step';

/** A kind of story is told in full this many times in a visit. */
const FULL_TELLINGS = 2;

/** How long a repeat's messages take to cross the stage, in ms of real time. */
const QUICK_CROSSING = 500;

/** In µs of virtual time. */
export interface Span {
  from: number;
  to: number;
}

export class ToldStories {
  /** The last story, from when it is over until the next one begins. */
  last: Span | undefined;
  #open: Span | undefined;

  /** For each kind of story, those that were told in full. */
  readonly #tellings = new Map<string, string[]>();
  /** For each general reason, the ID of the step that gave it in this run. Null if none may give it again. */
  readonly #reasons = new Map<string, string | null>();
  #run = 0;

  /** Another run reuses terms and indexes for other stories. */
  beginRun(): void {
    this.#run += 1;
    this.#reasons.clear();
    this.last = this.#open = undefined;
  }

  /** A step or the summary comes on screen. */
  tell({ id, generalReason, story }: NarrationStep, now: number): void {
    // Unlike a step, the summary keeps returning under the same ID.
    for (const [reason, givenBy] of this.#reasons) {
      if (givenBy === SUMMARY && reason !== generalReason) this.#reasons.set(reason, null);
    }

    if (generalReason && !this.#reasons.has(generalReason)) this.#reasons.set(generalReason, id);
    if (story) this.#tellStory(story, now);
  }

  #tellStory({ kind, id }: Story, now: number): void {
    this.#open ??= { from: now, to: now };
    this.last = undefined;

    const told = this.#tellings.get(kind) ?? [];
    const key = `${this.#run} ${id}`;
    if (told.length < FULL_TELLINGS && !told.includes(key)) this.#tellings.set(kind, [...told, key]);
  }

  extendTo(now: number): void {
    if (this.#open) this.#open.to = now;
  }

  end(): void {
    this.last = this.#open ?? this.last;
    this.#open = undefined;
  }

  withoutKnownReason(step: NarrationStep): NarrationStep {
    const givenBy = step.generalReason && this.#reasons.get(step.generalReason);
    return givenBy !== undefined && givenBy !== step.id ? { ...step, generalReason: undefined } : step;
  }

  /** Makes the steps of each repeated story quiet, and adds the story's brief sentence in their place. */
  shorten(steps: NarrationStep[]): NarrationStep[] {
    const briefs = new Map<string, NarrationStep>();
    const full = steps.map((step) => {
      const { story, at, hop = 0, goesOn = false, isOvertaken = false, entry, repaired } = step;
      if (!story || !this.#isRepeat(story)) return step;

      if (story.brief && !step.isQuiet) {
        const earlier = briefs.get(story.id);
        const messages = [...(earlier?.messages ?? []), ...(step.messages ?? [])];

        // If another leader takes a request over, that is worth telling again.
        const id = `brief ${story.id} ${story.brief.what}`;
        const timing = { at, hop, goesOn, isOvertaken, crossing: QUICK_CROSSING };
        const brief = earlier?.goesOn ? earlier : { ...story.brief, ...timing, id, story, entry, repaired };
        briefs.set(story.id, { ...brief, messages });
      }
      return { ...step, isQuiet: true };
    });
    return [...full, ...briefs.values()];
  }

  #isRepeat({ kind, id }: Story): boolean {
    const told = this.#tellings.get(kind) ?? [];
    return told.length >= FULL_TELLINGS && !told.includes(`${this.#run} ${id}`);
  }
}
