/** The "Write an exercise" tab: the ways into "Write questions for students", and a form and a JSON view of one draft. */
import { signal, useSignal } from '@preact/signals';
import { useEffect, useErrorBoundary, useRef } from 'preact/hooks';
import { textOf } from '../files/decoded';
import { ASSIGNMENT_LIMITS } from '../share/assignment';
import { kindOf } from '../share/format';
import type { OpenExercise } from '../engine/protocol/exercise-protocol';
import type { BadInput } from '../engine/protocol/protocol';
import { addStyles } from '../add-styles';
import { Segments } from '../ui/fields';
import { count, plural } from '../ui/format';
import { Icon } from '../ui/icons';
import { onDemand } from '../ui/on-demand';
import { isSaltName } from '../share/salt-spellings';
import { passFilesToTeach } from '../state/places/teach-part';
import { DropHere } from '../ui/drop-here';
import { StorageWarning } from '../ui/storage-warning';
import { CheckedWarning, Feedback, FilePicker } from './assignment/parts';
import { notify } from '../state/browser/notices';
import { randomId } from '../share/assignment-id';
import { actsOnRun } from '../lessons/exercise/kinds/all';
import { editExercise } from './question-editor/open';
import { WaysIn } from './question-editor/ways-in';
import { ownTasks } from './assignment/form';
import { hasKeys } from './assignment/keys';
import { addOwn, saveReminder } from './assignment/read-files';
import type { FeedbackMessage } from './assignment/form-message';
import { debuggerPart } from '../panels/programs';
import {
  at,
  chooseView,
  copyExercise,
  draft,
  editInForm,
  EXAMPLE,
  replaceCount,
  replaced,
  saveDraft,
  showErrorInJson,
  tryIt,
  undoReplace,
  validation,
  view,
  watchDraft,
  write,
  type View,
} from './write/draft';
import { AssignmentChoice } from './write/assignment-choice';
import { placed } from './write/draft-fields';
import { Form } from './write/form';
import { beginWithStage } from './write/from-stage';
import { FORM_KINDS } from './write/kinds';
import { Reference } from './write/reference';
import css from './write/write.css?inline';

addStyles(css);

// Loaded lazily: it is the largest chunk, and most authors use only the form.
const JsonText = onDemand(() => import('./write/json-text').then((m) => m.JsonText));

const StepForm = onDemand(() => debuggerPart('stepForm').then((m) => m.StepForm));

/** The text of an assignment's file that was opened here. Release 1.2 stored such a file as the draft. */
const assignment = signal(kindOf(draft.peek()) === 'assignment' ? draft.peek() : null);

/** A task from "Write questions for students" goes back to its own editor. */
function edit(exercise: string): void {
  assignment.value = null;
  if (hasKeys(exercise)) void editExercise(exercise);
  else editInForm(exercise);
}

function closeAssignment(): void {
  assignment.value = null;
  if (kindOf(draft.peek()) === 'assignment') editInForm(EXAMPLE);
}

replaceCount.subscribe((replacements) => {
  if (replacements > 0) assignment.value = null;
});

export function WritePart() {
  const showsDraft = view.value === 'form' || view.value === 'json';
  useEffect(() => (showsDraft ? watchDraft() : undefined), [showsDraft]);

  const open = async (files: FileList | null): Promise<void> => {
    const all = [...(files ?? [])];
    if (all.some(({ name }) => isSaltName(name))) {
      passFilesToTeach(all);
      return;
    }

    const [file] = all;
    if (!file) return;
    try {
      const whole = await textOf(file, ASSIGNMENT_LIMITS.bytes);
      assignment.value = kindOf(whole) === 'assignment' ? whole : null;
      if (assignment.value !== null) return;

      const text = await textOf(file, ASSIGNMENT_LIMITS.text);
      if (kindOf(text) === 'program' && (await debuggerPart('stepForm')).openStepFile(text))
        chooseView('step');
      else edit(text);
    } catch (failure) {
      notify(`${file.name}: ${(failure as Error).message}`, 'bad');
    }
  };
  const take = useRef(({ files }: DataTransfer): void => void open(files));

  if (assignment.value !== null) {
    return (
      <DropHere take={take.current}>
        <AssignmentChoice file={assignment.value} choose={edit} close={closeAssignment} />
      </DropHere>
    );
  }
  return (
    <DropHere take={take.current}>
      <Toolbar open={open} showsDraft={showsDraft} />
      {view.value === 'stage' && <WaysIn />}
      {view.value === 'step' && <StepForm />}
      {showsDraft && (
        <div class="write">
          <div class="write-text">
            {view.value === 'form' ? <GuardedForm key={replaceCount.value} /> : <JsonText />}
          </div>
          <div class="write-about">
            <StorageWarning file="exercise" save={() => saveDraft({ id: 'draft' })} />
            <State />
            {view.value === 'json' ? <Reference /> : null}
          </div>
        </div>
      )}
    </DropHere>
  );
}

/** A draft can hold any JSON, and it outlasts a reload. So a form that fails must leave the rest of the tab working. */
function GuardedForm() {
  const [failure] = useErrorBoundary() as [unknown, () => void];
  if (failure) return <p role="alert">The form cannot show this draft. Open “JSON” to correct it.</p>;
  return <Form />;
}

/** Buttons that start a draft, and the choice of view. */
function Toolbar({ open, showsDraft }: { open(files: FileList | null): Promise<void>; showsDraft: boolean }) {
  const kind = FORM_KINDS.find((one) => one === at(['kind']));

  return (
    <div class="write-head">
      <Segments<View>
        label="Editor"
        value={view.value}
        options={[
          ['stage', 'On the stage'],
          ['form', 'Other kinds'],
          ['json', 'JSON'],
          ['step', 'Coding step'],
        ]}
        set={chooseView}
      />
      <div class="write-buttons">
        {view.value === 'form' && kind && (
          <button onClick={() => void beginWithStage(kind)}>New, from the run on the stage</button>
        )}
        {showsDraft && <button onClick={() => editInForm(EXAMPLE)}>The example</button>}
        <FilePicker label="Open a file…" picked={({ files }) => void open(files)} />
        {showsDraft && replaced.value.length > 0 && (
          <button class="quiet" onClick={undoReplace}>
            Restore previous draft
          </button>
        )}
      </div>
    </div>
  );
}

function State() {
  const now = validation.value;
  if (now === null) return <p class="quiet-text">Loading…</p>;
  if ('wrong' in now) return <Wrong wrong={now.wrong} />;

  const { opened, warnings } = now;
  const hasNoMoves = actsOnRun(opened) && (opened.allowed?.length === 0 || opened.budget?.actions === 0);
  return (
    <>
      {warnings.map((warning) => (
        <p key={warning} class="write-open write-warning" role="status">
          {warning}
        </p>
      ))}
      {hasNoMoves ? (
        <p class="write-open" role="status">
          Not ready yet: students are allowed no action.
        </p>
      ) : (
        <Opened opened={opened} />
      )}
    </>
  );
}

function Wrong({ wrong }: { wrong: BadInput }) {
  const { place, message, open } = placed(wrong);
  if (open) {
    return (
      <div class="write-open" role="status">
        <p>
          Still missing:{' '}
          <button class="go mono" onClick={() => goTo(wrong)}>
            {place}
          </button>
        </p>
      </div>
    );
  }
  return (
    <div class="write-wrong" role="alert">
      <p>
        <b>Something is wrong</b>
      </p>
      <p>
        <button class="go mono" onClick={() => goTo(wrong)}>
          {place}
        </button>
      </p>
      <p>{message}</p>
    </div>
  );
}

/** Focuses the error's field, or opens the JSON editor if it has none. */
function goTo(wrong: BadInput): void {
  const { place } = placed(wrong);
  const fields = [...document.querySelectorAll<HTMLElement>('.form [data-place]')];
  const about = fields.filter(({ dataset }) => place.startsWith(dataset['place']!));
  // The innermost field has the longest path.
  const field = about
    .sort((one, other) => one.dataset['place']!.length - other.dataset['place']!.length)
    .at(-1);
  if (field === undefined) {
    showErrorInJson(wrong);
    return;
  }
  field.scrollIntoView({ block: 'center' });
  (field.matches('input, textarea') ? field : (field.querySelector('input') ?? field)).focus();
}

function Opened({ opened }: { opened: OpenExercise }) {
  const { title, goal, budget, predict, tune, hints } = opened;
  const said = useSignal<FeedbackMessage | null>(null);
  const facts = [
    ...(goal.length > 0 ? [plural(goal.length, 'part')] : []),
    ...(predict ? [plural(predict.questions.length, 'question')] : []),
    ...(tune ? [plural(tune.seeds, 'hidden seed')] : []),
    ...(budget ? [`${plural(budget.actions, 'action')} in ${count(budget.timeMs)} ms`] : []),
    ...(hints.length > 0 ? [plural(hints.length, 'hint')] : []),
  ];

  const renamed = ownTasks.value.find((other) => other.id === opened.id && other.title !== title);
  const add = () => void addOwn('the exercise', draft.peek()).then((what) => (said.value = what));

  function addAsNew(): void {
    write(['id'], randomId());
    add();
  }

  return (
    <div class="write-opened">
      <p role="status">
        <b>{title}</b> is ready: {facts.join(', ')}.
      </p>
      <div class="write-buttons">
        <button class="primary" onClick={() => void tryIt()}>
          <Icon name="play" />
          Try it
        </button>
        <button
          onClick={() =>
            void copyExercise(title, Promise.resolve(draft.peek())).then((what) => (said.value = what))
          }
        >
          Copy link
        </button>
        <button onClick={() => (said.value = saveDraft(opened))}>Save file</button>
        <button onClick={renamed ? addAsNew : add}>Add to the assignment</button>
        {renamed && <button onClick={add}>Replace “{renamed.title}”</button>}
      </div>
      <CheckedWarning check={saveReminder} />
      <Feedback of={said.value ?? { text: '', good: true }} />
    </div>
  );
}
