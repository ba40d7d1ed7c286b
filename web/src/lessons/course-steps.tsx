/** The steps of code in the student's course. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { STEPS } from '../grading/steps';
import { programs } from '../panels/programs';
import { idOfStep, nameOfStep, type CourseStep } from '../share/course';
import { openDialog } from '../ui/dialogs';
import {
  awaitsLanguage,
  hasPassedCheck,
  LANGUAGES,
  latestCodeFor,
  openCodeStep,
  solvedCodeSteps,
} from './code-steps';
import { loadedSubmissions } from './course-answers';
import { withPoints } from './course-exercise';
import { Unknown } from './unknown-task';

async function openFile(text: string): Promise<void> {
  const workbench = await programs();
  if (workbench === null) return;
  openDialog.value = null;
  await workbench.openProgramFile(text);
}

function Status({ step }: { step: CourseStep }) {
  const status = useSignal('');
  useEffect(() => {
    void statusOf(step).then((found) => (status.value = found));
  }, [step, loadedSubmissions.value]);
  return <span class="lesson-done">{status.value}</span>;
}

async function statusOf(step: CourseStep): Promise<string> {
  const [id, code] = [idOfStep(step), await latestCodeFor(step)];
  if (code === null) return '';
  if (hasPassedCheck(id, code)) return 'Solved';
  return solvedCodeSteps().includes(id) ? 'Edited: check again' : 'Needs a check';
}

export function CourseSteps({ steps }: { steps: readonly CourseStep[] }) {
  const open = (step: CourseStep): void =>
    void ('text' in step ? openFile(step.text) : openCodeStep(step.id));
  return (
    <>
      {steps.map((step) => {
        const id = idOfStep(step);
        const named = 'id' in step ? STEPS.find((one) => one.id === id) : nameOfStep(step.text);
        if (!named) return <Unknown key={id} what="step" id={id} />;
        return (
          <li key={id}>
            <button onClick={() => open(step)}>
              <span class="lesson-title">{named.title}</span>
              <span class="lesson-about">{withPoints('Coding step', id)}</span>
              <Status step={step} />
            </button>
            <div class="course-language" role="status">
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
