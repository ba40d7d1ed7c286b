/** The assignment's tasks, and the list of all that a teacher can add, by the path's chapters. */
import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import type { Activity, ActivityKind } from '../../site/activity';
import { KindFilter } from '../../site/cards';
import { ACTIVITIES } from '../../site/catalog';
import { CHAPTERS, type ChapterId } from '../../state/learner/essay';
import { plural } from '../../ui/format';
import { exercises, lessons, ownTasks, steps } from '../assignment/form';
import { taskFor, WhatIfRow } from './question-lists';
import { hasReplicaRows, ReplicaRows } from './replica-rows';
import { ExerciseRow, LessonRow, Own, OwnRows, PuzzleRow, StepRow } from './task-lists';
import { isPicking, startPicking, stopPicking } from './task-row';

const ASSIGNABLE = ACTIVITIES.filter(({ isAssignable }) => isAssignable);

const filter = signal<ActivityKind | null>(null);

const showsReplicaRows = (chapter: ChapterId): boolean =>
  (filter.value === null || filter.value === 'replica') && hasReplicaRows(chapter);

/** The whole list takes the place of the chosen tasks, so that ticking one moves no row above it. */
export function Tasks() {
  useLayoutEffect(() => stopPicking, []);

  return (
    <>
      <div class="tasks-head">
        <h3>{isPicking.value ? 'Tick the tasks to assign' : 'Tasks'}</h3>
        <button class="primary" onClick={isPicking.value ? stopPicking : startPicking}>
          {isPicking.value ? 'Done' : 'Add a task'}
        </button>
      </div>
      {isPicking.value ? <TaskPicker /> : <ChosenTasks />}
    </>
  );
}

function ChosenTasks() {
  if ([lessons, exercises, ownTasks, steps].every(({ value }) => value.length === 0)) {
    return (
      <p class="tasks-none">
        No tasks yet. Add some of ours, <a href="#teach.write">write your own</a>, or copy{' '}
        <a href="#teach.ready">a ready homework</a>. To edit a saved assignment, drop its file here.
      </p>
    );
  }

  // Students get our exercises first, then the teacher's own, and then the coding steps.
  const [codeRows, otherRows] = [true, false].map((isCode) =>
    rowsOf(ASSIGNABLE.filter(({ kind }) => (kind === 'code') === isCode)),
  );
  return (
    <div class="task-group">
      {otherRows}
      {CHAPTERS.map(({ id }) => (
        <ReplicaRows key={id} chapter={id} />
      ))}
      <OwnRows beforeSteps={codeRows} />
    </div>
  );
}

function TaskPicker() {
  const shown = ASSIGNABLE.filter(({ kind }) => filter.value === null || kind === filter.value);
  const chapters = CHAPTERS.filter(
    ({ id }) => showsReplicaRows(id) || shown.some(({ topic }) => topic === id),
  );

  return (
    <>
      <Own />
      <KindFilter
        label="Kind of task"
        kinds={['lesson', 'exercise', 'replica', 'puzzle', 'what-if', 'code']}
        chosen={filter.value}
        choose={(kind) => (filter.value = kind)}
      />
      {chapters.map(({ id, title }) => (
        <Chapter key={id} id={id} title={title} activities={shown.filter(({ topic }) => topic === id)} />
      ))}
    </>
  );
}

/** The many "What if?" questions would bury the other tasks, so they are folded unless the filter asks for them. */
function Chapter({
  id: chapter,
  title,
  activities,
}: {
  id: ChapterId;
  title: string;
  activities: Activity[];
}) {
  const folded = filter.value === null ? activities.filter(({ kind }) => kind === 'what-if') : [];
  const listed = activities.filter((activity) => !folded.includes(activity));
  const chosen = folded.filter(({ id }) => taskFor(id)).length;
  const summary = plural(folded.length, '“What if?” question');

  return (
    <fieldset class="task-group">
      <legend>{title}</legend>
      {rowsOf(listed)}
      {showsReplicaRows(chapter) && <ReplicaRows chapter={chapter} />}
      {folded.length > 0 && (
        <details class="task-folded">
          <summary>{chosen > 0 ? `${summary}, ${chosen} chosen` : summary}</summary>
          {rowsOf(folded)}
        </details>
      )}
    </fieldset>
  );
}

const rowsOf = (some: Activity[]) => some.map((activity) => <Row key={activity.key} activity={activity} />);

function Row({ activity }: { activity: Activity }) {
  switch (activity.kind) {
    case 'lesson':
      return <LessonRow activity={activity} />;
    case 'exercise':
      return <ExerciseRow activity={activity} />;
    case 'puzzle':
      return <PuzzleRow activity={activity} />;
    case 'what-if':
      return <WhatIfRow activity={activity} />;
    case 'code':
      return <StepRow activity={activity} />;
    case 'read':
    case 'repair':
    case 'replica':
    case 'scenario':
      return null;
  }
}
