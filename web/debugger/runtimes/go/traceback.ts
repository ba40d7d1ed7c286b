/** The one parser of the stacks that Go prints: after a panic, for all goroutines, and in the race detector's reports. */
import type { SourceLocation } from '../../../src/engine/playback/events';

export interface Frame {
  /** With its package, such as "6.5840/raft1.(*Raft).ticker". */
  function: string;
  file: string;
  line: number;
}

export interface Stack {
  /** The innermost call comes first. */
  frames: Frame[];
  /** The `go` statement that started the goroutine. */
  createdBy?: Frame;
}

export interface GoroutineStack extends Stack {
  id: number;
  /** What it waits for, in Go's words: "chan send". */
  state: string;
}

/** One of the two accesses of a data race. */
export interface Access extends Stack {
  kind: 'read' | 'write';
  isAtomic: boolean;
}

const MAX_CALLERS = 8;

const GOROUTINE = /^goroutine (\d+) .*?\[([^,\]]*).*\]:\r?$/;
const ACCESS = /^(?:previous )?(atomic )?(read|write) at /i;

/** A frame has two lines: a call or "created by", and then its place. */
const CALL = /^ *(\S.*)\(.*\)$/;
const CREATED_BY = /^created by (\S+)/;
const PLACE = /^\s+(\S.*):(\d+)(?: |$)/;

/** The compiler's own functions for `go` and `defer`. */
const WRAPPER = /\.(go|defer)wrap\d+$/;

/** Reads the line above a goroutine's stack. Undefined for any other line. */
export function goroutineHeading(line: string): Pick<GoroutineStack, 'id' | 'state'> | undefined {
  const [, id, state] = GOROUTINE.exec(line) ?? [];
  return state === undefined ? undefined : { id: Number(id), state };
}

/** Reads the stack below the heading at this index. */
export function stackAfter(lines: readonly string[], heading: number): Stack {
  const stack: Stack = { frames: [] };

  for (let at = heading + 1; at < lines.length; at++) {
    const text = lines[at]!;
    if (text.trim() === '' || GOROUTINE.test(text) || ACCESS.test(text)) break;

    const [, file, line] = PLACE.exec(text) ?? [];
    if (file === undefined) continue;

    const place = { file, line: Number(line) };
    const creator = CREATED_BY.exec(lines[at - 1]!)?.[1];
    const called = CALL.exec(lines[at - 1]!)?.[1];
    if (creator !== undefined) stack.createdBy = { function: creator, ...place };
    else if (called !== undefined) stack.frames.push({ function: called, ...place });
  }
  return stack;
}

/** After a panic or a fatal error, the goroutine that was running comes first. */
export function goroutineStacksIn(text: string): GoroutineStack[] {
  const lines = text.split(/\r?\n/);

  return lines.flatMap((line, at) => {
    const heading = goroutineHeading(line);
    return heading ? [{ ...heading, ...stackAfter(lines, at) }] : [];
  });
}

/** The accesses of all data races in a text. In each race, the later access comes first. */
export function accessesIn(text: string): Access[] {
  const lines = text.split(/\r?\n/);

  return lines.flatMap((line, at) => {
    const [, atomic, verb] = ACCESS.exec(line) ?? [];
    if (verb === undefined) return [];

    const kind = verb.toLowerCase() === 'write' ? 'write' : 'read';
    return [{ kind, isAtomic: atomic !== undefined, ...stackAfter(lines, at) }];
  });
}

/** The name under which a path appears in places, if it is one of the student's files. */
export type NameOf = (path: string) => string | undefined;

/** The innermost of the student's lines, with its callers. */
export function locationOf(frames: readonly Frame[], nameOf: NameOf): SourceLocation | undefined {
  const [first, ...callers] = frames.flatMap((frame) => {
    const file = nameOf(frame.file);
    if (file === undefined || WRAPPER.test(frame.function)) return [];
    return [{ file, line: frame.line, function: shortName(frame.function) }];
  });

  return first && { ...first, callers: callers.slice(0, MAX_CALLERS) };
}

/** "6.5840/raft1.(*Raft).ticker.func1" becomes "ticker.func1". */
const shortName = (name: string): string =>
  name.slice(name.lastIndexOf('/') + 1).replace(/^[^.]*\.(\(.*?\)\.)?/, '');
