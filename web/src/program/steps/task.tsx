/** The parts of the workbench that only a step has: its task, and the form that hands it in. */
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { methodsOfStep, stepVersionOf, type Step } from '../../grading/steps';
import { languageOf } from '../../guests/guest';
import { UPLOAD_RULE } from '../../lessons/answers/upload-rule';
import { MAX_TAG_LENGTH, tag } from '../../lessons/current';
import { EarlierNames } from '../../lessons/earlier-names';
import { Prose } from '../../lessons/prose';
import { course } from '../../panels/course';
import { idOfStep, type Course } from '../../share/course';
import { codeHandInFile } from '../../share/shared-program';
import { tell } from '../../state/notices';
import { fetched } from '../../state/parts';
import { download, fileName } from '../../ui/download';
import { draft, showLine } from '../draft';

export function Task({ step }: { step: Step }) {
  const language = languageOf(draft.value!);
  const { missing, helpers } = useMemo(() => methodsOfStep(step, language), [step.id, language]);
  return (
    // It may scroll, so the keyboard has to reach it.
    <section class="task" aria-label="Task" tabIndex={0}>
      <h3>Your task</h3>
      <Prose of={step.text} />
      <Methods title="Write" names={missing} />
      <Methods title="Call" names={helpers} />
    </section>
  );
}

/** Each name leads to the head of its method. */
function Methods({ title, names }: { title: string; names: string[] }) {
  const show = (name: string): void => {
    const { main, files } = draft.peek()!;
    const head = new RegExp(`^\\s+(def ${name}\\(|${name} ?\\(.*\\{)`);
    const line = files[main]!.split('\n').findIndex((text) => head.test(text)) + 1;
    if (line > 0) showLine({ file: main, line });
    else tell(`${main} no longer has a method ${name}.`);
  };
  return names.length === 0 ? null : (
    <div class="methods">
      <h4>{title}</h4>
      <ul aria-label={title}>
        {names.map((name) => (
          <li key={name}>
            <button class="go" title="Show this method" onClick={() => show(name)}>
              <code>{name}</code>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

async function saveAssignment(assignment: Course, step: Step): Promise<void> {
  const inEditor = { step: step.id, code: draft.peek()! };
  const saved = await fetched(async () =>
    (await import('../../lessons/course-submission')).saveSubmission(assignment, inEditor),
  );
  if (saved) tell(`${saved.text} ${UPLOAD_RULE}`, saved.isComplete ? 'good' : 'info');
}

export function HandIn({ step, close }: { step: Step; close(): void }) {
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current?.focus(), []);
  const assignment = course.value?.steps?.some((one) => idOfStep(one) === step.id) ? course.value : null;
  const save = (event: Event): void => {
    event.preventDefault();
    const [name, { main, files }] = [tag.peek().trim(), draft.peek()!];
    if (name === '') tell('Enter your name or ID to save a submission.', 'bad');
    else if (assignment) void saveAssignment(assignment, step);
    else
      download(
        `${step.id}-${fileName(name, 'hand-in')}.json`,
        'application/json',
        codeHandInFile({ step: step.id, ...stepVersionOf(step), tag: name, main, files }),
      );
  };
  return (
    <form class="bench-row step-hand-in" onSubmit={save}>
      <input
        ref={field}
        type="text"
        aria-label="Name or ID"
        placeholder="Name or ID"
        maxLength={MAX_TAG_LENGTH}
        value={tag.value}
        onInput={(e) => (tag.value = e.currentTarget.value)}
      />
      <button type="submit">Save submission</button>
      <button type="button" class="quiet" onClick={close}>
        Close
      </button>
      <EarlierNames />
    </form>
  );
}
