/** The parts of the workbench that only a step has: its task, and the form that submits it. */
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { STEPS, stepVersionOf, type CodingStep } from '../../../src/grading/steps';
import { methodsOfStep } from '../../grading/step-code';
import { languageOf } from '../../../src/files/program';
import { digestOfCode } from '../../../src/lessons/answers/code';
import {
  compareSavedCode,
  noteSavedFile,
  savedContentOf,
  savedMessage,
  watchSavedFile,
} from '../../../src/lessons/answers/saved-files';
import { UPLOAD_RULE } from '../../../src/lessons/answers/upload-rule';
import { profileIdOf } from '../../../src/lessons/answers/profile-id';
import { studentName } from '../../../src/lessons/state/current';
import { focusField, NameField } from '../../../src/lessons/assignment/name-field';
import '../../../src/lessons/assignment/watch-submission';
import { Prose } from '../../../src/lessons/card/prose';
import { currentAssignment } from '../../../src/panels/tasks/assignment';
import { idOfStep, type Assignment } from '../../../src/share/assignment';
import { codeSubmissionFile } from '../../../src/share/shared-program';
import { ActivityFrame } from '../../../src/site/frame';
import { storeCodingLanguage } from '../../../src/state/learner/coding-language';
import { NextLink } from '../../../src/site/next';
import { notify } from '../../../src/state/browser/notices';
import { importOrNotify } from '../../../src/state/browser/parts';
import { download, fileName } from '../../../src/ui/download';
import { draft } from '../draft';
import { openWork } from '../storage/works';
import { solved } from './stepping';
import { enterName, pendingName } from '../../../src/lessons/answers/people';
import { student } from '../../../src/state/learner/student';
import { focusEditor, showLine } from '../panes';

/** The next step opens in the same language. */
const storeDraftsLanguage = (): void => storeCodingLanguage(languageOf(draft.peek()!));

export const assignmentOf = ({ id }: CodingStep): Assignment | null =>
  currentAssignment.value?.steps?.some((one) => idOfStep(one) === id) ? currentAssignment.value : null;

interface TaskProps {
  step: CodingStep;
  /** Whether Next is the workbench's main button. */
  isDone: boolean;
}

export function Task({ step, isDone }: TaskProps) {
  const language = languageOf(draft.value!);
  const { missing, helpers } = useMemo(() => methodsOfStep(step, language), [step.id, language]);
  const number = STEPS.indexOf(step) + 1;

  return (
    <ActivityFrame
      kind="code"
      id={step.id}
      class="task"
      label={number > 0 ? `Coding step ${number} of ${STEPS.length}` : undefined}
      title="Your task"
      isDone={isDone}
      // The workbench moves the focus, since this card may be hidden.
      focusKey={null}
      onNext={storeDraftsLanguage}
    >
      <Prose of={step.text} />
      <Methods title="Write" names={missing} />
      <Methods title="Call" names={helpers} />
    </ActivityFrame>
  );
}

/** The card's button, for when the card is hidden. */
export function NextAfterSolved({ step, isDone }: TaskProps) {
  if (!solved.value.includes(step.id)) return null;
  return <NextLink key={step.id} after={`code ${step.id}`} isDone={isDone} onClick={storeDraftsLanguage} />;
}

/** Each name leads to the head of its method. */
function Methods({ title, names }: { title: string; names: string[] }) {
  const show = (name: string, isByKey: boolean): void => {
    const { main, files } = draft.peek()!;
    const head = new RegExp(`^\\s+(def ${name}\\(|${name} ?\\(.*\\{)`);
    const line = files[main]!.split('\n').findIndex((text) => head.test(text)) + 1;
    if (line === 0) {
      notify(`${main} no longer has a method ${name}.`);
      return;
    }

    showLine({ file: main, line });
    // Only for the keyboard: on a phone, a focused editor would bring up the keys.
    if (isByKey) focusEditor();
  };
  return names.length === 0 ? null : (
    <div class="methods">
      <h4>{title}</h4>
      <ul aria-label={title}>
        {names.map((name) => (
          <li key={name}>
            <button class="go" title="Show this method" onClick={({ detail }) => show(name, detail === 0)}>
              <code translate={false}>{name}</code>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

async function saveAssignment(assignment: Assignment, step: CodingStep): Promise<void> {
  const inEditor = { step: step.id, code: draft.peek()! };
  const author = student.peek();
  const loaded = await importOrNotify(() => import('../../../src/lessons/assignment/submission'));
  if (loaded === null || student.peek() !== author) return;

  const saved = await importOrNotify(() => loaded.saveSubmission(assignment, inEditor));
  if (saved) notify(`${saved.text} ${UPLOAD_RULE}`, saved.isComplete ? 'good' : 'info');
}

// Until a step's code has passed Check, each edit changes the assignment's answer.
draft.subscribe(compareSavedCode);

const savedKeyOfOpenWork = (): string => `program ${openWork.value?.id}`;

watchSavedFile('step', {
  isOutdated() {
    const saved = savedContentOf(savedKeyOfOpenWork());
    if (saved === null || draft.value === null) return false;
    return digestOfCode(draft.value) !== saved.digests['code'] || studentName.value.trim() !== saved.name;
  },
});

function saveStep(step: CodingStep, name: string): void {
  const { main, files } = draft.peek()!;
  const file = `${step.id}-${fileName(name, 'submission')}.json`;
  const ofFile = { profile: profileIdOf() };
  download(
    file,
    'application/json',
    codeSubmissionFile({ step: step.id, ...stepVersionOf(step), studentName: name, main, files, ofFile }),
  );

  noteSavedFile(savedKeyOfOpenWork(), { code: digestOfCode({ main, files }) });
  notify(savedMessage(file), 'good');
}

export function Submission({ step, close }: { step: CodingStep; close(): void }) {
  useLayoutEffect(() => focusField('step-name'), []);
  const assignment = assignmentOf(step);
  const author = student.value;

  const save = (event: Event): void => {
    event.preventDefault();
    if (pendingName.peek() !== null || student.peek() !== author) return;

    const name = studentName.peek().trim();
    if (name === '') notify('Enter your name or ID to save a submission.', 'bad');
    else if (assignment) void saveAssignment(assignment, step);
    else saveStep(step, name);
  };
  return (
    <form class="bench-row step-submission" onSubmit={save}>
      <NameField id="step-name" isCompact take={enterName}>
        <button type="submit">Save submission</button>
        <button type="button" class="quiet" onClick={close}>
          Close
        </button>
      </NameField>
    </form>
  );
}
