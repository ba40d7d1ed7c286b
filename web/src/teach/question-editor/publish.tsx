/** The foot of the editor: whether the task is ready, and the ways to give it to students. */
import { signal, useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { randomId } from '../../share/assignment-id';
import { poll } from '../../state/run/poll';
import { markDownloaded } from '../../state/browser/saved-work';
import { chooseTeachPart } from '../../state/places/teach-part';
import { showPlace } from '../../ui/dialogs';
import { download, fileName } from '../../ui/download';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { StorageWarning } from '../../ui/storage-warning';
import { ownTasks, title as assignmentTitle } from '../assignment/form';
import { questionsInDoubt, textBeforeEdit } from '../assignment/earlier-tasks';
import { CheckedWarning, Feedback } from '../assignment/parts';
import { addOwn, saveReminder } from '../assignment/read-files';
import type { FeedbackMessage } from '../assignment/form-message';
import { copyExercise, noteShared } from '../write/draft';
import { useId } from '../../ui/use-id';
import type { TaskFile } from '../own-task/changed-questions';
import { closeEditor, deleteDraft, openDraft, storageKeyOf, storeDraft, task } from '../own-task/drafts';
import { EarlierKeys } from './earlier-keys';
import { fieldErrors } from './inputs';
import { rewordingWarning, withEarlierOptionIds } from './option-edits';
import { checkTask, lookUpsIn, type Checked, type Proof } from './ready';
import { titleOf, type Task } from '../own-task/task';

/** The last result. It stays on screen while the next one is computed, so that nothing flickers. */
function useChecked(): Checked | null {
  const result = useSignal<Checked | null>(null);

  useEffect(() => {
    let checkedTask: Task | null = null;

    return poll({
      pace: 0,
      query: () => (task.value === checkedTask ? null : task.value),
      ask: async (current) => {
        result.value = await checkTask(current);
        checkedTask = current;
        return true;
      },
    });
  }, []);

  const [error] = fieldErrors.value;
  return error ? { problem: error.text } : result.value;
}

/** The result on screen may be one keystroke old, so whatever leaves the editor is proved again. */
async function provedText(of: Task): Promise<string | null> {
  const checked = await checkTask(of);
  return 'proof' in checked ? checked.proof.text : null;
}

function showAssignment(): void {
  closeEditor();
  chooseTeachPart('set-up');
  showPlace('teach');
}

/** Whether each changed question has only better wording, by its ID. */
type Decisions = ReadonlyMap<string, boolean>;

/** An update that waits for the teacher's decisions about these questions. A further edit cancels it. */
const pending = signal<{ about: Task; questions: string[]; decisions: Decisions } | null>(null);

/** The task whose earlier keys the teacher should check after its update. */
const keysToCheck = signal<Task | null>(null);

/** A file that is saved from the draft must not give its words an earlier question's version. */
function withVersionsIn(text: string, draft: Task): Task {
  const { asks = [] } = JSON.parse(text) as TaskFile;
  const items = draft.items.map((item) =>
    item.kind === 'goal' ? item : { ...item, version: asks.find(({ id }) => id === item.id)?.version },
  );
  return { ...draft, items };
}

async function add(decisions: Decisions = new Map()): Promise<FeedbackMessage | null> {
  const typed = task.peek();
  const before = textBeforeEdit(typed.id);
  const added = before ? withEarlierOptionIds(typed, before) : typed;
  const text = await provedText(added);
  if (text === null) return null;

  const questions = questionsInDoubt(text).filter((id) => !decisions.has(id));
  pending.value = questions.length === 0 ? null : { about: typed, questions, decisions };
  if (questions.length > 0) return null;

  const reworded = [...decisions.keys()].filter((id) => decisions.get(id));
  const result = await addOwn('The task', text, new Set(reworded));
  if (!result?.good) return result;

  const updated = textBeforeEdit(typed.id)!;
  if (task.peek() === typed) storeDraft({ ...withVersionsIn(updated, added), isAdded: true });

  // A corrected key does not reach a question's earlier versions, so the teacher must see theirs.
  keysToCheck.value = task.peek();

  const rewording = before && reworded.length > 0 && rewordingWarning(before, updated);
  return {
    ...result,
    warning: [rewording, result.warning].filter(Boolean).join(' '),
    text: `“${titleOf(added)}” is now in your assignment.`,
    remedy: { text: 'Share the assignment', press: showAssignment },
  };
}

function addAsNew(): Promise<FeedbackMessage | null> {
  const { id } = task.peek();
  openDraft({ ...task.peek(), id: randomId() });
  deleteDraft(id);
  return add();
}

async function copyPracticeLink(): Promise<FeedbackMessage | null> {
  const result = await copyExercise(titleOf(task.peek()), provedText(task.peek()));
  if (!result) return null;

  if (result.good) return { ...result, text: `${result.text} Anyone who has it can see the answers.` };
  return {
    ...result,
    text: 'This task is too long for a link. Save it as a file, which students drop on the page.',
  };
}

async function savePracticeFile(): Promise<FeedbackMessage | null> {
  const saved = task.peek();
  const text = await provedText(saved);
  if (text === null) return { text: 'The task can be saved once it is ready.', good: false };

  download(`${fileName(titleOf(saved), 'task')}.exercise.json`, 'application/json', text);
  markDownloaded([storageKeyOf(saved.id)]);

  return noteShared(text, { text: 'Saved. Anyone who has the file can see the answers.', good: true });
}

export function Publish({ tryIt }: { tryIt(exercise: string): Promise<void> }) {
  const checked = useChecked();
  const addButton = useRef<HTMLButtonElement>(null);
  const feedback = useSignal<{ about: Task; message: FeedbackMessage | null } | null>(null);
  const proof = checked && 'proof' in checked ? checked.proof : null;

  const pressing = (command: () => Promise<FeedbackMessage | null>) => () =>
    void command().then((message) => (feedback.value = { about: task.peek(), message }));

  async function preview(): Promise<null> {
    const text = await provedText(task.peek());
    if (text !== null) await tryIt(text);
    return null;
  }

  const inAssignment = ownTasks.value.find(({ id }) => id === task.value.id);
  const isRenamed = inAssignment !== undefined && inAssignment.title !== titleOf(task.value);
  const assignment = assignmentTitle.value.trim() || 'the assignment';
  const message = feedback.value?.about === task.value ? feedback.value.message : null;
  const asked = pending.value?.about === task.value ? pending.value : null;

  return (
    <footer class="question-editor-foot">
      <StorageWarning file="exercise" save={pressing(savePracticeFile)} />
      {asked ? (
        <NewOrReworded
          questions={asked.questions}
          decide={(ids, isReworded) => {
            const decided = ids.map((id) => [id, isReworded] as const);
            addButton.current?.focus();
            pressing(() => add(new Map([...asked.decisions, ...decided])))();
          }}
        />
      ) : (
        <EarlierKeys opens={keysToCheck.value === task.value} />
      )}
      <div class="question-editor-ready" data-ready={proof !== null} role="status">
        {proof && <Ready proof={proof} />}
        {checked && 'problem' in checked && (
          <p>
            <b>Not ready yet.</b> {checked.problem}
          </p>
        )}
      </div>
      <div class="question-editor-buttons">
        <button ref={addButton} class="primary" disabled={!proof} onClick={pressing(add)}>
          <span>
            {isRenamed
              ? `Replace “${inAssignment.title}”`
              : `${inAssignment ? 'Update in' : 'Add to'} ${assignment}`}
          </span>
        </button>
        {isRenamed && (
          <button disabled={!proof} onClick={pressing(addAsNew)}>
            Add as a new task
          </button>
        )}
        <button disabled={!proof} onClick={pressing(preview)}>
          Try it
        </button>
        <button disabled={!proof} onClick={pressing(copyPracticeLink)}>
          Copy practice link
        </button>
        <button
          class="quiet square"
          aria-label="Save a practice file"
          title="Save a practice file"
          disabled={!proof}
          onClick={pressing(savePracticeFile)}
        >
          <Icon name="save" />
        </button>
      </div>
      <CheckedWarning check={saveReminder} />
      <Feedback of={message ?? { text: '', good: true }} />
    </footer>
  );
}

interface NewOrRewordedProps {
  /** The IDs of the undecided questions. The first one is asked about. */
  questions: string[];
  decide(ids: string[], isReworded: boolean): void;
}

function NewOrReworded({ questions, decide }: NewOrRewordedProps) {
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const first = questions.slice(0, 1);
  const number = task.value.items.findIndex((item) => item.id === first[0]) + 1;
  useEffect(() => box.current?.focus(), [number]);

  return (
    <div ref={box} class="question-editor-earlier" role="group" aria-labelledby={id} tabIndex={-1}>
      <p id={id}>
        <b>Is question {number} a new question?</b> You have changed its words or logs, and students may have
        answered it.
      </p>
      <button onClick={() => decide(first, false)}>It is a new question</button>
      <small>Earlier answers keep the earlier key. The new link asks students again.</small>
      <button onClick={() => decide(first, true)}>Only better wording</button>
      <small>All answers are graded by this key.</small>
      {questions.length > 1 && (
        <p>
          <button class="go" onClick={() => decide(questions, true)}>
            All {questions.length} changed questions still mean the same
          </button>
        </p>
      )}
    </div>
  );
}

function Ready({ proof: { automatic, written, earned, idle } }: { proof: Proof }) {
  const sentences = [];
  if (!task.value.noRun) sentences.push('Students start in the run that you saw.');
  if (automatic > 0) {
    sentences.push(
      `Your answers earn ${earned} of ${plural(automatic, 'point')}, and doing nothing earns ${idle}.`,
    );
  }
  if (written > 0)
    sentences.push(`You mark ${plural(written, automatic > 0 ? 'more point' : 'point')} by hand.`);

  return (
    <>
      <p>
        <b>
          <Icon name="ok" size={14} /> Ready.
        </b>{' '}
        {sentences.join(' ')}
      </p>
      <small>{lookUpsIn(task.value)}</small>
    </>
  );
}
