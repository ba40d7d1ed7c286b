/** The printed pages of an exam: black on white, with no meaning in color. */
import { cellBox } from '../figure/log-rows';
import type { Drawing, Shape } from '../../stage/draw/shapes';
import { Figure } from '../../stage/draw/svg';
import { PRINT_THEME } from '../../stage/draw/theme';
import { plural } from '../../ui/format';
import { codeOf, totalPoints, type ExamPlan, type ExamQuestion, type Variant } from './exam-plan';
import { drawPuzzle, forPaper, statusOf } from '../figure/picture';
import { DIFFICULTY_TITLES, QUESTION_TITLES } from '../../share/puzzle-questions';
import type { GeneratedPuzzle, Puzzle } from '../logs/types';

export interface SheetHead {
  title: string;
  assumptions: string;
  plan: ExamPlan;
}

interface SheetProps extends SheetHead {
  /** From 1. */
  number: number;
  variant: Variant;
}

const BOX = 16;

/** The boxes are a picture of the same height as the logs, so each stays level with its row at any scale. */
function checkboxes({ grid, height }: ReturnType<typeof drawPuzzle>, { replicas }: Puzzle): Drawing {
  const shapes = replicas.map((_, replica): Shape => {
    const y = cellBox(grid, replica, 1).y + (grid.cell.height - BOX) / 2;
    return { kind: 'rect', x: 1, y, width: BOX, height: BOX, radius: 0, stroke: 'ink', line: 1.4 };
  });
  return { width: BOX + 10, height, shapes };
}

function titleOf(asked: ExamQuestion): string {
  const level = 'logs' in asked ? 'Your drawing' : DIFFICULTY_TITLES[asked.difficulty];
  const points = asked.points ? `, ${plural(asked.points, 'point')}` : '';
  return `${QUESTION_TITLES[asked.question]} (${level}${points})`;
}

function PrintedLogs({ puzzle, withBoxes }: { puzzle: Puzzle; withBoxes?: boolean }) {
  const logs = puzzle.replicas.map(
    ({ name, log }, replica) => `${name} ${statusOf(puzzle, replica)}: ${log?.join(' ') ?? 'unknown'}.`,
  );
  const drawing = drawPuzzle({ puzzle, withNotes: true });
  const figure = <Figure drawing={forPaper(drawing)} theme={PRINT_THEME} label={logs.join(' ')} />;
  if (!withBoxes) return figure;
  const boxes = checkboxes(drawing, puzzle);
  return (
    <div
      class="exam-ticked"
      style={{ gridTemplateColumns: `minmax(0, ${boxes.width}fr) minmax(0, ${drawing.width}fr)` }}
    >
      <Figure drawing={boxes} theme={PRINT_THEME} label="A checkbox beside each log" />
      {figure}
    </div>
  );
}

export function ExamSheet({ title, assumptions, plan, number, variant }: SheetProps) {
  return (
    <article class="exam-sheet exam-paper">
      <div class="exam-running-head">
        <div class="exam-head">
          <h3>{title}</h3>
          <b>Variant {number}</b>
        </div>
        <p class="exam-name">
          Name: <span class="exam-blank" />
        </p>
      </div>
      {totalPoints(plan) > 0 && (
        <p class="exam-score">
          Score: <span class="exam-blank" /> of {totalPoints(plan)}
        </p>
      )}
      <p class="exam-small">In each picture, a row is a log, and t2 is an entry of term 2. {assumptions}</p>
      {variant.map((generated, at) => (
        <div key={at} class="exam-question">
          <p>
            <b>{at + 1}.</b> <QuestionPoints {...plan.questions[at]!} />
            {generated.prompt}
          </p>
          <div class="exam-body">
            <PrintedLogs puzzle={generated.puzzle} withBoxes={generated.answer.question === 'winners'} />
            <Blanks {...generated} />
          </div>
          {plan.lines ? <Reasoning lines={plan.lines} /> : null}
          <span class="exam-tag">
            Code {codeOf(plan)}, variant {number}
          </span>
        </div>
      ))}
    </article>
  );
}

function QuestionPoints({ points }: ExamQuestion) {
  return points ? <i>({plural(points, 'point')}) </i> : null;
}

function Reasoning({ lines }: { lines: number }) {
  return (
    <div class="exam-reasoning">
      {Array.from({ length: lines }, (_, line) => (
        <p key={line}>
          {line === 0 && 'Your reasoning:'}
          <span class="exam-blank" />
        </p>
      ))}
    </div>
  );
}

function Blanks({ answer, choices }: GeneratedPuzzle) {
  if (answer.question === 'winners') return null;
  if (answer.question === 'safe') {
    return (
      <p class="exam-name">
        Last safe index: <span class="exam-blank" />
      </p>
    );
  }
  const options = ['Yes.', ...choices.map(({ text }) => `No. ${text}`)];
  return (
    <ul class="exam-boxes">
      {options.map((option) => (
        <li key={option}>{option}</li>
      ))}
    </ul>
  );
}

export function KeySheet({ title, plan, number, variant }: SheetProps) {
  return (
    <article class="exam-sheet exam-key">
      <div class="exam-head">
        <h3>Answer key: {title}</h3>
        <b>Variant {number}</b>
      </div>
      <p class="exam-small">Seed {plan.seed}. Keep it from students: it generates this key.</p>
      {variant.map(({ puzzle, answer_text, solution }, at) => (
        <div key={at} class="exam-question">
          <p>
            {at + 1}. {titleOf(plan.questions[at]!)} <b>{answer_text}</b>
          </p>
          <div class="exam-body">
            <PrintedLogs puzzle={puzzle} />
            <ol class="exam-small">
              {solution.map(({ text }, step) => (
                <li key={step}>{text}</li>
              ))}
            </ol>
          </div>
          <span class="exam-tag">
            Key to code {codeOf(plan)}, variant {number}
          </span>
        </div>
      ))}
    </article>
  );
}

/** All answers in one table, for grading a pile of exams. */
export function KeyTable({ title, plan, variants }: SheetHead & { variants: Variant[] }) {
  return (
    <article class="exam-sheet exam-key">
      <div class="exam-head">
        <h3>All answers: {title}</h3>
        <b>
          Code {codeOf(plan)}, seed {plan.seed}
        </b>
      </div>
      <table>
        <thead>
          <tr>
            <th>Variant</th>
            {plan.questions.map((asked, at) => (
              <th key={at}>
                {at + 1}. {titleOf(asked)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {variants.map((variant, at) => (
            <tr key={at}>
              <th>{at + 1}</th>
              {variant.map(({ answer_text }, position) => (
                <td key={position}>{answer_text}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </article>
  );
}
