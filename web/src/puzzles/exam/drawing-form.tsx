/** Lets a teacher turn their own logs into a question, for an assignment or an exam. */
import { useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import type { Refusable } from '../../engine/core/core';
import { readPuzzleLink } from '../../share/puzzle-link';
import { Select } from '../../ui/select';
import { lastDrawing, unambiguous } from '../logs/stored-logs';
import { LogsFigure } from '../figure/logs-figure';
import { QUESTIONS, type DrawnQuestion, type QuestionId } from '../../share/puzzle-questions';
import { useId } from '../../ui/use-id';
import { readLogs, readNotes, refusalText, Searcher, writeLogs } from '../logs/solver';
import type { GeneratedPuzzle, Puzzle } from '../logs/types';

interface Understood {
  puzzle: Puzzle;
  /** The puzzle as the core writes it. */
  logs: string;
  notes: string[];
}

/** Reads logs, or a link to them. */
async function understand(text: string): Promise<Refusable<Understood>> {
  const [link] = /#puzzle\.\d+\.\S*/.exec(text) ?? [];
  if (link !== undefined) {
    const shared = await readPuzzleLink(link);
    if ('place' in shared) return { refused: shared };
    if ('practice' in shared)
      return { refused: { place: 'link', message: 'it leads to a practice puzzle, not to a drawing' } };
    text = unambiguous(shared.logs);
  }
  const read = await readLogs(text);
  if ('refused' in read) return read;
  const written = await writeLogs(read.answer);
  if ('refused' in written) return written;
  return { answer: { puzzle: read.answer, logs: written.answer, notes: await readNotes(text) } };
}

interface DrawingFormProps {
  add(drawn: DrawnQuestion): void;
  cancel(): void;
}

export function DrawingForm({ add, cancel }: DrawingFormProps) {
  const id = useId();
  const text = useSignal(lastDrawing()?.trimEnd() ?? '');
  const question = useSignal<QuestionId>('possible');
  const understood = useSignal<Understood | null>(null);
  /** Null while the solver works. */
  const key = useSignal<Refusable<GeneratedPuzzle> | null>(null);
  const searcher = useMemo(() => new Searcher(), []);
  useEffect(() => document.getElementById(id)?.focus(), []);
  useEffect(() => {
    let isCurrent = true;
    async function solve(): Promise<void> {
      const read = await understand(text.peek());
      if (!isCurrent) return;
      understood.value = 'answer' in read ? read.answer : null;
      const posed =
        'refused' in read
          ? read
          : await searcher.search((worker) => worker.call('posePuzzle', [read.answer.logs, question.peek()]));
      // A cancelled search gives null.
      if (posed !== null) key.value = posed;
    }
    void solve();
    return () => {
      isCurrent = false;
      searcher.cancel();
    };
  }, [text.value, question.value]);

  const edit = (logs: string, asked: QuestionId): void => {
    if (logs !== text.value || asked !== question.value) key.value = null;
    text.value = logs;
    question.value = asked;
  };
  const shown = understood.value;
  const isReady = shown !== null && key.value !== null && 'answer' in key.value;
  return (
    <div class="puzzle-own" role="group" aria-label="Your own drawing">
      <div class="field">
        <label for={id}>Logs, or a link to a drawing</label>
        <textarea
          id={id}
          class="mono"
          rows={5}
          spellcheck={false}
          autoCapitalize="off"
          placeholder={'S1: 1 1 2 (leader of term 2)\nS2: 1 1\nS3: 1 (down)\nno later term'}
          value={text.value}
          onInput={(event) => edit(event.currentTarget.value, question.value)}
        />
      </div>
      {shown && <LogsFigure puzzle={shown.puzzle} />}
      {shown && shown.notes.length > 0 && <p class="quiet-text">{shown.notes.join(' ')}</p>}
      <Select
        label="Question"
        value={question.value}
        options={QUESTIONS}
        set={(asked) => edit(text.value, asked)}
      />
      <p role="status">
        {text.value.trim() === '' ? (
          'Type the logs, or draw them first under Log puzzles.'
        ) : (
          <Key of={key.value} />
        )}
      </p>
      <div class="puzzle-own-buttons">
        <button
          class="primary"
          disabled={!isReady}
          onClick={() => isReady && add({ question: question.value, logs: shown.logs })}
        >
          Add this question
        </button>
        <button onClick={cancel}>Cancel</button>
      </div>
    </div>
  );
}

function Key({ of }: { of: Refusable<GeneratedPuzzle> | null }) {
  if (of === null) return <>Solving…</>;
  if ('refused' in of) return <span class="wrong">{refusalText(of.refused)}</span>;
  return (
    <>
      <b>Answer:</b> {of.answer.answer_text}
    </>
  );
}
