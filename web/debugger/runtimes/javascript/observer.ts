/**
 * Follows a JavaScript process through the hooks of `instrument`, and reports its variables and places.
 * `python/_playground/observer.py` does the same for Python.
 */
import type { SourceLocation, VariableChange } from '../../../src/engine/playback/events';
import type { Launch, Output, GuestStep } from '../guest';
import type { Site } from './instrument';
import { allLines, oneLine, type Listener } from './lines';
import type { Probe } from '../probe';
import { Watcher } from './variables';

const MAX_CALLERS = 5;
/** Past these limits, the rest of a step's changes are reported at its end, without a place. */
const MAX_WRITES_PER_STEP = 20_000;
const MAX_REPORTS_PER_STEP = 1000;

type Locals = (() => (() => unknown)[]) | undefined;

/** A call of one of the program's functions. */
export interface Frame {
  site: Site;
  /** Reads the names in `site.locals`. */
  locals: Locals;
  caller: Frame | null;
}

interface Report {
  /** It follows this many outputs of the program. */
  after: number;
  changes: VariableChange[];
  place: SourceLocation | null;
}

export class Observer {
  sites: readonly Site[] = [];
  /** Hears each statement and each call that begins. */
  onReach: ((frame: Frame) => void) | undefined;
  readonly #launch: Launch;
  readonly #file: string;
  readonly #output: () => readonly Output[];
  readonly #watcher: Watcher;
  #frame: Frame | null = null;
  /** The replica, once its first step is over. */
  #root: object | undefined;
  /** How many more writes this step traces. */
  #writesLeft = 0;
  /** The stack at the last write, whose effect may not have been looked at yet. */
  #pending: Site[] | null = null;
  #pendingFrame: Frame | null = null;
  #reports: Report[] = [];
  #listener: Listener | undefined;
  /** Changes of unwatched variables wait for a step with input or output, as they do without tracing. */
  readonly #held = new Map<unknown, Output>();

  /** `output` is what the program has put out in this step. */
  constructor(launch: Launch, file: string, output: () => readonly Output[]) {
    this.#launch = launch;
    this.#file = file;
    this.#output = output;
    this.#watcher = new Watcher(launch.watch);
  }

  readonly hooks = {
    $enter: (site: number, locals: Locals): Frame => {
      const frame = { site: this.sites[site]!, locals, caller: this.#frame };
      this.#reach(frame);
      return frame;
    },
    $at: (frame: Frame, site: number, locals: Locals): void => {
      frame.site = this.sites[site]!;
      frame.locals = locals;
      this.#reach(frame);
    },
    $leave: ({ caller }: Frame, value: unknown): unknown => {
      // The caller's statement goes on, and may write what was returned.
      if (caller === null || caller === this.#pendingFrame) this.#frame = caller;
      else this.#reach(caller, true);
      return value;
    },
    /** After a `finally`, the return or the throw that it has interrupted goes on. */
    $finally: (): (() => void) => {
      const [frame, site] = [this.#frame, this.#frame?.site];
      return () => void (this.#frame = frame && Object.assign(frame, { site }));
    },
  };

  #reach(frame: Frame, isResumed = false): void {
    this.#frame = frame;
    if (!isResumed) this.onReach?.(frame);
    const listener = this.#listener;
    if (listener !== undefined) this.#unobserved(() => listener.reach(frame, isResumed));
    if (this.#writesLeft === 0 || frame.site.writes.length === 0) return;
    this.#flush();
    this.#writesLeft = this.#reports.length < MAX_REPORTS_PER_STEP ? this.#writesLeft - 1 : 0;
    [this.#pending, this.#pendingFrame] = this.#writesLeft > 0 ? [this.#stack(), frame] : [null, null];
  }

  #flush(): void {
    const [stack, root] = [this.#pending, this.#root];
    if (stack === null || root === undefined) return;
    const changes = this.#unobserved(() =>
      this.#launch.records
        ? this.#watcher.changesAfter(root, stack[0]!.writes)
        : this.#watcher.watchedChanges(root),
    );
    if (changes.length > 0)
      this.#reports.push({ after: this.#output().length, changes, place: this.#placeOf(stack) });
  }

  /** Reading a variable may run a getter of the program, which calls the hooks. */
  #unobserved<T>(read: () => T): T {
    const [frame, writesLeft, listener] = [this.#frame, this.#writesLeft, this.#listener];
    [this.#writesLeft, this.#listener] = [0, undefined];
    try {
      return read();
    } finally {
      [this.#frame, this.#writesLeft, this.#listener] = [frame, writesLeft, listener];
    }
  }

  #stack(): Site[] {
    const stack: Site[] = [];
    for (let frame = this.#frame; frame !== null && stack.length <= MAX_CALLERS; frame = frame.caller) {
      const inner = stack.at(-1);
      if (frame.site.kind === 'program') break;
      if (inner?.isCallback !== true || inner.function !== frame.site.function) stack.push(frame.site);
    }
    return stack;
  }

  #placeOf(stack: readonly Site[]): SourceLocation | null {
    const [own, ...callers] = stack.map((site) => ({
      file: this.#file,
      line: site.line,
      function: site.function,
    }));
    return own ? { ...own, callers } : null;
  }

  /** Where the program is now. */
  place(): SourceLocation | null {
    return this.#placeOf(this.#stack());
  }

  line(): SourceLocation | null {
    return this.#frame && { file: this.#file, line: this.#frame.site.line };
  }

  /** `line` is the engine's word, or NaN. It is more exact in a long statement, and after `finally` or a rethrow. */
  placeOfError(line: number): SourceLocation | null {
    const place = this.place();
    if (!(line > 0)) return place;
    const holders = this.sites.filter(({ within }) => within[0] <= line && line <= within[1]);
    const holder = holders.sort((one, other) => other.within[0] - one.within[0])[0]?.function ?? '<module>';
    return {
      file: this.#file,
      line,
      function: holder,
      callers: place?.function === holder ? place.callers! : [],
    };
  }

  /** The place of a send. Call it first, so that earlier changes are reported before the send. */
  sends(): SourceLocation | null {
    this.#flush();
    return this.place();
  }

  beginStep(probe: Probe | undefined): void {
    const sent = (): number => this.#output().filter(([type]) => type === 'send').length;
    this.#listener =
      probe === 'lines'
        ? allLines(this.#root, () => this.place()!, sent)
        : probe && oneLine(this.#file, probe.line, () => this.sites);
    this.#frame = this.#pending = this.#pendingFrame = null;
    this.#reports = [];
    this.#writesLeft = this.#launch.traces === true && this.#root ? MAX_WRITES_PER_STEP : 0;
  }

  /** What the step's probe has found, if it has one. */
  probed(): Pick<GuestStep, 'probed'> {
    const listener = this.#listener;
    this.#listener = undefined;
    return listener ? { probed: listener.end() } : {};
  }

  /** The step's output, with the changes of variables in their order. */
  endStep(root: object, output: Output[], hasInput: boolean): Output[] {
    const reportsAll = this.#launch.records && (hasInput || output.length > 0);
    const all = this.merged(output, reportsAll || this.#launch.probes === true);
    this.#root = root;
    const changes = reportsAll ? this.#watcher.changes(root) : this.#watcher.watchedChanges(root);
    if (changes.length > 0) all.push(['variables', changes]);
    return all;
  }

  /** The output with the changes that were traced so far. */
  merged(output: Output[], reportsAll = true): Output[] {
    if (this.#launch.traces !== true) return output;
    this.#flush();
    this.#writesLeft = 0;
    const reports = this.#reports
      .splice(0)
      .map((report) => (reportsAll ? report : this.#holdUnwatched(report)));
    const all = [...output];
    for (const { after, changes, place } of reports.reverse())
      if (changes.length > 0) all.splice(after, 0, ['variables', changes, place]);
    if (!reportsAll) return all;
    const held = [...this.#held.values()];
    this.#held.clear();
    return [...held, ...all];
  }

  #holdUnwatched(report: Report): Report {
    const isWatched = ({ name }: VariableChange): boolean => this.#launch.watch?.includes(name) === true;
    for (const change of report.changes.filter((one) => !isWatched(one))) {
      // A plain value replaces the one before, but changes of items add up.
      const key = change.items ? change : change.name;
      this.#held.delete(key);
      this.#held.set(key, ['variables', [change], report.place]);
    }
    return { ...report, changes: report.changes.filter(isWatched) };
  }
}
