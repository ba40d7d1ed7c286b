/** The log puzzle at a chapter's end. Every answer is followed by new logs. */
import { render } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { AnswerForm, answerMarks } from '../puzzles/practice/answer-form';
import {
  CLOSING_PUZZLES,
  drawClosingPuzzle,
  puzzlesLeftIn,
  recordPuzzle,
  unsafeOnMajority,
  type DrawnPuzzle,
} from '../puzzles/practice/closing';
import { drawPuzzle, marked, type Mark as LogMark } from '../puzzles/figure/picture';
import { generate, grade, randomSeed, refusalText } from '../puzzles/logs/solver';
import type { GeneratedPuzzle, Puzzle, PuzzleAnswer } from '../puzzles/logs/types';
import { Mark } from '../replica/drawings';
import '../replica/essay-styles';
import { Shapes } from '../stage/draw/svg';
import { FIGURE_THEME } from '../stage/figure/view';
import { absorbSecondClick } from '../ui/second-click';
import { filled } from '../ui/filled';
import { useModel } from '../what-if/model';
import { WORDS } from './words';

export function mountClosingPuzzle(element: Element, chapter: string): void {
  element.replaceChildren();
  render(<ClosingPuzzle chapter={chapter} />, element);
}

/** The other reasons belong to later chapters, and never apply to these logs. */
const REASONS = ['terms_decrease', 'log_matching'] as const;

function ClosingPuzzle({ chapter }: { chapter: string }) {
  const words = WORDS.puzzle;
  const [round, setRound] = useState(0);
  const { output, error } = useModel(() => drawClosingPuzzle(chapter, generate, randomSeed), round);
  const left = puzzlesLeftIn(chapter);
  const goOn = () => setRound(round + 1);

  return (
    <div class="whatif-figure replica-card">
      <div class="replica-head">
        <strong>{words.titles[CLOSING_PUZZLES[chapter]!.question]}</strong>
        <span class="replica-results">
          {left === 0 && <Mark isRight />}
          <small>{left === 0 ? words.solved : filled(words.left, { left })}</small>
        </span>
      </div>
      {output ? (
        <Round key={output.spec.seed} {...output} chapter={chapter} takesFocus={round > 0} goOn={goOn} />
      ) : (
        <p class="whatif-wait" role="status">
          {error}
          {error && <button onClick={goOn}>{words.next}</button>}
        </p>
      )}
    </div>
  );
}

interface RoundProps extends DrawnPuzzle {
  chapter: string;
  takesFocus: boolean;
  goOn(): void;
}

function isComplete(answer: PuzzleAnswer): boolean {
  if (answer.question === 'possible') return answer.possible || answer.reason !== null;
  return answer.question === 'safe' || answer.winners.length > 0;
}

function Round({ chapter, kind, spec, generated, takesFocus, goOn }: RoundProps) {
  const words = WORDS.puzzle;
  const [answer, setAnswer] = useState<PuzzleAnswer | null>(null);
  const [isRight, setRight] = useState<boolean>();
  const [error, setError] = useState('');
  const isSubmitted = useRef(false);
  const isJudged = isRight !== undefined;
  const canCheck = answer !== null && isComplete(answer);

  const form = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    if (takesFocus) form.current!.querySelector('input')!.focus();
  }, []);

  async function check(): Promise<void> {
    // A double click must not count twice.
    if (!canCheck || isSubmitted.current) return;
    isSubmitted.current = true;

    const result = await grade(spec, answer);
    if ('refused' in result) {
      isSubmitted.current = false;
      setError(refusalText(result.refused));
      return;
    }

    const hasFullScore = result.answer.score === 1;
    recordPuzzle(chapter, kind, answer, hasFullScore);
    form.current?.dispatchEvent(new Event('answered', { bubbles: true }));
    setRight(hasFullScore);
  }

  const { puzzle } = generated;
  const solution = solutionOf(generated);
  const choices = REASONS.map((reason) => ({ reason, text: words.reasons[reason] }));

  return (
    <div class="puzzle-question">
      <div class="puzzle-columns">
        <Logs puzzle={puzzle} marks={isJudged ? solution.marks : answerMarks(puzzle, answer)} />
        <fieldset ref={form} class="puzzle-form" disabled={isJudged}>
          <legend>{words.prompts[spec.question]}</legend>
          <AnswerForm
            generated={{ ...generated, choices }}
            answer={answer}
            onAnswer={setAnswer}
            words={words.form}
          />
        </fieldset>
      </div>
      <div class="replica-end replica-solved">
        <div role="status">
          {isJudged ? (
            <div class="replica-verdict" data-right={isRight}>
              <span aria-hidden="true">
                <Mark isRight={isRight} />
              </span>
              <strong>{isRight ? WORDS.right : WORDS.wrong}</strong>
              <p>{solution.text}</p>
            </div>
          ) : (
            error
          )}
        </div>
        {/* The same button before and after the answer, so that it keeps the focus. */}
        <button
          class={isJudged && puzzlesLeftIn(chapter) === 0 ? '' : 'primary'}
          aria-disabled={!canCheck}
          onClickCapture={absorbSecondClick}
          onClick={() => (isJudged ? goOn() : void check())}
        >
          {isJudged ? words.next : words.check}
        </button>
      </div>
    </div>
  );
}

/** In the worked solution of "Which entries are safe?", this step marks the replicas that can win. */
const WINNERS_STEP = 1;

/** The core's worked solution is in English and draws on later chapters, so only its facts are used. */
function solutionOf(generated: GeneratedPuzzle): { text: string; marks: LogMark[] } {
  const { puzzle, answer, solution } = generated;
  const { solutions, comma } = WORDS.puzzle;
  const explain = (template: string, marks: LogMark[], facts = {}) => {
    const names = new Set(marks.map(({ replica }) => puzzle.replicas[replica]!.name));
    return { text: filled(template, { ...facts, names: [...names].join(comma) }), marks };
  };

  if (answer.question === 'winners') return explain(solutions.winners, answerMarks(puzzle, answer));
  if (answer.question === 'safe') {
    const winners = marked(solution[WINNERS_STEP]!.marks, 'accent');
    const template = unsafeOnMajority(generated) > 0 ? solutions.safe : solutions.majoritySafe;
    return explain(template, winners, { index: answer.index, next: answer.index + 1 });
  }

  const reason = REASONS.find((one) => one === answer.reason);
  if (!reason) return explain(solutions.possible, []);
  return explain(solutions[reason], marked(solution.at(-1)!.marks, 'bad'));
}

function Logs({ puzzle, marks }: { puzzle: Puzzle; marks: LogMark[] }) {
  const { caption, comma } = WORDS.puzzle;
  const { shapes, width, height } = drawPuzzle({ puzzle, marks, indexLabel: WORDS.scene.index });
  const rows = puzzle.replicas.map(({ name, log }) => name + WORDS.colon + log!.join(comma));

  return (
    <div class="closing-logs">
      <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={rows.join(WORDS.period)}>
        <Shapes shapes={shapes} theme={FIGURE_THEME} />
      </svg>
      <p>{caption}</p>
    </div>
  );
}
