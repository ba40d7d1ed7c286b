/** The page of log puzzles: draw and ask, practice, and print an exam. */
import { effect, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { puzzleFragment, readPuzzleLink } from '../share/puzzle-link';
import { notifyError } from '../state/browser/notices';
import {
  markRequestTaken,
  puzzleRequest,
  showPuzzleAddress,
  type PuzzleRequest,
} from '../state/places/puzzles';
import { Segments } from '../ui/fields';
import { onDemand } from '../ui/on-demand';
import { draw, drawFirst, drawText, expandTopic } from './draw/board';
import { DrawAndAsk, drawStage } from './draw/draw-and-ask';
import { endGame, game } from './repair/game';
import { beginPractice, Practice, practice, practicedPuzzle } from './practice/practice';
import css from './puzzles.css?inline';
import { beginRepair, REPAIR, Repair } from './repair/repair';
import { loadLimits, refusalText } from './logs/solver';
import { unambiguous } from './logs/stored-logs';
import type { Puzzle, PuzzleLimits, PuzzleSpec } from './logs/types';

addStyles(css);

const ExamPrinter = onDemand(() => import('./exam/exam').then((m) => m.ExamPrinter));

type Part = 'draw' | 'practice' | 'exam' | 'repair';

const part = signal<Part>('draw');

/** The solver's limits once it has loaded, or why it has not. */
const loaded = signal<PuzzleLimits | string>('Loading the solver…');

async function load(): Promise<PuzzleLimits | null> {
  const known = loaded.peek();
  if (typeof known !== 'string') return known;
  const limits = await loadLimits();
  loaded.value = 'answer' in limits ? limits.answer : refusalText(limits.refused);
  return 'answer' in limits ? limits.answer : null;
}

/** How many requests are being followed. Meanwhile, the address stays the one that was asked for. */
const following = signal(0);

/** Counts the reader's clicks on a tab. Each cancels a request that still waits for the solver. */
let tabChoices = 0;

const ADDRESSES: Record<Part, string> = {
  draw: '#puzzles',
  practice: '#practice',
  exam: '#exam',
  repair: REPAIR.address,
};

/** The browser stores drawn logs. A practice puzzle survives a reload as its link. */
function showAddress(): (() => void) | undefined {
  if (following.value > 0) return undefined;
  const spec = part.value === 'practice' ? practicedPuzzle() : undefined;
  const address = spec ? puzzleFragment({ practice: spec }) : ADDRESSES[part.value];
  let isCurrent = true;
  void Promise.resolve(address).then((fragment) => {
    if (isCurrent) showPuzzleAddress(fragment);
  });
  return () => (isCurrent = false);
}

async function follow(request: PuzzleRequest | null): Promise<void> {
  following.value += 1;
  await show(request).finally(() => (following.value -= 1));
}

async function show(request: PuzzleRequest | null): Promise<void> {
  const choicesBefore = tabChoices;
  const limits = await load();
  if (limits === null) return;
  // The logs of the last visit come first, so that Undo brings them back.
  await drawFirst();
  if (request === null || tabChoices !== choicesBefore) return;
  if (request.show === 'repair') return showRepair();

  leaveRepair();
  if (request.show === 'link') return openLink(request.fragment);
  part.value = request.show === 'practice' || request.show === 'exam' ? request.show : 'draw';
  if (request.show === 'practice') await beginPractice(limits, request.question);
  if (request.show === 'stage') {
    endGame();
    await drawStage(limits);
  }
}

/** A learner who comes back continues the game. */
async function showRepair(): Promise<void> {
  if (part.peek() === 'repair' && game.peek()) return;

  endGame();
  part.value = 'repair';
  await beginRepair('follower');
}

function leaveRepair(): void {
  if (part.peek() !== 'repair') return;

  endGame();
  part.value = 'draw';
}

async function openLink(fragment: string): Promise<void> {
  const shared = await readPuzzleLink(fragment);
  if ('place' in shared) {
    notifyError(shared);
    return;
  }
  if ('practice' in shared) {
    if (await practice(shared.practice)) part.value = 'practice';
    return;
  }
  const why = await drawText(unambiguous(shared.logs), shared.topic);
  if (why) {
    notifyError(why, 'link');
    return;
  }
  endGame();
  part.value = 'draw';
}

function explore(puzzle: Puzzle, question: PuzzleSpec['question']): void {
  draw(puzzle);
  expandTopic(question);
  endGame();
  part.value = 'draw';
  document.querySelector<HTMLElement>('.place-body')?.focus();
}

export function Puzzles() {
  const limits = loaded.value;
  useEffect(() => {
    let isFirst = true;
    return puzzleRequest.subscribe((request) => {
      if (request !== null || isFirst) void follow(request);
      isFirst = false;
      markRequestTaken();
    });
  }, []);
  useEffect(() => effect(showAddress), []);
  const choose = (chosen: Part): void => {
    tabChoices += 1;
    part.value = chosen;
    if (chosen === 'practice') void follow({ show: 'practice' });
  };

  if (part.value === 'repair' && typeof limits !== 'string') {
    return (
      <div class="puzzles">
        <Repair limits={limits} />
      </div>
    );
  }

  return (
    <div class="puzzles">
      <div class="place-tabs">
        <Segments<Part>
          label="Part"
          value={part.value}
          options={[
            ['draw', 'Draw and ask'],
            ['practice', 'Practice'],
            ['exam', 'Print an exam'],
          ]}
          set={choose}
        />
      </div>
      {typeof limits === 'string' ? (
        <p role="status">{limits}</p>
      ) : (
        <>
          {part.value === 'draw' && <DrawAndAsk limits={limits} />}
          {part.value === 'practice' && <Practice limits={limits} explore={explore} />}
          {part.value === 'exam' && <ExamPrinter />}
        </>
      )}
    </div>
  );
}
