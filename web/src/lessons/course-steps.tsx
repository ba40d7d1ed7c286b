/** The steps of code in the student's course. */
import { STEPS } from '../grading/steps';
import { programs } from '../panels/programs';
import { idOfStep, nameOfStep, type CourseStep } from '../share/course';
import { openDialog } from '../ui/dialogs';
import { awaitsLanguage, LANGUAGES, openCodeStep, solvedCodeSteps } from './code-steps';
import { withPoints } from './course-exercise';
import { Unknown } from './unknown-task';

async function openFile(text: string): Promise<void> {
  const workbench = await programs();
  if (workbench === null) return;
  openDialog.value = null;
  await workbench.openProgramFile(text);
}

export function CourseSteps({ steps }: { steps: readonly CourseStep[] }) {
  const solved = solvedCodeSteps();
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
              <span class="lesson-done">{solved.includes(id) ? 'Solved' : ''}</span>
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
