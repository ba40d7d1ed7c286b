/** The student's own cases of "You are the replica", one at a time. The page never learns their answers. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { ReplicaAnswer, ReplicaCase } from '../../engine/pkg/raft_playground';
import { answerIn, answerText, changesText } from '../../replica/answer';
import { CaseForm } from '../../replica/case-form';
import '../../replica/styles';
import { useReplicaWords } from '../../replica/words';
import {
  answerPuzzle,
  draftOfCase,
  lastShownPuzzle,
  puzzleAnswersIn,
  storeDraftOfCase,
  storeShownPuzzle,
} from '../answers/puzzles';
import { answerOf } from '../answers/store';
import { AssignmentTaskCard, type AssignmentTaskProps } from './task-card';
import { examine } from '../exercise/examiner';

/** Give it a new `key` for another task or student. */
export function AssignmentCases(props: AssignmentTaskProps) {
  const { task } = props;
  const words = useReplicaWords();
  const cases = useSignal<readonly ReplicaCase[]>([]);
  const blankFile = useSignal('');
  const shown = useSignal(0);
  const hasMovedOn = useSignal(false);
  const answers = puzzleAnswersIn<ReplicaAnswer>(answerOf(task)?.text);

  async function load(): Promise<void> {
    const all = await examine({ ask: 'cases', ...task });
    const blank = all && (await examine({ ask: 'submission', ...task, answers: all.map(() => null) }));
    if (all === null || blank === null) return;

    const last = lastShownPuzzle(task);
    shown.value = last in all ? last : 0;
    blankFile.value = blank;
    cases.value = all;
  }
  useEffect(() => void load(), []);

  function show(nth: number, takesFocus: boolean): void {
    shown.value = nth;
    hasMovedOn.value = takesFocus;
    storeShownPuzzle(task, nth);
  }

  const nth = shown.value;
  const given = cases.value[nth];
  if (!given) {
    return (
      <AssignmentTaskCard {...props}>
        <p class="quiet-text">Generating your cases…</p>
      </AssignmentTaskCard>
    );
  }

  function submit(answer: ReplicaAnswer): void {
    answerPuzzle(task, blankFile.value, nth, answer);
    storeDraftOfCase(task, nth, undefined);
    if (nth + 1 < cases.value.length) show(nth + 1, true);
  }

  const saved = answers[nth] ? answerIn(answers[nth], given) : undefined;
  const { reply: _, ...draft } = answerIn(draftOfCase(task, nth) ?? saved, given);
  const isChanged = saved && changesText(given, draft, words) !== changesText(given, saved, words);

  return (
    <AssignmentTaskCard {...props}>
      <div class="replica-numbers" role="group" aria-label="Cases">
        {cases.value.map((_case, other) => (
          <button
            key={other}
            aria-label={`Case ${other + 1}${answers[other] ? ', answered' : ''}`}
            aria-pressed={other === nth}
            data-answered={Boolean(answers[other])}
            onClick={() => show(other, false)}
          >
            {other + 1}
          </button>
        ))}
      </div>
      <div class="whatif-figure replica-card">
        <CaseForm
          key={nth}
          given={given}
          answer={draft}
          head={<strong>{`Case ${nth + 1} of ${cases.value.length}`}</strong>}
          takesFocus={hasMovedOn.value}
          onChange={(changed) => storeDraftOfCase(task, nth, changed)}
          onSubmit={submit}
        />
        <p class="replica-saved" role="status">
          {saved && `In your submission: ${answerText(given, saved, words)}.`}
          {isChanged && ' To replace that with your changes, answer again.'}
        </p>
      </div>
    </AssignmentTaskCard>
  );
}
