/** A tab around the real `RunHistory`: a list of entries, and a page whose work finishes whenever the test says so. */
import type { Request } from '../../../src/engine/protocol/requests';
import type { SavedRun } from '../../../src/panels/share/saved-run';
import { runsInText, textOfRuns } from '../../../src/panels/share/own-runs';
import type { HistoryEntry } from '../../../src/panels/share/entries';
import { RunHistory, type Page } from '../../../src/panels/share/run-history';

const START = { now: 0, processed: 0 };

export function runCalled(title: string, isBundled = false): SavedRun {
  const branch = { number: 0, parent: null, from: START, end: START, actions: [], marks: null };
  const branches = { all: [branch], current: 0 };
  return { text: title, isBundled, title, seed: 1, moment: START, branches, link: null };
}

/** Like a real link, it has only one branch, no name, and nothing after its moment. */
export function linkOf(run: SavedRun): string {
  if (run.title.startsWith('long')) return '';

  const { actions } = run.branches.all[run.branches.current]!;
  const short = runCalled(run.title, run.isBundled);
  Object.assign(short.branches.all[0]!, { actions, end: run.moment });
  return `#1${JSON.stringify({ ...short, moment: run.moment })}`;
}

type Opening = Omit<Extract<Request, { type: 'open' }>, 'type' | 'text'>;

interface Work {
  kind: 'save' | 'load';
  finish(): void;
}

export class ModelTab {
  readonly entries: { fragment: string; state: HistoryEntry | null }[] = [{ fragment: '', state: null }];
  position = 0;
  /** Null for a lesson's run. */
  stage: SavedRun | null = null;
  history!: RunHistory;
  view: string | null = null;
  hasCompare = false;
  /** What has begun and not finished. */
  work: Work[] = [];
  stored: string | null = null;

  /** The pushes since a Back, a Forward or a reload, but before the next click. Chromium's Back then skips the page. */
  unaskedPushes = 0;

  #hasClicked = true;
  #coveredLink = '';
  #turn: Promise<unknown> = Promise.resolve();
  #opened = 0;
  #freePlays = 0;

  constructor() {
    this.load('new');
  }

  /** `earlyLink` is followed before the page listens to the browser. */
  load(reason: 'new' | 'reload', earlyLink?: string): void {
    this.work = [];
    this.#hasClicked = reason === 'new';
    this.#turn = Promise.resolve();
    this.stage = this.#freePlay();
    this.view = null;
    this.hasCompare = false;

    const browser = {
      current: () => structuredClone(this.entries[this.position]!),
      store: (runs: Parameters<typeof textOfRuns>[0]) => (this.stored = textOfRuns(runs)),
      write: (how: string, state: HistoryEntry, fragment: string) => {
        if (how === 'push' && !this.#hasClicked) this.unaskedPushes += 1;
        if (how === 'push') this.entries.length = ++this.position;
        this.entries[this.position] = structuredClone({ fragment, state });
        this.#coveredLink = /^#\D/.test(fragment) ? this.history.link : '';
      },
    };
    this.history = new RunHistory(browser, this.#page(), runsInText(this.stored));
    if (earlyLink) this.entries[++this.position] = { fragment: earlyLink, state: null };
    void this.history.start(reason, this.#coveredLink);
  }

  click(): void {
    this.#hasClicked = true;
    this.history.noteInput();
  }

  go(by: number): void {
    if (!this.entries[this.position + by]) return;
    if (by !== 0) this.#hasClicked = false;
    this.position += by;
    void this.history.follow();
  }

  /** The user enters an address, and the browser makes the entry. */
  enter(fragment: string): void {
    if (fragment !== this.entries[this.position]!.fragment) this.entries.length = ++this.position;
    this.entries[this.position] = { fragment, state: null };
    void this.history.follow();
  }

  /** The engine opens one run after the other. */
  open(run: SavedRun | null, opening: Opening = {}): Promise<unknown> {
    return (this.#turn = this.#turn.then(async () => {
      await this.#later('load');
      this.history.replace(structuredClone(this.stage), { type: 'open', text: '', ...opening });
      this.stage = structuredClone(run);
      this.#opened += 1;
      void this.history.record(true);
    }));
  }

  /** Finishes the piece of work at this place in the list, and lets the page react. */
  async finish(nth: number): Promise<void> {
    this.work.splice(nth, 1)[0]?.finish();
    await new Promise((resolve) => setImmediate(resolve));
  }

  async finishAll(kind?: Work['kind']): Promise<void> {
    const next = () => this.work.findIndex((work) => kind === undefined || work.kind === kind);

    await this.finish(this.work.length);
    while (next() >= 0) await this.finish(next());
  }

  #later(kind: Work['kind']): Promise<void> {
    return new Promise((finish) => this.work.push({ kind, finish }));
  }

  #freePlay = (): SavedRun => runCalled(`free play ${++this.#freePlays}`, true);

  #page(): Page {
    return {
      kindOf(fragment) {
        if (fragment === '') return 'none';
        if (fragment === '#lesson') return 'activity';
        return fragment.startsWith('#1') ? 'link' : 'route';
      },

      cover: () => {
        const isActivity = this.stage === null;
        if (this.view) return { address: this.view, view: this.view, isActivity };
        if (isActivity) return { address: '#lesson', isActivity };
        return this.hasCompare ? { address: '#compare' } : null;
      },

      idle: () => this.#turn,

      capture: async () => {
        const before = this.#opened;
        await this.#later('save');
        if (before !== this.#opened) return null;
        return { run: structuredClone(this.stage), link: this.stage ? linkOf(this.stage) : '' };
      },

      uncover: (isViewOnly) => {
        this.view = null;
        this.hasCompare &&= isViewOnly;
        return this.#later('load');
      },

      openRun: async ({ id, run, link }, { cancel }) => {
        await this.#later('load');
        if (cancel.aborted) return;

        const linked = link ? (JSON.parse(link.slice(2)) as SavedRun) : null;
        await this.open(run ?? linked ?? this.#freePlay(), { keptAs: id });
        // The replay.
        await this.#later('load');
      },

      openRoute: async (fragment, cancel) => {
        this.view = fragment === '#learn' || fragment === '#gallery' ? fragment : null;
        if (this.view) return;

        await this.#later('load');
        if (cancel.aborted) return;

        if (fragment === '#compare') this.hasCompare = true;
        else await this.open(fragment === '#lesson' ? null : this.#freePlay());
      },
    };
  }
}
