/** The single questions in the course form. The form keeps them among the teacher's own exercises. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import type { WhatIfTask } from '../engine/pkg/raft_playground';
import { QUESTION_TITLES, type DrawnQuestion } from '../puzzles/questions';
import { COURSE_LIMITS } from '../share/course';
import { questionIn, textOfQuestion, whatIfTaskIn, type SingleQuestion } from '../share/single-question';
import { onDemand } from '../ui/on-demand';
import { own, ownOf, removeOwn } from './course-form';
import { FACTS_OF_DRAWING, FACTS_OF_WHAT_IF } from './task-facts';
import { TaskRow } from './task-row';

const DrawingForm = onDemand(() => import('../puzzles/drawing-form').then((m) => m.DrawingForm));
const WhatIfPicker = onDemand(() => import('./what-if-picker').then((m) => m.WhatIfPicker));

const chosen = (kind: SingleQuestion['kind']) =>
  own.value.filter(({ text }) => questionIn(text)?.kind === kind);

function addQuestion(question: SingleQuestion): void {
  own.value = [...own.value, ...ownOf(textOfQuestion(question))];
}

/** The lowest number that makes an unused id. */
function freeNumber(prefix: string): number {
  const ids = new Set(own.value.map(({ id }) => id));
  let number = 1;
  while (ids.has(`${prefix}-${number}`)) number += 1;
  return number;
}

/** A button that opens a form below it, and gets the focus back when the form closes. */
function Adder({ label, form }: { label: string; form: (close: () => void) => ComponentChildren }) {
  const isOpen = useSignal(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    isOpen.value = false;
    button.current?.focus();
  };
  return (
    <>
      <p class="choices-end">
        <button ref={button} aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
          {label}
        </button>
      </p>
      {isOpen.value && form(close)}
    </>
  );
}

function addDrawing(drawn: DrawnQuestion): void {
  const number = freeNumber('drawing');
  const title = `${QUESTION_TITLES[drawn.question]} (drawing ${number})`;
  addQuestion({ id: `drawing-${number}`, title, kind: 'puzzles', ...drawn });
}

export function Drawings() {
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
      <Adder
        label="Add your own drawing…"
        form={(close) => (
          <DrawingForm
            cancel={close}
            add={(drawn) => {
              addDrawing(drawn);
              close();
            }}
          />
        )}
      />
    </>
  );
}

function addWhatIf(task: WhatIfTask, name: string): void {
  const number = freeNumber('what-if');
  // Two of the teacher's own changes may have the same name.
  const title = task.question ? `What if: ${name}` : `What if (${number}): ${name}`;
  const id = `what-if-${task.question ?? number}`;
  removeOwn(id);
  addQuestion({ id, title: title.slice(0, COURSE_LIMITS.title), kind: 'what-if', task });
}

export function WhatIfs() {
  const tasks = chosen('what-if');
  const taken = tasks.map(({ text }) => whatIfTaskIn(text).question);
  return (
    <fieldset class="task-group">
      <legend>What if?</legend>
      {tasks.map(({ id, title, text }) => (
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
      <Adder
        label="Add a change to Raft…"
        form={(close) => (
          <WhatIfPicker
            taken={taken}
            add={(task, name) => {
              addWhatIf(task, name);
              close();
            }}
          />
        )}
      />
    </fieldset>
  );
}
