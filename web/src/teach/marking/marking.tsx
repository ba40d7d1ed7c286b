/** One student's answers to a teacher's own questions, beside the class table. */
import { useEffect, useState } from 'preact/hooks';
import type { AnswerKeys } from '../../engine/protocol/exercise-protocol';
import { pointsEarned, wasJudged } from '../../grading/class/class-table/counting';
import { dateOfMark } from '../../grading/class/class-table/decisions';
import {
  canBeKept,
  decisionOn,
  hasKey,
  hasText,
  outcomeOf,
  scalingNote,
  withDecidedShare,
  type Item,
} from '../../grading/class/marks/items';
import type { Cell, Column } from '../../grading/class/class-table/class-table';
import { importOrNotify } from '../../state/browser/parts';
import { keysOf } from '../assignment/keys';
import { textOfExercise } from '../submissions/class-table-state';
import { judgedWith } from '../submissions/grade-all';
import { earlierTextOf, EarlierVersion } from './earlier-version';
import { ItemRow } from './item-row';
import { MarkForm } from './mark-form';
import { Override } from './override-form';
import { overrideItem, overrideTask, setKept } from './overrule';
import { withoutTables } from '../../share/text-blocks';
import { chooseView, openedAnswer, showAnswer, writtenAnswersIn, type WrittenAnswer } from './queue';

interface MarkingProps {
  cell: Cell;
  column: Column;
  close(): void;
}

export function Marking({ cell, column, close }: MarkingProps) {
  const { items = [], actions, file } = cell.result;
  const exercise = textOfExercise(column.id) ?? '';
  const textFor = (item?: Item): string => earlierTextOf(item) ?? exercise;

  const answers = writtenAnswersIn(cell);
  const open = answers.find(({ key }) => key === openedAnswer.value);
  const keys = useKeys(textFor(open?.item), judgedWith.value ?? '');
  const scaling = scalingNote(items, column.points);

  async function watch(goal: Item): Promise<void> {
    const loaded = await importOrNotify(() => import('./watch-run'));
    await loaded?.watchRun(file, textFor(goal));
  }

  return (
    <div class="marking">
      <ul aria-label="Answers">
        {items.map((item, nth) => {
          const texts = answers.filter((answer) => answer.item.id === item.id);
          if (texts.length === 1 && texts[0] === open) return null;

          return (
            <ItemRow
              key={item.id}
              item={item}
              nth={nth}
              actions={!hasText(item) && <ItemActions {...{ cell, item, nth }} />}
            >
              {item.kind === 'goal' && actions > 0 ? (
                <button class="go" onClick={() => void watch(item)}>
                  Watch the run
                </button>
              ) : null}
              <TextButtons texts={texts} />
            </ItemRow>
          );
        })}
      </ul>
      {scaling ? <p class="quiet-text">{scaling}</p> : null}
      {open?.item.earlier === undefined ? null : (
        <div class="graded-actions">
          <EarlierVersion of={open.item} />
        </div>
      )}
      {open ? (
        <MarkForm
          key={`${open.key} ${open.item.answer_digest}`}
          answer={open}
          heading={`${items.findIndex(({ id }) => id === open.item.id) + 1}. ${withoutTables(open.item.says)}`}
          notes={keys?.asks.find(({ id }) => id === open.item.id)?.notes}
          close={close}
        />
      ) : null}
    </div>
  );
}

function ItemActions({ cell, item, nth }: { cell: Cell; item: Item; nth: number }) {
  const decision = decisionOn(item);
  return (
    <>
      {canBeKept(item) || decision === 'kept' ? (
        <button class="go" onClick={() => setKept([cell], item.id, decision !== 'kept')}>
          {decision === 'kept' ? 'Undo' : `Keep it (${outcomeOf(withDecidedShare({ ...item, kept: true }))})`}
        </button>
      ) : null}
      {hasKey(item) ? (
        <button class="go" onClick={() => chooseView('answers')}>
          The class’s answers
        </button>
      ) : null}
      <Override
        name={`question ${nth + 1}`}
        maxPoints={item.points}
        share={item.share}
        comment={item.comment ?? ''}
        isOverridden={decision === 'override'}
        set={(share, comment) => overrideItem(cell, item.id, share, comment)}
      />
    </>
  );
}

/** What the student earns for a task of any kind. */
export function TaskPoints({ cell: { result, files }, column }: Omit<MarkingProps, 'close'>) {
  const { override } = result;
  const isGraded = wasJudged(result);
  const canOverride = column.counts && column.points > 0 && files.every(({ digest }) => digest !== undefined);
  if (!canOverride) return null;

  return (
    <div class="task-points graded-actions">
      <b>
        Whole task:{' '}
        {isGraded ? `${pointsEarned(result, column.points)} of ${column.points}` : 'no points yet'}
      </b>
      {override ? <span class="your-decision">Set by you</span> : null}
      {override ? <span class="quiet-text">{dateOfMark(override)}</span> : null}
      {override?.comment ? <q>{override.comment}</q> : null}
      <Override
        name="the whole task"
        maxPoints={column.points}
        share={isGraded ? result.score : undefined}
        comment={override?.comment ?? ''}
        isOverridden={override !== undefined}
        set={(share, comment) => overrideTask(files, share, comment)}
      />
    </div>
  );
}

/** A student with several uploads may have several texts for one question. */
function TextButtons({ texts }: { texts: readonly WrittenAnswer[] }) {
  return (
    <>
      {texts.map((text, nth) => (
        <button
          key={text.key}
          class="go"
          disabled={text.key === openedAnswer.value}
          onClick={() => showAnswer(text)}
        >
          {texts.length === 1 ? 'Read' : `Text ${nth + 1} (${outcomeOf(text.item)})`}
        </button>
      ))}
    </>
  );
}

function useKeys(exercise: string, salt: string): AnswerKeys | null {
  const [opened, setOpened] = useState<{ exercise: string; keys: AnswerKeys | null } | null>(null);
  useEffect(() => {
    if (exercise !== '') void keysOf(exercise, [salt]).then((keys) => setOpened({ exercise, keys }));
  }, [exercise, salt]);
  return opened?.exercise === exercise ? opened.keys : null;
}
