/** The steps of code in the student's assignment. */
import { effect, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { STEPS } from '../../grading/steps';
import { programs } from '../../panels/programs';
import { idOfStep, nameOfStep, type AssignmentStep } from '../../share/assignment';
import { closeDialog } from '../../ui/dialogs';
import { codeAnswer, codeOf, codeTaskOf, statusOfCode, type StepCode } from '../answers/code';
import { chooseAnswer } from '../answers/replace';
import { canRestore, recordOf } from '../answers/store';
import { SubmittedAnswer } from '../answers/submitted-answer';
import { LANGUAGES } from '../../state/learner/coding-language';
import { awaitsLanguage, openCodeStep } from '../path/code-steps';
import { withPoints } from './exercise';
import { TaskStatus } from '../card/task-status';
import { Unknown } from './unknown-task';
import { leaveActivity } from '../../state/learner/learning';

async function openFile(text: string): Promise<void> {
  const workbench = await programs();
  if (workbench === null) return;

  await leaveActivity();
  closeDialog();
  await workbench.openProgramFile(text);
}

function StepRow({ step, title }: { step: AssignmentStep; title: string }) {
  const task = codeTaskOf(step);
  const code = useSignal<StepCode>({ draft: null, passed: null, isEdited: false, isOutdated: false });
  const { draft, passed, isEdited } = code.value;
  const status = statusOfCode(code.value);

  const load = (): void => {
    // Subscribes to the store, which `codeOf` reads only after waiting for the editor.
    recordOf(task);
    void codeOf(task).then((found) => (code.value = found));
  };
  useEffect(() => effect(load), [step]);

  const open = (): void => void ('text' in step ? openFile(step.text) : openCodeStep(step.id));

  /** The edited version stays among the student's programs. */
  async function openPassed(): Promise<void> {
    if (passed) await (await programs())?.storeCodeOfStep(step, passed, task.owner);
    load();
    open();
  }

  function submitDraft(): void {
    if (draft) void chooseAnswer(task, codeAnswer(task, draft, false));
  }

  return (
    <>
      <button onClick={open}>
        <span class="lesson-title">{title}</span>
        <span class="lesson-about">{withPoints('Coding step', task.id)}</span>
        <TaskStatus {...status} />
      </button>
      {isEdited || canRestore(task) ? (
        <div class="assignment-puzzles">
          <SubmittedAnswer
            task={task}
            label={passed ? 'the code that passed its check' : 'your latest code'}
            differs={isEdited}
            open={() => void openPassed()}
            submitDraft={submitDraft}
          />
        </div>
      ) : null}
    </>
  );
}

export function AssignmentSteps({ steps }: { steps: readonly AssignmentStep[] }) {
  return (
    <>
      {steps.map((step) => {
        const id = idOfStep(step);
        const named = 'id' in step ? STEPS.find((one) => one.id === id) : nameOfStep(step.text);
        if (!named) return <Unknown key={id} what="step" id={id} />;
        return (
          <li key={id}>
            <StepRow step={step} title={named.title} />
            <div class="assignment-language" role="status">
              {awaitsLanguage.value === id ? (
                <>
                  Which language do you want to use?
                  {LANGUAGES.map(([language, name]) => (
                    <button key={name} onClick={() => void openCodeStep(id, language)}>
                      {name}
                    </button>
                  ))}
                </>
              ) : null}
            </div>
          </li>
        );
      })}
    </>
  );
}
