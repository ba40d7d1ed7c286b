/**
 * Writes the entries of the browser's history. No run of the reader's own loses its last entry: the page never writes
 * over that entry, and adds it again when a new entry discards those after the current one.
 *
 * Nothing is pushed after Back, Forward or a reload, until the next click or key. Otherwise Chromium's Back button skips
 * all of the page's entries (`docs/history_manipulation_intervention.md` in Chromium).
 */
import { needsEntry, type KeptRun, type Loan, type Origin } from './own-runs';
import type { SavedRun } from './saved-run';

/** The state of an entry. Version 2.0 wrote only the first three fields. */
export interface HistoryEntry {
  runId: number;
  run: SavedRun | null;
  origin: Origin;
  /** Grows along the history. */
  index?: number;
  home?: number | null;
  loan?: Loan | null;
  /** The view that covers the stage, such as Learn. Going to such an entry changes only the view. */
  view?: string | undefined;
}

export interface Browser {
  /** The state is null for an entry that the browser has just made, as for an address that the user enters. */
  current(): { fragment: string; state: Partial<HistoryEntry> | null };
  write(how: 'push' | 'replace', state: HistoryEntry, fragment: string): void;
  /** Keeps the runs that the reader has left through a reload. */
  store(runs: readonly KeptRun[]): void;
}

/** What an entry shows. */
export interface Place {
  fragment: string;
  kept: KeptRun;
  view?: string | undefined;
  /** Whether going there brings the run back. */
  isHome: boolean;
}

const placeOf = (kept: KeptRun): Place => ({ fragment: kept.link, kept, isHome: true });

const lacksEntry = (kept: KeptRun): boolean => kept.home === null && needsEntry(kept);

export class Entries {
  readonly #browser: Browser;
  /** The run on the stage, and those that the reader has left. */
  readonly #runs: () => { stage: KeptRun; left: KeptRun[] };
  #here: { index: number; place: Place };
  #mayPush = false;

  constructor(browser: Browser, runs: () => { stage: KeptRun; left: KeptRun[] }) {
    this.#browser = browser;
    this.#runs = runs;
    this.#here = this.#readCurrent();
  }

  /** The reader may have followed a link since the page has loaded. */
  catchUp(): void {
    this.#here = this.#readCurrent();
  }

  #readCurrent(): { index: number; place: Place } {
    const { stage, left } = this.#runs();
    const { fragment, state } = this.#browser.current();
    const index = state?.index ?? Math.max(0, ...left.map(({ home }) => home ?? 0)) + 1;
    return { index, place: { fragment, kept: stage, view: state?.view, isHome: false } };
  }

  /** The index of the current entry. */
  get index(): number {
    return this.#here.index;
  }

  /** What the current entry shows. */
  get place(): Readonly<Place> {
    return this.#here.place;
  }

  /** False if the browser has gone to another entry since. */
  get isCurrent(): boolean {
    const { fragment, state } = this.#browser.current();
    return fragment === this.place.fragment && (state?.index ?? this.index) === this.index;
  }

  get mayPush(): boolean {
    return this.#mayPush;
  }

  get hasRunWithoutEntry(): boolean {
    return this.#runs().left.some(lacksEntry);
  }

  allowPushes(): void {
    this.#mayPush = true;
  }

  /** Back or Forward has led to an entry that exists. */
  arrive(index: number, place: Place): void {
    this.#mayPush = false;
    this.#here = { index, place };
  }

  /** Notes what the current entry has turned out to show, without writing it. */
  note(shown: Partial<Place>): void {
    this.#here.place = { ...this.place, ...shown };
  }

  /** Whether writing the place into the current entry would cost a way back. */
  needsNewEntry({ view, isHome }: Place): boolean {
    const { stage, left } = this.#runs();

    // Esc counts as no input. The address must show the run at once, so the closed view gives up its entry.
    const replacesView = view === undefined && !this.#mayPush;
    if (view !== this.place.view && !replacesView) return true;
    if (!isHome && stage.home === this.index && needsEntry(stage)) return true;

    const isAtRisk = ({ home }: KeptRun): boolean =>
      home === this.index || (home === null && view === undefined);
    return left.some((kept) => kept.id !== stage.id && needsEntry(kept) && isAtRisk(kept));
  }

  /**
   * Adds an entry after the current one, which discards all later ones. The reader's runs among those get new entries
   * first. With `replace`, the browser has made the new entry already. One step back then leads to `replaced`.
   */
  add(place: Place, first: 'push' | 'replace', replaced: KeptRun | null = null): void {
    const { stage, left } = this.#runs();
    for (const kept of [stage, ...left]) {
      if (kept.home !== null && kept.home > this.index) kept.home = null;
    }

    if (first === 'replace' && !this.#mayPush) {
      this.#write('replace', this.index + 1, place);
      return;
    }

    const previous = replaced ? placeOf(replaced) : this.place;
    const isPreviousHere = this.place.view === undefined && this.place.kept.id === replaced?.id;
    if (isPreviousHere) this.rewrite(previous);

    const others = left.filter(({ id }) => id !== place.kept.id && id !== replaced?.id);
    const places = others.filter(lacksEntry).map(placeOf);

    // If only the other runs need entries, the reader stays where she is, and one entry for that is enough.
    const isStaying = place.isHome && previous.kept.id === place.kept.id && previous.view === undefined;
    const needsPrevious = places.length > 0 || (replaced !== null && !isPreviousHere);
    if (needsPrevious && !isStaying) places.push(previous);

    for (const [nth, next] of [...places, place].entries()) {
      this.#write(nth === 0 ? first : 'push', this.index + 1, next);
    }
  }

  /** Writes into the current entry. */
  rewrite(place: Place): void {
    this.#write('replace', this.index, place);
  }

  #write(how: 'push' | 'replace', index: number, place: Place): void {
    const { kept, view, isHome, fragment } = place;
    const { stage, left } = this.#runs();

    for (const other of [stage, ...left]) {
      if (other.home === index) other.home = null;
    }
    if (isHome) kept.home = Math.min(kept.home ?? index, index);

    const { id: runId, run, origin, home, loan } = kept;
    this.#browser.write(how, { runId, run, origin, index, home, loan, view }, fragment);
    this.#here = { index, place };
  }
}
