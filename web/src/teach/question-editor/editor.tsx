/** "Write questions for students": the card beside the stage in which a teacher writes a task. */
import { useSignalEffect } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { splitAtLogs, splitAtTables } from '../../share/text-blocks';
import { TextWithTables } from '../../lessons/questions/tables';
import { TaskText } from '../../lessons/questions/task-text';
import { randomId } from '../../share/assignment-id';
import { ScopedNotices } from '../../state/browser/notices';
import { isStorageRefusing } from '../../state/browser/saved-work';
import { markStart } from '../../state/inquiries/timeline';
import { GrowingText } from '../../ui/growing-text';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { Menu } from '../../ui/menu';
import noRunCss from '../../lessons/questions/no-run.css?inline';
import {
  allDrafts,
  closeEditor,
  edit,
  editItem,
  hasWork,
  openDraft,
  task,
  type Draft,
} from '../own-task/drafts';
import css from './editor.css?inline';
import { GoalRows } from './goal';
import { NumberInput, RemoveButton, Row } from './inputs';
import { Publish } from './publish';
import { QuestionKey } from './question-keys';
import { isOnStage, microseconds, openOrdinaryCluster, showRun } from '../own-task/stage';
import { isFilesOnly } from '../salts/secret-storage';
import { StorageQuestion } from '../salts/storage-question';
import { ChooseStart, StartLine } from './start';
import {
  drawnNames,
  goalOf,
  MAX,
  newItem,
  newTask,
  questionsOf,
  replicaOptions,
  shownNames,
  startOf,
  titleOf,
  withItemMoved,
  withNoRun,
  type Item,
} from '../own-task/task';

addStyles(css);
addStyles(noRunCss);

const KIND_NAMES: Record<Item['kind'], string> = {
  choice: 'Choice',
  number: 'Number',
  written: 'Written',
  goal: 'Goal',
};

const KIND_HINTS: Record<Item['kind'], string> = {
  choice: 'Students choose among the replicas, or among your own options.',
  number: 'Students enter a term, an index, a time or a count.',
  written: 'Students explain in their own words, and you mark that.',
  goal: 'Students act on the run until it reaches a state that you choose.',
};

const KINDS = Object.keys(KIND_NAMES) as Item['kind'][];

export function Editor({ tryIt }: { tryIt(exercise: string): Promise<void> }) {
  const { id, start, noRun } = task.value;

  useSignalEffect(() =>
    isOnStage.value ? markStart(microseconds(task.value.start!.atMs), 'Students start here') : undefined,
  );

  return (
    <div class={noRun ? 'question-editor no-run' : 'question-editor'}>
      <Head />
      <StorageQuestion>
        {start === null && !noRun ? (
          <ChooseStart />
        ) : (
          <>
            <Body key={id} />
            <Publish tryIt={tryIt} />
          </>
        )}
      </StorageQuestion>
    </div>
  );
}

function switchTo(draft: Draft): void {
  openDraft(draft);
  void showRun();
}

/** Several tasks may share a run. But a run that leads to drawn logs has settings that the teacher never chose. */
function beginTask(): void {
  const isAboutLogs = drawnNames(task.peek()).length > 0;
  switchTo(newTask());
  if (isAboutLogs) void openOrdinaryCluster();
}

function Head() {
  const current = task.value;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current!.focus(), [current.id]);

  const duplicate = () =>
    switchTo({ ...current, id: randomId(), title: `Copy of ${titleOf(current)}`, isAdded: false });
  const others = allDrafts().filter(({ id }) => id !== current.id);
  const drafts = others.map((draft) => ({ text: titleOf(draft), run: () => switchTo(draft) }));

  return (
    <header class="question-editor-head">
      <h2 ref={heading} class="eyebrow" tabIndex={-1}>
        Write questions
      </h2>
      {hasWork(current) && !isStorageRefusing.value && (
        <span class="quiet-text">{isFilesOnly.value ? 'Draft only in this tab' : 'Draft saved'}</span>
      )}
      <button class="quiet" onClick={beginTask}>
        New task
      </button>
      <Menu
        name="Drafts"
        icon="more"
        groups={[
          [{ text: 'Duplicate this task', run: duplicate }],
          { title: 'Your other drafts', items: drafts },
        ]}
      />
      <ManualLink topic="teaching" />
      <button class="quiet square" aria-label="Close the editor" onClick={closeEditor}>
        <Icon name="close" />
      </button>
    </header>
  );
}

/** The item that was just added, which takes the focus. */
let addedId = '';

function addItem(kind: Item['kind']): void {
  const item = newItem(kind, startOf(task.peek()));
  const names = shownNames(task.peek());
  if (kind === 'choice' && names.length > 0) Object.assign(item, replicaOptions(names));

  addedId = item.id;
  edit({ items: [...task.peek().items, item] });
}

/** Undo works only in the task that lost the item. */
const undoNotices = new ScopedNotices();

function removeItem(nth: number): void {
  const { id, items } = task.peek();
  const removed = items[nth]!;
  edit({ items: items.toSpliced(nth, 1) });

  function undo(): void {
    const now = task.peek();
    if (now.id === id)
      edit({ items: now.items.filter((item) => item.id !== removed.id).toSpliced(nth, 0, removed) });
  }
  undoNotices.notify(removed.kind === 'goal' ? 'Removed the goal.' : `Removed question ${nth + 1}.`, 'info', {
    text: 'Undo',
    press: undo,
  });
}

function toggleRun(): void {
  edit(withNoRun(task.peek(), !task.peek().noRun));
  if (!isOnStage.peek()) void showRun();
}

const hasTable = (text: string): boolean => splitAtTables(text).length > 1;

function Body() {
  const { title, text, noRun, items } = task.value;
  const start = startOf(task.value);
  useLayoutEffect(() => () => undoNotices.end(), []);

  return (
    <div class="question-editor-body">
      <div class="question-editor-title">
        <input
          type="text"
          aria-label="Title"
          placeholder="Title"
          autoComplete="off"
          maxLength={MAX.title}
          value={title}
          onInput={(event) => edit({ title: event.currentTarget.value })}
        />
        <label
          class="question-editor-check quiet-text"
          title="Students see only your text and your questions"
        >
          <input type="checkbox" checked={noRun} onChange={toggleRun} />
          No run
        </label>
      </div>
      <GrowingText
        aria-label="Text"
        placeholder="What students should know first (optional)"
        value={text}
        set={(text) => edit({ text })}
      />
      {(hasTable(text) || splitAtLogs(text).length > 1) && (
        <div class="question-editor-preview" role="group" aria-label="What students see">
          <TaskText of={text} />
        </div>
      )}
      {start && <StartLine start={start} />}
      {items.map((item, nth) => (
        <ItemCard key={item.id} item={item} nth={nth} />
      ))}
      <AddButtons />
    </div>
  );
}

function AddButtons() {
  const isEmpty = task.value.items.length === 0;
  const isFull = questionsOf(task.value).length >= MAX.questions;
  const kinds = KINDS.filter((kind) =>
    kind === 'goal' ? !task.value.noRun && !goalOf(task.value) : !isFull,
  );

  return (
    <div class={isEmpty ? 'question-editor-kinds' : 'question-editor-buttons'}>
      {kinds.map((kind) => (
        <button key={kind} title={isEmpty ? undefined : KIND_HINTS[kind]} onClick={() => addItem(kind)}>
          <span>+ {KIND_NAMES[kind]}</span> {isEmpty && <small>{KIND_HINTS[kind]}</small>}
        </button>
      ))}
      {isFull && <span class="quiet-text">A task has at most {MAX.questions} questions.</span>}
      {!isEmpty && (
        <span class="question-editor-link quiet-text">
          <Icon name="key" /> hidden in assignments
        </span>
      )}
    </div>
  );
}

function ItemCard({ item, nth }: { item: Item; nth: number }) {
  const card = useRef<HTMLDivElement>(null);
  const start = startOf(task.value);
  const name = `${nth + 1} ${KIND_NAMES[item.kind]}`;

  useLayoutEffect(() => {
    if (addedId !== item.id) return;

    addedId = '';
    (card.current!.querySelector('textarea') ?? card.current!).focus();
    card.current!.scrollIntoView({ block: item.kind === 'goal' ? 'start' : 'nearest' });
  }, []);

  return (
    <div
      ref={card}
      class="question-editor-item"
      data-item={item.kind}
      role="group"
      aria-label={name}
      tabIndex={-1}
    >
      <div class="question-editor-row">
        <h3>{name}</h3>
        {item.kind === 'goal' ? (
          <p class="quiet-text">Solve it on the stage, pause, and tick what is true.</p>
        ) : (
          <GrowingText
            aria-label="Question"
            placeholder="Your question"
            value={item.says}
            set={(says) => editItem(item, { says })}
          />
        )}
        <NumberInput
          label="Points"
          value={item.points}
          min={0.01}
          max={MAX.points}
          set={(points) => editItem(item, { points })}
        />
        <span class="question-editor-points quiet-text">{item.points === 1 ? 'point' : 'points'}</span>
        {task.value.items.length > 1 && (
          <span class="question-editor-move">
            <MoveButton name={name} from={nth} direction="up" />
            <MoveButton name={name} from={nth} direction="down" />
          </span>
        )}
        <RemoveButton label={`Remove ${name}`} press={() => removeItem(nth)} />
      </div>
      {item.kind !== 'goal' && hasTable(item.says) && (
        <Row>
          <div class="question-editor-preview">
            <TextWithTables text={item.says} />
          </div>
        </Row>
      )}
      {item.kind === 'goal' ? (
        start && <GoalRows goal={item} start={start} />
      ) : (
        <QuestionKey question={item} />
      )}
      <Row isKey>
        <GrowingText
          aria-label="Reason"
          placeholder="Why? For practice and feedback (optional)"
          value={item.reason ?? ''}
          set={(reason) => editItem(item, { reason })}
        />
      </Row>
    </div>
  );
}

function MoveButton({ name, from, direction }: { name: string; from: number; direction: 'up' | 'down' }) {
  const button = useRef<HTMLButtonElement>(null);
  const wasPressed = useRef(false);
  const to = direction === 'up' ? from - 1 : from + 1;
  const isAtEnd = to < 0 || to >= task.value.items.length;

  // An element loses the focus when it moves.
  useLayoutEffect(() => {
    if (wasPressed.current) button.current!.focus();
    wasPressed.current = false;
  }, [from]);

  function move(): void {
    if (isAtEnd) return;

    wasPressed.current = true;
    edit(withItemMoved(task.peek(), from, to));
  }

  return (
    <button
      ref={button}
      class="quiet square"
      aria-label={`Move ${name} ${direction}`}
      aria-disabled={isAtEnd}
      title={`Move ${direction}`}
      onClick={move}
    >
      <Icon name={direction} size={12} />
    </button>
  );
}
