/** What students read in a task. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { OpenExercise } from '../../engine/protocol/exercise-protocol';
import type { GeneratedPuzzle, ReplicaCase, WhatIfTask } from '../../engine/pkg/raft_playground';
import { examine } from '../../lessons/exercise/examiner';
import { loadLesson, type Lesson } from '../../lessons/lesson/lesson';
import { Prose } from '../../lessons/card/prose';
import { TextWithTables } from '../../lessons/questions/tables';
import { TaskText } from '../../lessons/questions/task-text';
import { PuzzleQuestionView } from '../../puzzles/practice/question';
import { importOrNotify } from '../../state/browser/parts';
import { onDemand } from '../../ui/on-demand';
import { caseBlocks } from '../../grading/feedback/cases';
import { Blocks } from '../feedback/blocks';

const WhatIfKey = onDemand(() => import('../class-table/what-if-details').then((m) => m.WhatIfKey));

export type Previewed =
  | { lesson: string }
  | { exercise: string }
  | { puzzles: string }
  | { cases: string }
  | { whatIf: WhatIfTask }
  | { markdown: string };

export function TaskPreview({ of }: { of: Previewed }) {
  if ('lesson' in of) return <LessonPreview id={of.lesson} />;
  if ('exercise' in of) return <ExercisePreview exercise={of.exercise} />;
  if ('puzzles' in of) return <PuzzlePreview id={of.puzzles} />;
  if ('cases' in of) return <CasePreview id={of.cases} />;
  if ('whatIf' in of) return <WhatIfKey task={of.whatIf} />;
  return <Prose of={of.markdown} />;
}

/** Null while it loads, and after a failure, which `load` reports. */
function useLoaded<T>(name: string, load: () => Promise<T | null>): T | null {
  const loaded = useSignal<T | null>(null);
  useEffect(() => void load().then((value) => (loaded.value = value)), [name]);
  return loaded.value;
}

function LessonPreview({ id }: { id: string }) {
  const lesson = useLoaded<Lesson>(id, () => importOrNotify(() => loadLesson(id)));
  if (lesson === null) return null;
  return (
    <>
      <Prose of={lesson.caption} />
      <ol aria-label="Steps">
        {lesson.steps.map(({ title }) => (
          <li key={title}>{title}</li>
        ))}
      </ol>
    </>
  );
}

function ExercisePreview({ exercise }: { exercise: string }) {
  const opened = useLoaded<OpenExercise>(exercise, () => examine({ ask: 'open', exercise }));
  if (opened === null) return null;
  return (
    <>
      <TaskText of={opened.text} />
      <ol aria-label="Goal">
        {opened.goal.map((part, nth) => (
          <li key={nth}>{part}</li>
        ))}
      </ol>
      {opened.questions && (
        <ul aria-label="Questions">
          {opened.questions.list.map(({ id, says }) => (
            <li key={id}>
              <TextWithTables text={says} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function PuzzlePreview({ id }: { id: string }) {
  const puzzles = useLoaded<GeneratedPuzzle[]>(id, () => examine({ ask: 'puzzles', exercise: id }));
  return puzzles?.[0] ? <PuzzleQuestionView generated={puzzles[0]} answer={null} /> : null;
}

function CasePreview({ id }: { id: string }) {
  const cases = useLoaded<ReplicaCase[]>(id, () => examine({ ask: 'cases', exercise: id }));
  if (!cases?.[0]) return null;
  return (
    <>
      <p>
        The student plays one replica, and handles one message by tapping its terms, entries and indexes. For
        example:
      </p>
      <Blocks of={caseBlocks(cases[0])} />
    </>
  );
}
