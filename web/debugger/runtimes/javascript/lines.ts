/** Answers a probe for a JavaScript process. `python/_playground/lines.py` does the same for Python. */
import type { SourceLocation } from '../../../src/engine/playback/events';
import type { Site } from './instrument';
import type { Frame } from './observer';
import { MAX_LINES, type Line, type Probed } from '../probe';
import { textOf, Watcher } from './variables';

export interface Listener {
  /** A statement begins, or with `isResumed` goes on after a call. */
  reach(frame: Frame, isResumed: boolean): void;
  end(): Probed;
}

/** Whether the statement at a line runs. The head of a function stands for its calls. */
export function oneLine(file: string, line: number, sites: () => readonly Site[]): Listener {
  const lines: Line[] = [];
  let first: number | undefined;
  return {
    reach({ site }, isResumed) {
      first ??= Math.max(
        0,
        ...sites().flatMap((one) => (one.line <= line && line <= one.last ? one.line : [])),
      );
      if (site.line !== first || isResumed || lines.length > 0 || site.kind === 'program') return;
      const place = { file, line: first, function: site.function };
      lines.push({ place, last: site.last, call: 0, locals: [], changes: [], sent: 0 });
    },
    end: () => ({ before: [], lines, isCut: false }),
  };
}

/** `root` is the replica, unless this step builds it. */
export function allLines(
  root: object | undefined,
  place: () => SourceLocation,
  sent: () => number,
): Listener {
  const watcher = new Watcher();
  const changed = () => (root ? watcher.changes(root) : []);
  const probed: Probed = { before: changed(), lines: [], isCut: false };
  const calls = new Map<Frame, { call: number; locals?: string }>();
  let open: (Frame & { frame: Frame; place: SourceLocation; isResumed: boolean }) | undefined;

  const close = (): void => {
    if (open === undefined) return;
    const { frame, site, place, isResumed } = open;
    const known = calls.get(frame)!;
    const line = {
      place,
      last: site.last,
      call: known.call,
      locals: localsOf(open),
      changes: changed(),
      sent: sent(),
    };
    const locals = JSON.stringify(line.locals);
    const isNews =
      line.changes.length > 0 || line.sent > (probed.lines.at(-1)?.sent ?? 0) || locals !== known.locals;
    if (!isResumed || isNews) probed.lines.push(line);
    [known.locals, open] = [locals, undefined];
  };

  return {
    reach(frame, isResumed) {
      const { site } = frame;
      if (probed.isCut || site.kind === 'program' || (site.kind === 'expression' && site.isCallback)) return;
      // The parts of a loop's head are one statement.
      if (open?.frame === frame && open.site.line === site.line && (isResumed || site.kind === 'loop')) {
        Object.assign(open, frame);
        return;
      }
      close();
      probed.isCut = probed.lines.length === MAX_LINES;
      if (probed.isCut) return;
      if (!calls.has(frame)) calls.set(frame, { call: calls.size });
      open = { ...frame, frame, place: place(), isResumed };
    },
    end() {
      close();
      return probed;
    },
  };
}

export function localsOf({ site, locals }: Frame, names = site.locals): Line['locals'] {
  return (locals?.() ?? []).flatMap((read, nth): Line['locals'] => {
    if (!names.includes(site.locals[nth]!)) return [];

    try {
      const value = read();
      return typeof value === 'function' ? [] : [[site.locals[nth]!, textOf(value)]];
    } catch {
      // It is declared further down.
      return [];
    }
  });
}
