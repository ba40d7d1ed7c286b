/** Finds the first known message in a line. Most of the time for reading a log is spent here. */
import { etcd } from './etcd';
import type { Dialect } from '../facts/facts';
import { anyProgram, KLOG_FATAL } from './fatal';
import { hashicorp } from './hashicorp';

/** To read another program's logs, write its `Dialect` and add it here. */
const DIALECTS: readonly Dialect[] = [etcd, hashicorp, anyProgram];

const READERS = new Map(
  DIALECTS.flatMap((dialect) =>
    Object.entries(dialect.messages).map(([cue, read]) => [cue, { dialect, read }] as const),
  ),
);

const escaped = (cue: string) => cue.replace(/[.{[\]()*|]/g, '\\$&');

/** The longest first, because one cue may begin with another. */
const CUES = [...READERS.keys()].sort((one, other) => other.length - one.length);
const CUE = new RegExp([...CUES.map(escaped), KLOG_FATAL.pattern].join('|'), 'gi');

/** Trying the cues only where a word begins is eight times as fast as trying them everywhere. */
const WORDS = [...CUES.map((cue) => escaped(cue.replace(/^\W+/, ''))), KLOG_FATAL.pattern].join('|');
const LATER_WORD = new RegExp(`\\W(?:${WORDS})`, 'i');
const FIRST_WORD = new RegExp(`^(?:${WORDS})`, 'i');

/** About where the first cue may begin, or −1. A colour code before a cue would hide it. */
export const startOfCue = (line: string): number =>
  FIRST_WORD.test(line) || line.includes('\x1b') ? 0 : line.search(LATER_WORD);

/** A message and the error that it wraps may each begin with a cue. */
const MAX_CUES = 2;

/** What the first known message in a line says, and the text before that message. */
export function saidIn(line: string, from = startOfCue(line)) {
  if (from < 0) return undefined;
  // A cue begins with at most two marks.
  CUE.lastIndex = Math.max(0, from - 1);
  for (let found, i = 0; i < MAX_CUES && (found = CUE.exec(line)); i++) {
    const known = READERS.get(found[0].toLowerCase());
    if (!known && !found[0].startsWith('F')) return undefined;
    const { dialect, read } = known ?? { dialect: anyProgram, read: KLOG_FATAL.read };
    const before = line.slice(0, found.index);
    const result = read(line, before, line.slice(CUE.lastIndex));
    if (result) return { dialect, before, said: Array.isArray(result) ? result : [result] };
    // A panic that was recovered ends nothing, whatever its error says.
    if (dialect === anyProgram) return undefined;
  }
  return undefined;
}
