/** The logs in "Draw and ask", and the solver's answers to them. Both outlast the place. */
import { batch, signal } from '@preact/signals';
import type { BadInput } from '../../engine/protocol/protocol';
import type { Topic } from '../../share/puzzle-link';
import { onAnotherStudent, student } from '../../state/learner/student';
import { readOnly } from '../../state/read-only';
import { FIRST_EXAMPLE, type Example } from '../logs/examples';
import { readLogs, readNotes, refusalText, Searcher, writeLogs } from '../logs/solver';
import { storeDrawing, storedDrawings } from '../logs/stored-logs';
import type { Puzzle, PuzzleAnswers } from '../logs/types';

const MAX_UNDO_STEPS = 200;

export interface Solved {
  puzzle: Puzzle;
  answers: PuzzleAnswers;
}

const state = {
  /** Null until the first logs have been read. */
  drawn: signal<Puzzle | null>(null),
  /** Earlier drawings, oldest first. */
  earlier: signal<readonly Puzzle[]>([]),
  /** The drawings that Undo has left, with the next one for Redo last. */
  undone: signal<readonly Puzzle[]>([]),
  /** The text box: what the user typed, or else the drawing as text. */
  typed: signal<{ text: string; error: string | null }>({ text: '', error: null }),
  /** How the text behind the drawing was understood. */
  readerNotes: signal<readonly string[]>([]),
  /** The question that is expanded. The marks on the logs belong to it. */
  topic: signal<Topic>('possible'),
  /** The latest answers. During a search they are those of an earlier drawing. */
  solved: signal<Solved | null>(null),
  /** Why there are no answers, if no search is under way. */
  unanswered: signal<string | null>(null),
};

export const { drawn, earlier, undone, typed, readerNotes, topic, solved, unanswered } = readOnly(state);

const searcher = new Searcher();

/** Counts changes, so that a late reply does not overwrite a newer change. */
let changes = 0;

export function draw(puzzle: Puzzle): void {
  if (puzzle === drawn.peek()) return;
  remember();
  show(puzzle);
}

export function expandTopic(chosen: Topic): void {
  state.topic.value = chosen;
}

export function undo(): void {
  const last = earlier.peek().at(-1);
  if (last === undefined) return;
  state.earlier.value = earlier.peek().slice(0, -1);
  state.undone.value = [...undone.peek(), drawn.peek()!];
  show(last);
}

export function redo(): void {
  const next = undone.peek().at(-1);
  if (next === undefined) return;
  state.undone.value = undone.peek().slice(0, -1);
  state.earlier.value = [...earlier.peek(), drawn.peek()!];
  show(next);
}

/** Draws the logs in a text. If it is refused, the drawing stays. */
export async function drawText(text: string, about?: Topic): Promise<BadInput | null> {
  const change = ++changes;
  const [read, notes] = await Promise.all([readLogs(text), readNotes(text)]);
  if ('refused' in read) return read.refused;
  if (change !== changes) return null;
  batch(() => {
    draw(read.answer);
    state.readerNotes.value = notes;
    if (about) state.topic.value = about;
  });
  return null;
}

export const drawExample = ({ lines, topic: about }: Example) => drawText(lines.join('\n'), about);

/** Follows the text box, and leaves its text as the user typed it. */
export async function typeLogs(text: string): Promise<void> {
  const change = ++changes;
  state.typed.value = { text, error: typed.peek().error };
  const [read, notes] = await Promise.all([readLogs(text), readNotes(text)]);
  if (change !== changes) return;
  state.typed.value = { text, error: 'refused' in read ? refusalText(read.refused) : null };
  state.readerNotes.value = notes;
  if ('refused' in read || JSON.stringify(read.answer) === JSON.stringify(drawn.peek())) return;
  remember();
  show(read.answer, 'typed');
}

/** The stored drawings as this module last read or wrote them. Null before the first. */
let known: string | null = null;

/** Shows her last logs, unless they are there already. Undo leads to those that she drew in other browsers. */
export async function drawFirst(): Promise<void> {
  const texts = storedDrawings();
  if (drawn.peek() !== null && texts.join() === known) return;

  const change = ++changes;
  const read = async (text: string): Promise<Puzzle[]> => {
    const logs = await readLogs(text);
    return 'answer' in logs ? [logs.answer] : [];
  };
  const stored = (await Promise.all(texts.map(read))).flat();
  const [latest, ...others] = stored.length > 0 ? stored : await read(FIRST_EXAMPLE.lines.join('\n'));
  if (change !== changes || !latest) return;

  known = texts.join();
  batch(() => {
    state.earlier.value = others.reverse();
    state.undone.value = [];
    if (stored.length === 0) state.topic.value = FIRST_EXAMPLE.topic;
    show(latest, 'restored');
  });
}

onAnotherStudent(() => {
  const wasShown = drawn.peek() !== null;
  changes += 1;
  searcher.cancel();

  batch(() => {
    state.drawn.value = state.solved.value = null;
    state.earlier.value = state.undone.value = state.readerNotes.value = [];
    state.typed.value = { text: '', error: null };
  });
  if (wasShown) void drawFirst();
});

/** A new change ends Redo. The latest drawing may be her only copy, so Undo then leads to it. */
function remember(): void {
  const now = drawn.peek();
  if (now === null) return;

  state.earlier.value = [...earlier.peek(), ...undone.peek().slice(0, 1), now].slice(-MAX_UNDO_STEPS);
  state.undone.value = [];
}

function show(puzzle: Puzzle, how: 'drawn' | 'typed' | 'restored' = 'drawn'): void {
  const [change, author, isTyped] = [++changes, student.peek(), how === 'typed'];
  state.drawn.value = puzzle;
  if (!isTyped) state.readerNotes.value = [];
  void solve();
  void writeLogs(puzzle).then((written) => {
    if ('refused' in written || author !== student.peek()) return;

    // The first example is not her work.
    if (how !== 'restored') {
      storeDrawing(written.answer);
      known = storedDrawings().join();
    }
    if (!isTyped && change === changes) state.typed.value = { text: written.answer.trimEnd(), error: null };
  });
}

export async function solve(): Promise<void> {
  const puzzle = drawn.peek();
  if (puzzle === null) return;
  state.unanswered.value = null;
  const result = await searcher.search((worker) => worker.call('solvePuzzle', [puzzle]));
  if (result === null) return;
  if ('refused' in result) giveUp(refusalText(result.refused));
  else state.solved.value = { puzzle, answers: result.answer };
}

export function stopSolving(): void {
  searcher.cancel();
  giveUp('You stopped the search, so the answers are unknown.');
}

function giveUp(why: string): void {
  batch(() => {
    state.solved.value = null;
    state.unanswered.value = why;
  });
}
