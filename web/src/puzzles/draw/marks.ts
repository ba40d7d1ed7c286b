/** Which entries each answer marks on the drawn logs. */
import { signal } from '@preact/signals';
import type { Topic } from '../../share/puzzle-link';
import { readOnly } from '../../state/read-only';
import type { Solved } from './board';
import { marked, type Mark } from '../figure/picture';
import type { Puzzle, PuzzleAnswers, PuzzleCandidate, PuzzleMark } from '../logs/types';

const state = {
  /** The replica whose votes the user has asked for. */
  chosenCandidate: signal<number | null>(null),
  /** The marks of the line that has the pointer or the focus. They replace those of the answer. */
  pointed: signal<readonly Mark[] | null>(null),
};

export const { pointed } = readOnly(state);

export function chooseCandidate(replica: number): void {
  state.chosenCandidate.value = replica;
}

export function stopPointing(): void {
  state.pointed.value = null;
}

/** Event handlers that mark entries while their element has the pointer or the focus. */
export function pointsAt(marks: readonly Mark[]) {
  const enter = (): void => void (state.pointed.value = marks);
  return { onPointerEnter: enter, onPointerLeave: stopPointing, onFocus: enter, onBlur: stopPointing };
}

export function shownCandidate({ candidates, winners }: PuzzleAnswers): PuzzleCandidate | undefined {
  return candidates[state.chosenCandidate.value ?? -1] ?? candidates[winners[0] ?? 0];
}

export function marksFor(topic: Topic, { answers }: Solved): Mark[] {
  const { occurrence, safety } = answers;
  if (topic === 'winners') return voteMarks(shownCandidate(answers));
  if (topic === 'safe' && safety) return marked(safety.marks, 'ok');
  return marked(occurrence.marks, occurrence.possible === false ? 'bad' : 'accent');
}

/** A ring on the candidate's last entry, and each vote on the voter's. */
function voteMarks(candidate: PuzzleCandidate | undefined): Mark[] {
  const marks: Mark[] = [];
  for (const { voter, granted, marks: compared } of candidate?.votes ?? []) {
    const kind = granted === null ? 'ask' : granted ? 'ok' : 'bad';
    if (voter === candidate!.replica) continue;
    for (const mark of compared) {
      const isKnown = marks.some(({ replica }) => replica === mark.replica);
      if (!isKnown) marks.push({ ...mark, kind: mark.replica === voter ? kind : 'accent' });
    }
  }
  return marks;
}

/** An entry, with each place where it is drawn. */
export interface DrawnEntry {
  index: number;
  term: number;
  copies: PuzzleMark[];
}

/** The entries without a mark, by term and then by index. */
export function entriesExcept({ replicas }: Puzzle, marks: readonly PuzzleMark[]): DrawnEntry[] {
  const entries: DrawnEntry[] = [];
  for (const [replica, { log }] of replicas.entries()) {
    for (const [at, term] of (log ?? []).entries()) {
      const index = at + 1;
      if (marks.some((mark) => mark.replica === replica && mark.index === index)) continue;
      const known = entries.find((entry) => entry.index === index && entry.term === term);
      if (known) known.copies.push({ replica, index });
      else entries.push({ index, term, copies: [{ replica, index }] });
    }
  }
  return entries.toSorted((one, other) => one.term - other.term || one.index - other.index);
}
