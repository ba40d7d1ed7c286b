/** The program that a person works on. The browser keeps it, and the few that it replaced. */
import { signal } from '@preact/signals';
import type { Place } from '../engine/playback/events';
import type { Program } from '../guests/guest';
import { programFile, readProgramFile, type SharedProgram } from '../share/shared-program';
import { keep, kept } from '../state/kept';

const KEPT = 'raft-playground.program';
const EARLIER = 'raft-playground.earlier-programs';
const MOST_EARLIER = 8;

/** Each is stored as its file, which is one line. */
const stored = (name: string): SharedProgram[] =>
  (kept(name) ?? '')
    .split('\n')
    .map(readProgramFile)
    .flatMap((read) => ('files' in read ? read : []));

export const draft = signal<SharedProgram | null>(stored(KEPT)[0] ?? null);

/** Programs that a file, a link or a starter has replaced, the latest first. */
export const earlier = signal(stored(EARLIER));

/** False if the browser has refused to store the draft. */
export const isKept = signal(true);

export type Tab = 'Code' | 'Variables' | 'Tests' | 'Faults' | 'Compare' | 'Files';
export const tab = signal<Tab>('Code');

/** The file in the editor, and a line to go to. */
export const shown = signal<{ file: string; line?: number }>({ file: draft.peek()?.main ?? '' });

export function showLine(place: Place): void {
  shown.value = { ...place };
  tab.value = 'Code';
}

export function change(parts: Partial<SharedProgram>): void {
  store({ ...draft.peek()!, ...parts });
}

/** What was stored when this tab last looked. */
let seen = kept(KEPT);

/** Code that was typed on the page may exist nowhere else, so files never push it out of the list. */
function setAside(program: SharedProgram, next: Program): void {
  const all = [program, ...stored(EARLIER), ...earlier.peek()].filter(
    (one, nth, list) => !isSameCode(one, next) && list.findIndex((other) => isSameCode(one, other)) === nth,
  );
  const latest = (typed: boolean) =>
    all.filter((one) => (one.typed === true) === typed).slice(0, MOST_EARLIER);
  earlier.value = [...latest(true), ...latest(false)];
  keep(EARLIER, earlier.peek().map(programFile).join(''));
}

function store(program: SharedProgram): void {
  const [ofOtherTab] = kept(KEPT) === seen ? [] : stored(KEPT);
  if (ofOtherTab) setAside(ofOtherTab, program);
  draft.value = program;
  const text = programFile(program);
  keep(KEPT, text);
  seen = kept(KEPT);
  isKept.value = seen === text;
}

export const isSameCode = (one: Program, other: Program): boolean =>
  one.main === other.main && JSON.stringify(one.files) === JSON.stringify(other.files);

export function replace(next: Program & Partial<SharedProgram>): void {
  const before = draft.peek();
  if (before) setAside(before, next);
  const usual = { test: null, seed: 1, amongOurs: false, meanings: {}, actions: [], now: 0 };
  // People who edit elsewhere drop the same file again and again.
  store({ ...(before?.main === next.main ? before : usual), typed: false, ...next });
  shown.value = { file: next.main };
  tab.value = 'Code';
}
