/** "Draw and ask": the editor of logs beside the answers about them. */
import { useEffect, useRef } from 'preact/hooks';
import { notifyError } from '../../state/browser/notices';
import { Icon } from '../../ui/icons';
import { Menu } from '../../ui/menu';
import { useId } from '../../ui/use-id';
import { Answers } from './answers';
import {
  draw,
  drawExample,
  drawn,
  drawText,
  earlier,
  readerNotes,
  redo,
  solved,
  topic,
  typed,
  typeLogs,
  undo,
  undone,
} from './board';
import { EditorControls, LogsGrid } from './editor';
import { emptied } from '../logs/edits';
import { OTHER_EXAMPLES, PAPER_EXAMPLES, type Example } from '../logs/examples';
import { endGame, game } from '../repair/game';
import { GameView } from '../repair/game-view';
import { marksFor, pointed } from './marks';
import type { Mark } from '../figure/picture';
import { copyPuzzleLink, saveSvg } from '../figure/sharing';
import { writeLogs } from '../logs/solver';
import { logsOnStage } from './stage';
import type { Puzzle, PuzzleLimits } from '../logs/types';

export async function drawStage(limits: PuzzleLimits): Promise<void> {
  const taken = await logsOnStage(limits);
  if ('refused' in taken) notifyError(taken.refused);
  else draw(taken.answer);
}

const isInField = ({ target }: Event): boolean =>
  target instanceof Element && target.matches('textarea, input[type="text"]');

/** Logs can be pasted anywhere in the place. Otherwise the page would open them as a scenario. */
function pasteLogs(event: ClipboardEvent): void {
  const text = event.clipboardData?.getData('text/plain') ?? '';
  if (isInField(event) || text.trim() === '' || game.peek()) return;
  event.preventDefault();
  void drawText(text).then((why) => why && notifyError(why, 'Pasted text'));
}

function undoByKey(event: KeyboardEvent): void {
  const isShortcut = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z';
  if (!isShortcut || isInField(event) || game.peek()) return;

  event.preventDefault();
  if (event.shiftKey) redo();
  else undo();
}

export function DrawAndAsk({ limits }: { limits: PuzzleLimits }) {
  const puzzle = drawn.value;
  const played = game.value;
  const box = useRef<HTMLDivElement>(null);
  const wasPlaying = useRef(false);
  useEffect(() => {
    // Capture the event, so that this runs before the page's own listener.
    const off = new AbortController();
    addEventListener('paste', pasteLogs, { capture: true, signal: off.signal });
    addEventListener('keydown', undoByKey, { signal: off.signal });
    return () => off.abort();
  }, []);
  useEffect(() => {
    if (wasPlaying.current && !played)
      box.current?.querySelector<HTMLElement>('h3 [aria-expanded="true"]')?.focus();
    wasPlaying.current = played !== null;
  }, [played]);
  if (played) return <GameView key={played.role} played={played} limits={limits} tools={<BackToDrawing />} />;
  if (puzzle === null) return null;
  const marks = solved.value?.puzzle === puzzle ? marksFor(topic.value, solved.value) : [];
  return (
    <div ref={box} class="puzzle-draw">
      <Toolbar puzzle={puzzle} limits={limits} marks={marks} />
      <div class="puzzle-columns">
        <div class="puzzle-left">
          <div class="puzzle-sheet">
            <LogsGrid puzzle={puzzle} limits={limits} marks={pointed.value ?? marks} />
          </div>
          {readerNotes.value.length > 0 && (
            <p class="quiet-text" role="status">
              {readerNotes.value.join(' ')}
            </p>
          )}
          <EditorControls puzzle={puzzle} limits={limits} />
          <LogsAsText />
        </div>
        <div class="puzzle-right">
          <Answers limits={limits} />
          <p class="quiet-text">{limits.assumptions}</p>
        </div>
      </div>
    </div>
  );
}

function BackToDrawing() {
  return (
    <button class="quiet" onClick={endGame}>
      <Icon name="left" size={14} />
      Back to drawing
    </button>
  );
}

function Toolbar({ puzzle, limits, marks }: { puzzle: Puzzle; limits: PuzzleLimits; marks: Mark[] }) {
  const itemsOf = (examples: Example[]) =>
    examples.map((example) => ({ text: example.title, run: () => drawExample(example) }));
  const copyLink = () =>
    copyPuzzleLink(
      writeLogs(puzzle).then((written) =>
        'answer' in written ? { logs: written.answer, topic: topic.peek() } : null,
      ),
    );
  return (
    <div class="puzzle-row puzzle-toolbar">
      <Menu
        name="Start from"
        look=""
        groups={[
          [
            { text: 'The logs on the stage', run: () => drawStage(limits) },
            { text: 'Empty logs', run: () => draw(emptied(puzzle)) },
          ],
          { title: 'The Raft paper', items: itemsOf(PAPER_EXAMPLES) },
          { title: 'More examples', items: itemsOf(OTHER_EXAMPLES) },
        ]}
      />
      <button class="quiet" aria-disabled={earlier.value.length === 0} onClick={undo}>
        Undo
      </button>
      <button class="quiet" aria-disabled={undone.value.length === 0} onClick={redo}>
        Redo
      </button>
      <span class="gap" />
      <Menu
        name="Share"
        groups={[
          [{ text: 'Copy link', run: copyLink }],
          {
            title: 'Save as SVG',
            items: [
              { text: 'In color', run: () => saveSvg(puzzle, [], 'page') },
              { text: 'In black and white', run: () => saveSvg(puzzle, [], 'print') },
              { text: "With the answer's marks", run: () => saveSvg(puzzle, marks, 'page') },
            ],
          },
        ]}
      />
    </div>
  );
}

function LogsAsText() {
  const id = useId();
  const { text, error } = typed.value;
  return (
    <details class="puzzle-text">
      <summary>Type or paste the logs</summary>
      <textarea
        class="mono"
        aria-label="Logs as text"
        aria-describedby={`${id}-wrong ${id}-hint`}
        aria-invalid={error !== null}
        rows={Math.min(9, Math.max(3, text.split('\n').length))}
        spellcheck={false}
        autoCapitalize="off"
        value={text}
        onInput={(event) => void typeLogs(event.currentTarget.value)}
      />
      <p id={`${id}-wrong`} class="wrong" role="status">
        {error && `${error}. The picture and the answers still show the earlier logs.`}
      </p>
      <p id={`${id}-hint`} class="quiet-text">
        One log per line, such as <code>S1: 1 1 2</code> or <code>[1,1,2]</code>. Write <code>?</code> for an
        unknown log and <code>-</code> for an empty one. Add <code>(down)</code> or{' '}
        <code>(leader of term 4)</code>. Tables work too, with a row or a column per replica.
      </p>
    </details>
  );
}
