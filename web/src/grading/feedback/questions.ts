/** What a result says by itself: its goals, and the answers to a teacher's questions. Her keys may explain them. */
import { splitAtTables } from '../../share/text-blocks';
import { noteForStudent, outcomeOf, scalingNote, type Item } from '../class/marks/items';
import { answerLabel, type Explanation, type Explanations } from '../explanations';
import type { Result } from '../results';
import { code, labeled, labeledList, markdown, numbered, paragraph, type Block } from './blocks';

const GOAL = 'The goal';

export function resultBlocks(
  result: Result | undefined,
  maxPoints: number,
  explanations?: Explanations,
): Block[] {
  if (!result) return [];

  const { items, reason, details, replay } = result;
  if (!items) {
    const repeat = replay === undefined ? [] : labeledList('To repeat it', code([replay]));
    return [...labeled('Result', reason), ...goalBlocks(result), ...code(details), ...repeat];
  }

  const questions = items.map((item, nth): Block => {
    const below = [
      ...givenBlocks(item, result),
      ...paragraph(noteForStudent(item), 'note'),
      ...labeled('Comment', item.comment),
      ...explanationBlocks(explanations?.get(item.id)),
    ];
    const part = questionPart(nth, item.kind === 'goal' ? GOAL : item.says, below);
    return { ...part, outcome: outcomeOf(item), tone: item.share === 1 ? 'met' : undefined };
  });
  return [...questions, ...paragraph(scalingNote(items, maxPoints), 'quiet')];
}

function givenBlocks({ kind, answer }: Item, result: Result): Block[] {
  if (kind === 'goal') return goalBlocks(result);
  return answer === '' ? paragraph('No answer', 'quiet') : [{ kind: 'quote', text: answer }];
}

function goalBlocks({ parts }: Result): Block[] {
  return parts.flatMap(({ says, met, measured = '' }) => {
    const text = `${says} ${measured}`.trim();
    return met ? labeled('Met', text, 'met') : labeled('Not met', text, 'unmet');
  });
}

/** A table, and whatever follows it, goes below the heading. Only a question's tables are Markdown. */
function questionPart(nth: number, says: string, below: Block[]): Block & { kind: 'part' } {
  const [first = '', ...rest] = splitAtTables(says);
  const more = rest.flatMap((text, at) => (at % 2 === 0 ? markdown(text) : paragraph(text.trim())));
  return {
    kind: 'part',
    heading: `${nth + 1}. ${first.trim().replace(/\s+/g, ' ')}`,
    blocks: [...more, ...below],
  };
}

/** For a task that has only a goal, or that the student did not answer. */
export function answersAlone(explanations: Explanations): Block[] {
  const all = [...explanations.values()];
  if (!all.some(({ question }) => question)) return explanationBlocks(all[0]);

  return all.map((one, nth) => questionPart(nth, one.question?.says ?? GOAL, explanationBlocks(one)));
}

function explanationBlocks(explanation: Explanation = {}): Block[] {
  const { answer, steps, link, reason } = explanation;
  const blocks = [
    ...labeled(answerLabel(explanation), answer),
    ...labeledList('Your teacher’s solution', numbered(steps)),
  ];
  if (link)
    blocks.push({
      kind: 'link',
      text: 'To watch it, open the task, and press “Show the answer”.',
      address: link,
    });

  return [...blocks, ...labeled('Why', reason)];
}
