/**
 * Knows which run is on the stage, and which entry of the browser's history leads back to each earlier one.
 * `address.ts` connects it to the browser.
 *
 * Each entry names a run, and holds a copy of it. An entry that the reader has left cannot be changed, so
 * `left-runs.ts` also keeps the runs that she has left. `entries.ts` writes the entries.
 */
import { signal, type ReadonlySignal } from '@preact/signals';
import type { Request } from '../../engine/protocol/requests';
import { Entries, type Browser, type HistoryEntry, type Place } from './entries';
import { LeftRuns } from './left-runs';
import type { SavedRun } from './saved-run';
import {
  isLinkEnough,
  isOwnRun,
  needsEntry,
  originOf,
  type KeptRun,
  type Loan,
  type Origin,
} from './own-runs';

/** What an address opens: a run, a lesson or an exercise, any other part of the page, or nothing. */
export type AddressKind = 'link' | 'activity' | 'route' | 'none';

/** The page. A call with `cancel` puts no run on the stage once that is aborted. */
export interface Page {
  kindOf(fragment: string): AddressKind;
  /** What has the address bar instead of the run, if anything does. */
  cover(): { address: string; view?: string; isActivity?: boolean } | null;
  /** Resolves when every run that was asked for has reached the stage. */
  idle(): Promise<unknown>;
  /** Null if the run is replaced during the call. */
  capture(inHaste: boolean): Promise<Pick<KeptRun, 'run' | 'link'> | null>;
  /** Closes the view, and unless `isViewOnly` whatever else covers the run. */
  uncover(isViewOnly: boolean): Promise<void>;
  /** Opens the copy, or else the link, or else the default run. The request has the run's ID as `keptAs`. */
  openRun(kept: Pick<KeptRun, 'id' | 'run' | 'link'>, how: Opening): Promise<void>;
  openRoute(fragment: string, cancel: AbortSignal): Promise<void>;
}

export interface Opening {
  cancel: AbortSignal;
  /** `new` is for a link that the user has just entered. */
  reason: 'new' | 'reload' | 'return';
}

/** The page writes to the history only while it is `showing`. A new state cancels the one before it. */
type State =
  /** The current entry follows the stage. */
  | { is: 'showing' }
  /** The current entry's run is on its way to the stage. */
  | { is: 'restoring'; cancel: AbortController }
  /** The current entry's address opens a part of the page. */
  | { is: 'routing'; cancel: AbortController; isNewEntry: boolean };

const newRun = (origin: Origin = 'page'): KeptRun => ({
  id: Math.random(),
  run: null,
  link: '',
  origin,
  loan: null,
  home: null,
});

export class RunHistory {
  readonly #browser: Browser;
  readonly #page: Page;
  readonly #left: LeftRuns;
  readonly #entries: Entries;
  readonly #loan = signal<Loan | null>(null);
  #state: State = { is: 'restoring', cancel: new AbortController() };
  #stage = newRun();
  /** The run that the one on the stage has just replaced. One step back must lead to it. */
  #replaced: KeptRun | null = null;

  constructor(browser: Browser, page: Page, left: readonly KeptRun[]) {
    this.#browser = browser;
    this.#page = page;
    this.#left = new LeftRuns(left, (runs) => browser.store(runs));
    this.#entries = new Entries(browser, () => ({ stage: this.#stage, left: this.#left.all }));
  }

  /** Set while the run on the stage stands in for another. */
  get loan(): ReadonlySignal<Loan | null> {
    return this.#loan;
  }

  get isShowing(): boolean {
    return this.#state.is === 'showing';
  }

  /** The link of the run on the stage. */
  get link(): string {
    return this.#stage.link;
  }

  /**
   * Opens the address with which the page has loaded. `coveredLink` is the run that was behind it before a reload.
   * `prepare` runs before the address opens a part of the page.
   */
  async start(reason: 'new' | 'reload', coveredLink = '', prepare?: () => Promise<void>): Promise<void> {
    this.#entries.catchUp();

    const { fragment, state } = this.#browser.current();
    const kind = this.#page.kindOf(fragment);
    const link = kind === 'link' ? fragment : coveredLink;

    const left = this.#left.find(state?.runId);
    const kept = left ?? this.#runOfEntry(state, link);
    const run = !left && isLinkEnough(kept) ? null : kept.run;

    this.#entries.note({ kept });
    if (reason === 'new') this.#entries.allowPushes();
    if (state === null) this.#entries.rewrite(this.#entries.place);

    await this.#navigate(true, async (cancel) => {
      if (run || link) await this.#open(kept, { run, link }, { cancel, reason });
      else this.#stage = kept;

      if (!cancel.aborted) await prepare?.();
    });
  }

  /** Call this when the browser may have gone to another entry. */
  async follow(): Promise<void> {
    const { fragment, state } = this.#browser.current();
    if (this.#entries.isCurrent) {
      // Entering the same address again clears the entry's state.
      if (state === null) this.#entries.rewrite(this.#entries.place);
      return;
    }

    const kind = this.#page.kindOf(fragment);
    this.#left.keep(this.#stage);

    if (state === null) {
      const kept = kind === 'link' ? { ...newRun(), link: fragment } : this.#stage;
      this.#add({ fragment, kept, isHome: kind === 'link' }, 'replace');

      // The entries that wait for a click must again end with the run that she has left here.
      const isWaiting = !this.#entries.mayPush && this.#entries.hasRunWithoutEntry;
      if (kind === 'link' && isWaiting && needsEntry(this.#stage)) this.#replaced = this.#stage;

      await this.#goTo(kept, true);
      return;
    }

    // "What if?" adds entries of its own, with a copy of the state.
    const isCopy = state.index === this.#entries.index;
    // Only an earlier release wrote no index, so that entry is an older one.
    const index = state.index ?? this.#entries.index - 1;
    this.#entries.arrive(index, { fragment, kept: this.#stage, view: state.view, isHome: false });

    const link = kind === 'link' ? fragment : '';
    const named = this.#left.find(state.runId) ?? this.#runOfEntry(state, link);
    const hasOwnRun = state.view === undefined && named.run !== null && isOwnRun(named.run);

    if (isCopy && kind === 'link') this.#entries.note({ kept: { ...newRun(), link } });
    else if (kind === 'link' || kind === 'none' || (kind === 'route' && hasOwnRun))
      this.#entries.note({ kept: named });
    await this.#goTo(this.#entries.place.kept, isCopy);
  }

  /** Call this at each click or key. The entries that had to wait for one are added now. */
  noteInput(): void {
    if (this.#entries.mayPush) return;

    this.#entries.allowPushes();
    this.show();
  }

  /** Follows a link within the page. Its entry shares the stage. */
  async visit(fragment: string, how: 'push' | 'replace'): Promise<void> {
    const place = { fragment, kept: this.#stage, isHome: false };
    if (how === 'push' || !this.isShowing) this.#add(place, 'push');
    else this.#entries.rewrite(place);

    await this.#goTo(this.#stage, true);
  }

  /** Call this when another run is about to reach the stage. `last` is the copy of the one that goes. */
  replace(last: SavedRun | null, request?: Request): void {
    const old = this.#stage;
    const { keptAs, standIn } = request?.type === 'open' ? request : {};
    const origin = originOf(request);
    if (keptAs === old.id) return;
    old.run = last;

    // A file that the reader opens is newer than the run that she was returning to.
    if (this.#state.is === 'restoring' && (origin === 'file' || origin === 'paste'))
      this.#enter({ is: 'showing' });

    const needsWayBack = needsEntry(old, origin);
    const isLeft =
      needsWayBack || keptAs !== undefined || standIn !== undefined || this.#left.find(old.id) !== undefined;
    if (isLeft) this.#left.keep(old);

    // After Back or Forward, the old run has its entry elsewhere.
    const state = this.#state;
    if (needsWayBack && (state.is === 'showing' || (state.is === 'routing' && state.isNewEntry)))
      this.#replaced = old;

    const next = this.#left.find(keptAs) ?? newRun(origin);
    if (!isLeft) Object.assign(next, { id: old.id, home: old.home });

    if (standIn) next.loan = { standIn, original: old.loan?.original ?? { ...old } };
    else if (origin === 'settings') next.loan = old.loan;

    this.#stage = next;
    this.#loan.value = next.loan;
  }

  /** The run for which the one on the stage stands in, as the reader last left it. */
  #original(): KeptRun | null {
    const original = this.#stage.loan?.original;
    if (!original) return null;

    // If she never touched it, another run may have its ID by now.
    const latest = this.#left.find(original.id);
    if (latest && latest.run?.text === original.run?.text) return latest;
    return { ...original, home: null, ...(latest && { id: Math.random() }) };
  }

  /** Puts the original back on the stage. */
  async giveBack(): Promise<void> {
    await this.#page.idle();
    const original = this.#original();
    if (original === null) return;

    await this.#open(original, original, { cancel: new AbortController().signal, reason: 'return' });
  }

  /** Makes the run on the stage the original. The earlier one keeps its entry. */
  endLoan(): void {
    this.#loan.value = this.#stage.loan = null;
    this.show();
  }

  /** Call this when the run on the stage has changed. `inHaste` accepts a longer link. */
  async record(inHaste = false): Promise<void> {
    const stage = this.#stage;
    const latest = await this.#page.capture(inHaste);
    if (latest === null || stage !== this.#stage) return;

    stage.run = latest.run;
    // A link that is still opening has not reached its moment.
    if (this.#state.is !== 'restoring') stage.link = latest.link;

    if (this.isShowing) this.show();
    else this.#left.keep(stage);
  }

  /** Brings the history up to date. Call this when something covers the run, or no longer does. */
  show(): void {
    // The browser may have gone to another entry, and not have said so yet.
    if (!this.isShowing || !this.#entries.isCurrent) return;

    const cover = this.#page.cover();
    const place: Place = {
      fragment: cover?.address ?? this.#stage.link,
      kept: this.#stage,
      view: cover?.view,
      isHome: cover?.view === undefined && !cover?.isActivity,
    };
    const replaced = place.view === undefined ? this.#wayBack(cover?.isActivity === true) : null;

    const isNewEntry = replaced !== null || this.#entries.needsNewEntry(place);
    if (isNewEntry && !this.#entries.mayPush) {
      // Until `noteInput`, no entry has the latest copy, and a reload needs one.
      this.#left.keep(this.#stage);
      return;
    }

    if (place.view === undefined) this.#replaced = null;
    if (isNewEntry) this.#add(place, 'push', replaced);
    else this.#entries.rewrite(place);

    this.#left.forget(this.#stage.id);
  }

  #add(place: Place, first: 'push' | 'replace', replaced: KeptRun | null = null): void {
    this.#entries.add(place, first, replaced);
    // Their first entries may have changed.
    this.#left.save();
  }

  #runOfEntry(state: Partial<HistoryEntry> | null, link: string): KeptRun {
    const { index } = this.#entries;
    const { runId = Math.random(), run = null, origin = 'page', loan = null, home = null } = state ?? {};

    // An entry further on may have been discarded since.
    const earlierHome = home !== null && home <= index ? home : null;
    return { id: runId, run, link, origin, loan, home: earlierHome ?? (run && !state?.view ? index : null) };
  }

  #enter(state: State): void {
    if (this.#state.is !== 'showing') this.#state.cancel.abort();
    this.#state = state;
  }

  /** Opens the current entry, which names this run. */
  async #goTo(kept: KeptRun, isNewEntry: boolean): Promise<void> {
    const kind = this.#page.kindOf(this.#entries.place.fragment);
    const isRoute = kind === 'route' || kind === 'activity';
    const isStaying = kept === this.#stage && (isNewEntry || this.isShowing);
    if (!isNewEntry) this.#replaced = null;

    await this.#navigate(isNewEntry, async (cancel) => {
      if (isStaying && (isRoute || isNewEntry)) return;

      // A cancelled restore may have asked for its run already.
      await this.#page.idle();
      await this.record(true);
      if (cancel.aborted) return;

      const hadActivity = this.#page.cover()?.isActivity === true;
      const isOnStage = kept.id === this.#stage.id && !hadActivity;
      if (isRoute && (isOnStage || kept.run === null)) return;

      // An entry with neither a copy nor a link stands for the opening run, or for a playback.
      const link = kind === 'link' ? this.#entries.place.fragment : '';
      const isSameAsStage = !kept.run && !link && !hadActivity && this.#stage.link === '';

      await this.#page.uncover(isNewEntry);
      if (isOnStage || isSameAsStage) return;

      await this.#open(kept, { run: kept.run, link }, { cancel, reason: isNewEntry ? 'new' : 'return' });
    });
  }

  /** Restores the current entry's run with `restore`, and then opens the part of the page that its address names. */
  async #navigate(isNewEntry: boolean, restore: (cancel: AbortSignal) => Promise<void>): Promise<void> {
    const { fragment } = this.#entries.place;
    const kind = this.#page.kindOf(fragment);
    let cancel = new AbortController();
    this.#enter({ is: 'restoring', cancel });

    try {
      await restore(cancel.signal);
      if (cancel.signal.aborted || (kind !== 'route' && kind !== 'activity')) return;

      cancel = new AbortController();
      this.#state = { is: 'routing', cancel, isNewEntry };
      await this.#page.openRoute(fragment, cancel.signal);

      // The view that the address has opened needs no further entry.
      if (!cancel.signal.aborted) this.#entries.note({ view: this.#page.cover()?.view });
    } finally {
      if (!cancel.signal.aborted) {
        this.#state = { is: 'showing' };
        this.show();
        void this.record();
      }
    }
  }

  async #open(kept: KeptRun, from: Pick<KeptRun, 'run' | 'link'>, how: Opening): Promise<void> {
    if (how.cancel.aborted) return;

    // `replace` looks for it there.
    this.#left.expect(kept);
    await this.#page.openRun({ id: kept.id, run: from.run, link: from.link }, how);
  }

  /** From a lesson, an exercise or a student's run, Back leads to the list that it was chosen from, and then to the run. */
  #wayBack(isActivity: boolean): KeptRun | null {
    const replaced = this.#replaced;
    const isChosenFromList = isActivity || this.#entries.place.view === 'teach';
    return isChosenFromList || replaced?.id === this.#stage.id ? null : replaced;
  }
}
