/** The list of what is true on the stage, from which the teacher ticks her goal. */
import { useComputed, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { replicaNames } from '../../engine/protocol/packed';
import { slowFrame } from '../../state/run/paced-frame';
import { poll } from '../../state/run/poll';
import { frame, notifyAboutMoment, pause, playing } from '../../state/run/run';
import { clearSelection, inspectReplica, selected } from '../../state/run/selection';
import { Segments } from '../../ui/fields';
import { editItem } from '../own-task/drafts';
import { tick, trueSentences, type Subject } from './sentences';
import { isOnStage, momentOf } from '../own-task/stage';
import {
  isAt,
  MAX,
  withLines,
  type Goal,
  type TaskMoment,
  type Sentence,
  type Start,
} from '../own-task/task';

const CLUSTER = 'Cluster';

const selectedReplica = (): string | null =>
  selected.value?.kind === 'replica' ? selected.value.name : null;

function useTrueSentences(subjectNow: () => Subject): Sentence[] {
  const sentences = useSignal<Sentence[]>([]);

  useEffect(() => {
    let answeredKey = '';

    return poll({
      pace: 0,
      query: () => {
        const subject = subjectNow();
        // A replica's store arrives one frame after it is selected.
        const key = JSON.stringify([subject, frame.value?.hash, frame.value?.replica?.name]);
        return key === answeredKey ? null : { subject, key };
      },
      ask: async ({ subject, key }) => {
        sentences.value = await trueSentences(subject);
        answeredKey = key;
        return true;
      },
    });
  }, []);

  return sentences.value;
}

export function TrueNow({ goal, start }: { goal: Goal; start: Start }) {
  const pausedAt = useComputed(() =>
    playing.value || !slowFrame.value ? null : momentOf(slowFrame.value),
  ).value;
  if (!isOnStage.value) return null;

  if (pausedAt === null) {
    return (
      <div class="question-editor-true">
        <button class="go" onClick={pause}>
          Pause to tick what is true
        </button>
      </div>
    );
  }

  if (pausedAt.ms < start.atMs)
    return <p class="question-editor-true quiet-text">This moment is before the students’ start.</p>;
  return <Sentences goal={goal} replicas={start.replicas} at={pausedAt} />;
}

function Sentences({ goal, replicas, at }: { goal: Goal; replicas: number; at: TaskMoment }) {
  const isAny = useSignal(false);
  const pending = useSignal<string | null>(null);
  const sentences = useTrueSentences(() => ({ replica: selectedReplica(), isAny: isAny.value }));
  const replica = selectedReplica();

  const lineFor = ({ holds }: Sentence) => goal.lines.find((line) => line.holds === holds && isAt(line, at));

  async function toggle(sentence: Sentence): Promise<void> {
    const ticked = lineFor(sentence);
    if (ticked) {
      editItem(
        goal,
        withLines(
          goal,
          goal.lines.filter((line) => line !== ticked),
        ),
      );
      return;
    }

    pending.value = sentence.holds;
    if (!(await tick(sentence)))
      notifyAboutMoment('That stops being true within this same instant, so it cannot be a goal here.');
    pending.value = null;
  }

  const isFull = goal.lines.length >= MAX.goalLines;
  return (
    <div class="question-editor-true" role="group" aria-label="True now">
      <header>
        <b>{isFull ? `A goal has at most ${MAX.goalLines} lines` : 'True now. Tick for the goal'}</b>
        <Segments
          label="Sentences about"
          value={replica ?? CLUSTER}
          options={[CLUSTER, ...replicaNames(replicas)].map((name) => [name, name])}
          set={(name) => (name === CLUSTER ? clearSelection() : inspectReplica(name))}
        />
      </header>
      {sentences.map((sentence) => (
        <label key={sentence.holds} class="question-editor-check">
          <input
            type="checkbox"
            checked={lineFor(sentence) !== undefined || pending.value === sentence.holds}
            disabled={isFull && !lineFor(sentence)}
            onChange={() => void toggle(sentence)}
          />
          {sentence.means}
        </label>
      ))}
      {replica && (
        <button class="go" onClick={() => (isAny.value = !isAny.value)}>
          {isAny.value ? `Say it of ${replica} only` : 'Say it of any replica'}
        </button>
      )}
    </div>
  );
}
