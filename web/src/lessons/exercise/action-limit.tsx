/** What an exercise's card says at a dead end, or once a practice run has gone past their limit. */
import { useEffect, useState } from 'preact/hooks';
import { undo } from '../../state/run/moment';
import { changes } from '../../state/run/run';
import type { CurrentExercise } from '../state/current';
import { explainRun } from './check';
import { actsOnRun } from './kinds/all';
import { allowsPractice } from './owner';
import { goalProgress } from './verdict';
import { useScrolledIntoView } from '../card/scrolled-into-view';

export function ActionLimit({ exercise }: { exercise: CurrentExercise }) {
  const progress = goalProgress.value;
  const isReached = progress?.met.every(Boolean) === true;
  const used = actsOnRun(exercise) ? (progress?.used ?? 0) : 0;
  const isUsedUp = used > 0 && used === exercise.budget?.actions;

  const [isDeadEnd, setDeadEnd] = useState(false);
  useEffect(() => {
    setDeadEnd(false);
    if (!isUsedUp || isReached) return undefined;

    let isCurrent = true;
    void explainRun(exercise).then((explained) => {
      if (isCurrent) setDeadEnd(explained?.missing?.needsAction === true);
    });
    return () => void (isCurrent = false);
  }, [exercise, isUsedUp, isReached, changes.value]);

  const canPractice = allowsPractice(exercise);
  if (progress?.refused && canPractice) {
    const title = isReached ? 'You reached the goal in a practice run.' : 'Practice run.';
    return <Note title={title} text="It is past the limit on actions, so it won’t count or be submitted." />;
  }

  if (progress?.refused) {
    return (
      <p class="refused" role="alert">
        {progress.refused}
      </p>
    );
  }

  if (progress?.deadEnd) return <Note title="Dead end." text={progress.deadEnd} />;
  if (!isDeadEnd) return null;

  const offer = canPractice ? ' You can still go on for practice.' : '';
  return <Note title="Dead end." text={`No actions are left, and waiting won’t reach the goal.${offer}`} />;
}

function Note({ title, text }: { title: string; text: string }) {
  const box = useScrolledIntoView(title);

  return (
    <div ref={box} class="action-limit">
      <p role="alert">
        <b>{title}</b> {text}
      </p>
      <button onClick={() => void undo()}>Undo</button>
    </div>
  );
}
