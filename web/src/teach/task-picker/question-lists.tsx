/** The single questions in the assignment form. The form keeps them among the teacher's own exercises. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import type { WhatIfTask } from '../../engine/pkg/raft_playground';
import { QUESTION_TITLES, type DrawnQuestion } from '../../share/puzzle-questions';
import { ASSIGNMENT_LIMITS } from '../../share/assignment';
import { questionIn, textOfQuestion, whatIfTaskIn, type SingleQuestion } from '../../share/single-question';
import { KIND_NAMES, type Activity } from '../../site/activity';
import { findActivity } from '../../site/catalog';
import { notifyError } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { onDemand } from '../../ui/on-demand';
import { editForm, ownOf, ownTasks, type OwnExercise } from '../assignment/form';
import { FACTS_OF_DRAWING, FACTS_OF_WHAT_IF } from '../assignment/task-facts';
import { giveUsualPoints, removeOwn } from '../assignment/task-edits';
import { TaskRow } from './task-row';

const DrawingForm = onDemand(() => import('../../puzzles/exam/drawing-form').then((m) => m.DrawingForm));
const ChangePicker = onDemand(() => import('../../what-if/change-picker').then((m) => m.ChangePicker));

const chosen = (kind: SingleQuestion['kind']) =>
  ownTasks.value.filter(({ text }) => questionIn(text)?.kind === kind);

function addQuestion(question: SingleQuestion): void {
  giveUsualPoints(question.id);
  editForm({ own: [...ownTasks.value, ...ownOf(textOfQuestion(question))] });
}

/** The lowest number that makes an unused id. */
function freeNumber(prefix: string): number {
  const ids = new Set(ownTasks.value.map(({ id }) => id));
  let number = 1;
  while (ids.has(`${prefix}-${number}`)) number += 1;
  return number;
}

function addDrawing(drawn: DrawnQuestion): void {
  const number = freeNumber('drawing');
  const title = `${QUESTION_TITLES[drawn.question]} (drawing ${number})`;
  addQuestion({ id: `drawing-${number}`, title, kind: 'puzzles', ...drawn });
}

function addWhatIf(task: WhatIfTask, name: string): void {
  const number = freeNumber('what-if');
  // Two of the teacher's own changes may have the same name.
  const title = task.question ? `What if: ${name}` : `What if (${number}): ${name}`;
  const id = `what-if-${task.question ?? number}`;
  removeOwn(id);
  addQuestion({ id, title: title.slice(0, ASSIGNMENT_LIMITS.title), kind: 'what-if', task });
}

async function addOwnChange(task: WhatIfTask): Promise<void> {
  const model = await importOrNotify(() => import('../../what-if/model'));
  const described = await model?.describeTask(task);
  if (!described) return;

  if ('refused' in described) notifyError(described.refused);
  else addWhatIf(task, described.answer.title);
}

/** The assignment's task for a question of the catalog. */
export const taskFor = (questionId: string) =>
  chosen('what-if').find(({ text }) => whatIfTaskIn(text).question === questionId);

export function WhatIfRow({ activity: { id, title } }: { activity: Activity }) {
  const task = taskFor(id);
  const toggle = (): void => (task ? removeOwn(task.id) : addWhatIf({ question: id }, title));
  return (
    <TaskRow
      title={title}
      about={KIND_NAMES['what-if']}
      facts={FACTS_OF_WHAT_IF}
      previewed={{ whatIf: { question: id } }}
      choice={{ on: task !== undefined, toggle }}
      graded={task?.id}
    />
  );
}

function hasCatalogRow({ id, text }: OwnExercise): boolean {
  const { question = '' } = whatIfTaskIn(text);
  return findActivity(`what-if ${question}`)?.isAssignable === true && taskFor(question)?.id === id;
}

/** The teacher's drawings and changes to Raft. */
export function OwnQuestions() {
  const changes = chosen('what-if').filter((task) => !hasCatalogRow(task));
  return (
    <>
      {chosen('puzzles').map(({ id, title, text }) => (
        <TaskRow
          key={id}
          title={title}
          about=""
          facts={FACTS_OF_DRAWING}
          previewed={{ puzzles: text }}
          remove={() => removeOwn(id)}
          graded={id}
        />
      ))}
      {changes.map(({ id, title, text }) => (
        <TaskRow
          key={id}
          title={title}
          about=""
          facts={FACTS_OF_WHAT_IF}
          previewed={{ whatIf: whatIfTaskIn(text) }}
          remove={() => removeOwn(id)}
          graded={id}
        />
      ))}
    </>
  );
}

type Form = 'drawing' | 'change';

/** Buttons that open a form below them, and get the focus back when it closes. `children` are further buttons. */
export function QuestionAdders({ children }: { children: ComponentChildren }) {
  const openForm = useSignal<Form | null>(null);
  const opener = useRef<HTMLButtonElement | null>(null);

  function close(): void {
    openForm.value = null;
    opener.current?.focus();
  }

  const opens = (form: Form) => ({
    'aria-expanded': openForm.value === form,
    onClick({ currentTarget }: { currentTarget: HTMLButtonElement }) {
      opener.current = currentTarget;
      openForm.value = openForm.value === form ? null : form;
    },
  });

  return (
    <>
      <p class="choices-end">
        <button {...opens('drawing')}>Add your own drawing…</button>
        <button {...opens('change')}>Add a change to Raft…</button>
        {children}
      </p>
      {openForm.value === 'drawing' && (
        <DrawingForm
          cancel={close}
          add={(drawn) => {
            addDrawing(drawn);
            close();
          }}
        />
      )}
      {openForm.value === 'change' && (
        <div class="task-preview task-picker">
          <ChangePicker onPick={(task) => void addOwnChange(task).then(close)} />
          <p class="quiet-text">
            The page can reveal the answers: students can try any change under “What if?”.
          </p>
        </div>
      )}
    </>
  );
}
