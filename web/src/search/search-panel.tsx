/** What both searches have on the page: progress, the report that was found, and the reports that are saved as tests. */
import { signal, type ReadonlySignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../add-styles';
import type { SourceLocation } from '../engine/playback/events';
import { AskFirst } from '../ui/fields';
import { count, plural } from '../ui/format';
import { Icon, type IconName } from '../ui/icons';
import { writeStorage, readStorage } from '../state/browser/storage';
import type { StoredKey } from '../state/browser/stored-keys';
import { learnerKey, onAnotherStudent } from '../state/learner/student';
import { goTo } from '../state/run/moment';
import { pauseFor } from '../state/run/run';
import { Pool, type Closable } from '../workers/pool';
import {
  headingOf,
  MAY_BE_HIDDEN,
  stoppedAfter,
  type Line,
  type OnProgress,
  type SearchResult,
  type Report,
} from '../grading/report';
import { withPlainWords } from '../grading/search-ours';
import { Badge } from './badge';
import css from './search.css?inline';

addStyles(css);

type Recheck = { verdict: 'fixed' | 'still-fails' } | { verdict: 'not-known'; why: string };

/** What the panel needs to know of the thing that it searches. */
interface Subject<Worker extends Closable, Found> {
  name: 'program' | 'scenario';
  spawn(): Worker;
  /** Puts it on the stage, paused before its finding. */
  show(found: Found): Promise<void>;
  isShown(found: Found): boolean;
  /** Runs it on what the person has now. */
  rerun(pool: Pool<Worker>, found: Found): Promise<SearchResult<Found> & { recheck?: Recheck }>;
  /** What the person has now, to tell when a result is out of date. */
  version(): unknown;
  /** Copies the link to what is on the stage. */
  share(): Promise<void>;
  /** Whether `share` saves a file instead. */
  isFile?(): boolean;
  /** Whether a saved test can run on what the person has now. By default all can. */
  fits?(found: Found): boolean;
  /** A link to a line of the program. */
  linkTo?(place: SourceLocation): ComponentChildren;
}

/** What became of a saved test, and the report of how it fails now. */
type Result<Found> = Recheck & { found: Found | null };

/** What became of each test when it last ran, and on which version. */
interface Results<Found> {
  version: unknown;
  of: Map<Found, Result<Found>>;
}

interface Progress {
  text: string;
  share?: number;
}

/** What the last search left out, and on which version. */
interface Notes {
  version: unknown;
  texts: string[];
  rulesOff: number;
}

interface Outcome {
  text: string;
  /** Null if it is neither good nor bad news. */
  good: boolean | null;
  version: unknown;
  place?: SourceLocation | undefined;
}

const MAX_WORKERS = 16;

export class SearchPanel<Worker extends Closable, Found extends Report> {
  readonly subject: Subject<Worker, Found>;
  readonly #progress = signal<Progress | null>(null);
  /** How long the job has run, in whole seconds. It shows life while one schedule takes long. */
  readonly #seconds = signal(0);
  readonly #notes = signal<Notes | null>(null);
  readonly #outcome = signal<Outcome | null>(null);
  /** The report that is open. */
  readonly #found = signal<Found | null>(null);
  readonly #tests = signal<Found[]>([]);
  readonly #results = signal<Results<Found> | null>(null);

  readonly progress: ReadonlySignal<Progress | null> = this.#progress;
  readonly seconds: ReadonlySignal<number> = this.#seconds;
  readonly notes: ReadonlySignal<Notes | null> = this.#notes;
  readonly outcome: ReadonlySignal<Outcome | null> = this.#outcome;
  readonly found: ReadonlySignal<Found | null> = this.#found;
  readonly tests: ReadonlySignal<Found[]> = this.#tests;
  readonly results: ReadonlySignal<Results<Found> | null> = this.#results;

  #pool: Pool<Worker> | undefined;
  /** How far the running search is, and on which version. */
  #reached: { tried: number; seeds: number; version: unknown } | undefined;
  #opening: Promise<unknown> = Promise.resolve();

  constructor(subject: Subject<Worker, Found>) {
    this.subject = subject;
    this.#tests.value = this.#stored();
    onAnotherStudent(() => (this.#tests.value = this.#stored()));
  }

  get #key(): StoredKey {
    return this.subject.name === 'program' ? learnerKey('saved-tests') : 'raft-playground.scenario-faults';
  }

  #stored(): Found[] {
    // Up to release 2.0, everyone shared the tests of programs.
    const text = readStorage(this.#key) ?? readStorage(`raft-playground.${this.subject.name}-faults`);
    try {
      return (JSON.parse(text ?? '') as Found[]).filter(
        (one) => typeof one.fault.text === 'string' && Array.isArray(one.actions),
      );
    } catch {
      return [];
    }
  }

  get fittingTests(): Found[] {
    return this.tests.value.filter((test) => this.subject.fits?.(test) ?? true);
  }

  saveTests(tests: Found[]): void {
    this.#tests.value = tests;
    writeStorage(this.#key, JSON.stringify(tests));
  }

  /** A search that is canceled says how far it got. */
  cancel(): void {
    const reached = this.#reached;
    this.#end();
    if (reached)
      this.#outcome.value = {
        text: stoppedAfter(reached.tried, reached.seeds),
        good: null,
        version: reached.version,
      };
  }

  #end(): void {
    this.#reached = undefined;
    this.#pool?.close();
    this.#pool = undefined;
    this.#progress.value = null;
  }

  /** Does a job with a worker for each core. Undefined if it failed or was cancelled. */
  async #work<T>(job: (pool: Pool<Worker>) => Promise<T>): Promise<T | undefined> {
    this.#end();
    const mine = (this.#pool = new Pool(() => this.subject.spawn(), MAX_WORKERS));
    const resume = pauseFor();
    this.#outcome.value = this.#notes.value = null;
    this.#progress.value = { text: 'Starting' };
    this.#seconds.value = 0;
    const began = performance.now();
    const ticker = setInterval(() => {
      if (this.#pool === mine) this.#seconds.value = Math.round((performance.now() - began) / 1000);
    }, 1000);
    try {
      const result = await job(mine);
      return this.#pool === mine ? result : undefined;
    } catch (failure) {
      if (this.#pool === mine) this.say((failure as Error).message, false);
      return undefined;
    } finally {
      clearInterval(ticker);
      if (this.#pool === mine) this.#end();
      resume();
    }
  }

  say(text: string, good: boolean, version = this.subject.version()): void {
    this.#outcome.value = { text, good, version };
  }

  /** Null only if every schedule ran to its end and passed. `open` puts what was found on the stage. */
  async search(
    seeds: number,
    job: (
      pool: Pool<Worker>,
      onProgress: OnProgress,
      isCurrent: () => boolean,
    ) => Promise<SearchResult<Found> & { rulesOff?: unknown[] }>,
    open = (found: Found): Promise<unknown> => this.show(found),
  ): Promise<Found | null | undefined> {
    const version = this.subject.version();
    this.#found.value = null;
    const result = await this.#work((pool) => {
      const isCurrent = (): boolean => this.#pool === pool;
      const reached = (this.#reached = { tried: 0, seeds, version });
      const onProgress: OnProgress = (now) => {
        if ('tried' in now) reached.tried = now.tried;
        if (!isCurrent() || ('tried' in now && now.tried % Math.ceil(seeds / 200) !== 0)) return;
        this.#progress.value =
          'tried' in now
            ? { text: `${count(now.tried)} of ${plural(seeds, 'schedule')}`, share: now.tried / seeds }
            : { ...this.progress.peek(), text: 'Found a bug. Shrinking it' };
      };
      return job(pool, onProgress, isCurrent);
    });
    if (result === undefined) return undefined;
    const { found, notes, isComplete, obstacle, rulesOff = [] } = result;
    this.#notes.value = { version, texts: notes, rulesOff: rulesOff.length };
    if (found) await open(found);
    else if (obstacle) {
      const text = `${headingOf(result.result)}: ${obstacle.text}`;
      this.#outcome.value = { text, good: false, version, place: obstacle.place };
    } else this.say(`Nothing broke in ${plural(seeds, 'schedule')}.`, true, version);
    return found ?? (isComplete ? null : undefined);
  }

  /** Opens a report, or closes it for null. The run on the stage stays. */
  openReport(found: Found | null): void {
    this.#found.value = found;
  }

  /** The stage opens one run at a time. */
  async show(found: Found): Promise<void> {
    this.#found.value = found;
    const opened = this.#opening.then(() =>
      this.found.peek() === found ? this.subject.show(found) : undefined,
    );
    this.#opening = opened.catch(() => undefined);
    await opened;
  }

  /** Does something with a report's run, which it puts on the stage first. */
  async onStage(found: Found, then: () => unknown): Promise<void> {
    if (!this.subject.isShown(found)) await this.show(found);
    await then();
  }

  async runTests(): Promise<void> {
    await this.#work((pool) => {
      this.#progress.value = { text: 'Running the tests' };
      return this.checkTests(pool, () => this.#pool === pool);
    });
  }

  async checkTests(pool: Pool<Worker>, isCurrent: () => boolean): Promise<void> {
    const [version, of] = [this.subject.version(), new Map<Found, Result<Found>>()];
    for (const test of this.fittingTests) {
      const { found, recheck = { verdict: found ? 'still-fails' : 'fixed' } } = await this.subject.rerun(
        pool,
        test,
      );
      if (!isCurrent()) return;
      of.set(test, { ...recheck, found });
      this.#results.value = { version, of };
    }
  }
}

interface Props<Worker extends Closable, Found extends Report> {
  panel: SearchPanel<Worker, Found>;
  children?: ComponentChildren;
}

/** The button that starts and cancels, with progress and outcome. */
export function Start<Worker extends Closable, Found extends Report>({
  panel,
  label,
  start,
  children,
}: Props<Worker, Found> & { label: string; start(): Promise<unknown> }) {
  const going = panel.progress.value;
  return (
    <>
      <div class="bench-row search-start">
        <button class={going ? '' : 'primary'} onClick={() => (going ? panel.cancel() : void start())}>
          {going ? 'Cancel' : label}
        </button>
        {going ? <Progress panel={panel} /> : children}
      </div>
      <Outcome panel={panel} />
      <Notes panel={panel} />
    </>
  );
}

export function Progress<Worker extends Closable, Found extends Report>({ panel }: Props<Worker, Found>) {
  const going = panel.progress.value;
  return (
    going && (
      <>
        <progress
          key={going.share === undefined}
          aria-label="Search"
          {...(going.share !== undefined && { value: going.share })}
        />
        <span>
          {going.text}
          {panel.seconds.value > 0 ? ` · ${count(panel.seconds.value)} s` : null}
        </span>
      </>
    )
  );
}

function lookOf(good: boolean | null | undefined): { look: string; icon: IconName } {
  if (good === undefined) return { look: '', icon: 'ok' };
  if (good === null) return { look: 'stopped', icon: 'pause' };
  return good ? { look: 'passes', icon: 'ok' } : { look: 'fails', icon: 'warn' };
}

/** How the last search ended, for as long as its subject stays the same. */
export function Outcome<Worker extends Closable, Found extends Report>({ panel }: Props<Worker, Found>) {
  const outcome = panel.outcome.value?.version === panel.subject.version() ? panel.outcome.value : null;
  const { look, icon } = lookOf(outcome?.good);
  return (
    <div role="status" class={`search-outcome ${look}`}>
      {outcome && (
        <>
          <Icon name={icon} />
          <div>
            <b>{outcome.text}</b>
            {outcome.place ? <p>{panel.subject.linkTo?.(outcome.place)}</p> : null}
          </div>
        </>
      )}
    </div>
  );
}

/** What the last search rests on and leaves out. Even when they are folded, they say that rules are off. */
export function Notes<Worker extends Closable, Found extends Report>({
  panel,
  folded = false,
}: Props<Worker, Found> & { folded?: boolean }) {
  const notes = panel.notes.value;
  if (notes === null || notes.version !== panel.subject.version() || notes.texts.length === 0) return null;
  const list = (
    <ul class="search-notes">
      {notes.texts.map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
  return folded ? (
    <details>
      <summary>
        Notes on this search{notes.rulesOff > 0 ? `: ${plural(notes.rulesOff, 'rule')} off` : ''}
      </summary>
      {list}
    </details>
  ) : (
    list
  );
}

const sizeOf = ({ replicas, actions }: Report): string =>
  `${plural(replicas, 'replica')}, ${plural(actions.length, 'action')}`;

/** The report of a bug in our own replicas, which has no line of code. */
export function Finding<Worker extends Closable, Found extends Report>({
  panel,
  linesOf,
  children,
}: Props<Worker, Found> & { linesOf(found: Found): Line[] }) {
  const found = panel.found.value;
  const box = useRef<HTMLElement>(null);
  // A small screen shows the report in place of the search's settings, and of a long report the finding.
  useEffect(() => {
    for (const part of [box.current, box.current?.querySelector('.broke')])
      part?.scrollIntoView({ block: 'nearest' });
  }, [found]);
  if (found === null) return null;
  return (
    <section class="finding" aria-label="Report" ref={box}>
      <h3>
        {withPlainWords(found.fault.name)} <small>{sizeOf(found)}</small>
      </h3>
      {children}
      <ol>
        {linesOf(found).map(({ at, text, finding }, nth) => (
          <li key={nth} class={finding ? 'broke' : ''}>
            <button
              class="go"
              title="Go to this moment"
              onClick={() => void panel.onStage(found, () => goTo(at))}
            >
              {count(Math.round(at / 1000))} ms
            </button>
            <span>{text}</span>
          </li>
        ))}
      </ol>
      <SaveAndShare panel={panel} found={found} />
    </section>
  );
}

export function SaveAndShare<Worker extends Closable, Found extends Report>({
  panel,
  found,
}: Props<Worker, Found> & { found: Found }) {
  const { subject, tests } = panel;
  const isSaved = tests.value.some((test) => JSON.stringify(test) === JSON.stringify(found));
  return (
    <div class="bench-row report-actions">
      <button disabled={isSaved} onClick={() => panel.saveTests([...tests.peek(), found])}>
        {isSaved ? 'Saved' : 'Save as a test'}
      </button>
      <button onClick={() => void panel.onStage(found, subject.share)}>
        {subject.isFile?.() ? 'Save as a file' : 'Copy link'}
      </button>
    </div>
  );
}

export function SavedTests<Worker extends Closable, Found extends Report>({
  panel,
  children,
}: Props<Worker, Found>) {
  const [tests, results] = [panel.fittingTests, panel.results.value];
  if (tests.length === 0) return null;
  const current = results?.version === panel.subject.version() ? results?.of : undefined;
  const mayBeHidden =
    panel.subject.name === 'program' && tests.some((test) => current?.get(test)?.verdict === 'fixed');
  return (
    <section class="kept-tests" aria-label="Saved tests">
      <div class="bench-row">
        <h3>Saved tests</h3>
        <button disabled={panel.progress.value !== null} onClick={() => void panel.runTests()}>
          Run again
        </button>
      </div>
      {children}
      <ul aria-live="polite">
        {tests.map((test, nth) => {
          const result = current?.get(test);
          return (
            <li key={nth} class="bench-row">
              <button
                class="go"
                title={test.fault.text}
                onClick={() => void panel.show(result?.found ?? test)}
              >
                {withPlainWords(test.fault.name)}
              </button>
              <small>{sizeOf(test)}</small>
              {result && <Badge kind={result.verdict} />}
              <AskFirst
                look="quiet square"
                label={`Remove ${test.fault.name}`}
                question="Remove it?"
                press={() => panel.saveTests(panel.tests.peek().filter((other) => other !== test))}
              >
                <Icon name="close" size={12} />
              </AskFirst>
              {result?.verdict === 'not-known' ? <p class="quiet-text">{result.why}</p> : null}
              {result?.verdict === 'fixed' && result.found ? (
                <p class="quiet-text">Its schedule shows another bug: {result.found.fault.name}.</p>
              ) : null}
            </li>
          );
        })}
      </ul>
      {mayBeHidden ? <p class="quiet-text">{MAY_BE_HIDDEN}</p> : null}
    </section>
  );
}

/** A checkbox for each word. */
export function Choices<Word extends string>({
  label,
  all,
  chosen,
  set,
}: {
  label: string;
  all: readonly Word[];
  chosen: readonly Word[];
  set(chosen: Word[]): void;
}) {
  return (
    <div class="search-choices" role="group" aria-label={label}>
      {all.map((word) => (
        <label key={word}>
          <input
            type="checkbox"
            checked={chosen.includes(word)}
            onChange={() => set(all.filter((one) => chosen.includes(one) !== (one === word)))}
          />
          {word.replace('-', ' ')}
        </label>
      ))}
    </div>
  );
}
