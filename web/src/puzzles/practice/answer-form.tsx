/** The form for a generated puzzle's answer. The essay shows it too, so it needs none of the playground's styles. */
import type { ComponentChildren } from 'preact';
import { useId } from '../../ui/use-id';
import { longestLog } from '../logs/edits';
import { marked, type Mark } from '../figure/picture';
import type { GeneratedPuzzle, Puzzle, PuzzleAnswer, PuzzleMark } from '../logs/types';

const ENGLISH = { yes: 'Yes', no: 'No', whyNot: 'Why not?', none: '0 (none)' };

const winnersIn = (answer: PuzzleAnswer | null): number[] =>
  answer?.question === 'winners' ? answer.winners : [];

export function withWinnerToggled(answer: PuzzleAnswer | null, replica: number): PuzzleAnswer {
  const before = winnersIn(answer);
  const winners = before.includes(replica) ? before.filter((one) => one !== replica) : [...before, replica];
  return { question: 'winners', winners: winners.toSorted((one, other) => one - other) };
}

/** Shows the answer so far on the logs: the chosen index, or the last entry of each chosen replica. */
export function answerMarks({ replicas }: Puzzle, answer: PuzzleAnswer | null): Mark[] {
  const marks: PuzzleMark[] = [];
  for (const [replica, { log }] of replicas.entries()) {
    const length = log?.length ?? 0;
    if (winnersIn(answer).includes(replica)) marks.push({ replica, index: Math.max(1, length) });
    if (answer?.question === 'safe' && answer.index >= 1 && answer.index <= length)
      marks.push({ replica, index: answer.index });
  }
  return marked(marks, 'accent');
}

interface OptionProps {
  type: 'radio' | 'checkbox';
  group: string;
  checked: boolean;
  choose(): void;
  children: ComponentChildren;
}

function Option({ type, group, checked, choose, children }: OptionProps) {
  return (
    <label>
      <input type={type} name={group} checked={checked} onChange={choose} />
      <span>{children}</span>
    </label>
  );
}

interface AnswerFormProps {
  generated: GeneratedPuzzle;
  answer: PuzzleAnswer | null;
  onAnswer(answer: PuzzleAnswer): void;
  words?: typeof ENGLISH;
}

export function AnswerForm({ generated, answer, onAnswer, words = ENGLISH }: AnswerFormProps) {
  const group = useId();
  const { puzzle, choices } = generated;
  const { question } = generated.answer;
  if (question === 'winners') {
    return (
      <div class="puzzle-options">
        {puzzle.replicas.map(({ name }, replica) => (
          <Option
            key={replica}
            type="checkbox"
            group={group}
            checked={winnersIn(answer).includes(replica)}
            choose={() => onAnswer(withWinnerToggled(answer, replica))}
          >
            {name}
          </Option>
        ))}
      </div>
    );
  }
  if (question === 'safe') {
    return (
      <div class="puzzle-options">
        {Array.from({ length: longestLog(puzzle) + 1 }, (_, index) => (
          <Option
            key={index}
            type="radio"
            group={group}
            checked={answer?.question === question && answer.index === index}
            choose={() => onAnswer({ question, index })}
          >
            {index === 0 ? words.none : index}
          </Option>
        ))}
      </div>
    );
  }
  const given = answer?.question === question ? answer : null;
  return (
    <>
      <div class="puzzle-options">
        {[true, false].map((possible) => (
          <Option
            key={possible}
            type="radio"
            group={group}
            checked={given?.possible === possible}
            choose={() => onAnswer({ question, possible, reason: null })}
          >
            {possible ? words.yes : words.no}
          </Option>
        ))}
      </div>
      {given?.possible === false && (
        <fieldset class="puzzle-options puzzle-reasons">
          <legend>{words.whyNot}</legend>
          {choices.map(({ reason, text }) => (
            <Option
              key={reason}
              type="radio"
              group={`${group}-reason`}
              checked={given.reason === reason}
              choose={() => onAnswer({ question, possible: false, reason })}
            >
              {text}
            </Option>
          ))}
        </fieldset>
      )}
    </>
  );
}
