/** Endless practice: one generated puzzle after another. Only the first answer to each counts. */
import { signal } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { ActivityFrame } from '../../site/frame';
import { notifyError } from '../../state/browser/notices';
import { onAnotherStudent } from '../../state/learner/student';
import { Segments } from '../../ui/fields';
import { Icon } from '../../ui/icons';
import { absorbSecondClick } from '../../ui/second-click';
import { isPracticed, PRACTICE_GOAL, recordAttempt, solvedCount, tallyOf } from './progress';
import { PuzzleQuestionView } from './question';
import { DIFFICULTIES, DIFFICULTY_TITLES, QUESTION_SUMMARIES, QUESTIONS } from '../../share/puzzle-questions';
import { copyPuzzleLink } from '../figure/sharing';
import { generate, grade, randomSeed } from '../logs/solver';
import type {
  GeneratedPuzzle,
  Puzzle,
  PuzzleAnswer,
  PuzzleGrade,
  PuzzleLimits,
  PuzzleSpec,
} from '../logs/types';
import { Verdict } from '../figure/verdict';

interface Round {
  spec: PuzzleSpec;
  generated: GeneratedPuzzle;
  answer: PuzzleAnswer | null;
  /** Null until the solution is shown. */
  result: PuzzleGrade | 'gave up' | null;
  /** Set if the learner had seen the solution before this answer. */
  isRepeated?: boolean;
}

const round = signal<Round | null>(null);

onAnotherStudent(() => (round.value = null));

export const practicedPuzzle = (): PuzzleSpec | undefined => round.value?.spec;

/** Returns whether the puzzle could be generated. */
export async function practice(spec: PuzzleSpec): Promise<boolean> {
  const made = await generate(spec);
  if ('refused' in made) notifyError(made.refused);
  else round.value = { spec, generated: made.answer, answer: null, result: null };
  return 'answer' in made;
}

type Choice = Partial<Pick<PuzzleSpec, 'question' | 'difficulty'>>;

function nextPuzzle(limits: PuzzleLimits, choice: Choice = {}): Promise<boolean> {
  const { question = 'winners', difficulty = 'easy' } = { ...round.peek()?.spec, ...choice };
  return practice({ version: limits.generator, question, difficulty, seed: randomSeed() });
}

/** Keeps the open puzzle, unless another question is wanted. */
export async function beginPractice(limits: PuzzleLimits, question?: PuzzleSpec['question']): Promise<void> {
  const open = round.peek()?.spec.question;
  if (open !== undefined && (question === undefined || question === open)) return;
  await nextPuzzle(limits, question ? { question } : {});
}

function finish(now: Round, result: PuzzleGrade | 'gave up'): void {
  if (round.peek() !== now) return;
  const isCounted = recordAttempt(now.spec, result !== 'gave up' && result.score === 1);
  round.value = { ...now, result, isRepeated: !isCounted && result !== 'gave up' };
}

async function check(now: Round): Promise<void> {
  if (now.answer === null) return;
  const graded = await grade(now.spec, now.answer);
  if ('refused' in graded) notifyError(graded.refused);
  else finish(now, graded.answer);
}

interface PracticeProps {
  limits: PuzzleLimits;
  /** Opens the logs in "Draw and ask". */
  explore(puzzle: Puzzle, question: PuzzleSpec['question']): void;
}

export function Practice({ limits, explore }: PracticeProps) {
  const now = round.value;
  const box = useRef<HTMLDivElement>(null);
  const wantsFocus = useRef(false);
  // "Another puzzle" is after the form, so the focus goes back to the new question.
  useEffect(() => {
    if (wantsFocus.current) box.current?.querySelector<HTMLElement>('.puzzle-form input')?.focus();
    wantsFocus.current = false;
  }, [now?.generated]);

  // The arrow keys go on choosing a question or a part, so those buttons keep the focus.
  const isChosenHere = useMemo(
    () => document.activeElement?.matches('.puzzles input[type="radio"]') === true,
    [now?.spec.question],
  );
  if (now === null) return null;

  const { spec, generated, answer, result } = now;
  const isDone = result !== null && isPracticed(spec.question);
  const next = (): void => {
    wantsFocus.current = true;
    void nextPuzzle(limits);
  };

  const work = (
    <div ref={box} class="puzzle-practice">
      <div class="puzzle-row puzzle-toolbar">
        <Segments
          label="Question"
          value={spec.question}
          options={QUESTIONS}
          set={(question) => void nextPuzzle(limits, { question })}
        />
        <Segments
          label="Difficulty"
          value={spec.difficulty}
          options={DIFFICULTIES}
          set={(difficulty) => void nextPuzzle(limits, { difficulty })}
        />
      </div>
      <PuzzleQuestionView
        generated={generated}
        answer={answer}
        reveal={result !== null}
        onAnswer={(given) => (round.value = { ...now, answer: given })}
      >
        <div role="status">
          {result !== null && result !== 'gave up' && <Feedback {...result} />}
          {now.isRepeated && (
            <p>You have seen this puzzle’s solution before, so this answer does not count.</p>
          )}
        </div>
        {/* The same buttons before and after the answer, so that they keep the focus. */}
        <div class="puzzle-row" onClickCapture={absorbSecondClick}>
          <button
            class={isDone ? '' : 'primary'}
            aria-disabled={result === null && answer === null}
            onClick={() => (result === null ? void check(now) : next())}
          >
            {result === null ? 'Check' : 'Another puzzle'}
          </button>
          <button
            onClick={() =>
              result === null ? finish(now, 'gave up') : explore(generated.puzzle, spec.question)
            }
          >
            {result === null ? 'Show the solution' : 'Explore these logs'}
          </button>
        </div>
      </PuzzleQuestionView>
      <p class="quiet-text puzzle-footnote">{limits.assumptions}</p>
    </div>
  );

  const copyLink = (
    <button class="quiet" onClick={() => void copyPuzzleLink(Promise.resolve({ practice: spec }))}>
      Copy link
    </button>
  );
  const [, title] = QUESTIONS.find(([id]) => id === spec.question)!;

  return (
    <ActivityFrame
      kind="puzzle"
      id={spec.question}
      class="puzzle-activity"
      focusKey={isChosenHere ? null : ''}
      tools={copyLink}
      {...{ title, isDone, work }}
    >
      <p class="puzzle-goal">{QUESTION_SUMMARIES[spec.question]}</p>
      <p class="puzzle-goal">{`Solve ${PRACTICE_GOAL} puzzles. Only your first answer to each one counts.`}</p>
      <Progress {...spec} />
    </ActivityFrame>
  );
}

function Feedback({ score, text }: PuzzleGrade) {
  const tone = score === 1 ? 'yes' : score === 0 ? 'no' : 'unknown';
  return (
    <div class="puzzle-feedback" data-tone={tone}>
      {tone !== 'unknown' && <Verdict truth={score === 1} />}
      <p>
        {text} {tone === 'unknown' && <b>You would get {Math.round(score * 100)}% of the points.</b>}
      </p>
    </div>
  );
}

function Progress({ question, difficulty }: PuzzleSpec) {
  const { solved, tried } = tallyOf(question, difficulty);
  const total = solvedCount(question);
  return (
    <p class="puzzle-progress">
      <span class="puzzle-dots" aria-hidden="true">
        {Array.from({ length: PRACTICE_GOAL }, (_, nth) => (
          <span key={nth} data-done={nth < total}>
            {nth < total && <Icon name="ok" size={10} />}
          </span>
        ))}
      </span>
      {total < PRACTICE_GOAL ? `${total} of ${PRACTICE_GOAL} solved` : `${total} solved`}
      {tried > 0 && ` · ${DIFFICULTY_TITLES[difficulty]}: ${solved} of ${tried} right`}
    </p>
  );
}
