/** Stores the open exercise's draft as the student works, and follows the changes that other tabs make to it. */
import { batch, computed, effect, untracked } from '@preact/signals';
import { playing } from '../../state/run/run';
import { exercise, studentName, type CurrentExercise } from '../state/current';
import { currentDraft, isDraftStale, seenWork } from '../exercise/draft';
import { actsOnRun } from '../exercise/kinds/all';
import { reloadExercise } from '../exercise/open';
import { awaitsName, isForCurrentStudent, ownerFor, taskOf } from '../exercise/owner';
import { isOpening } from '../exercise/stage';
import { storeDraft, storedDraft, workIn, type ExerciseDraft } from './exercise-draft';

/** An author's preview has no draft. */
const tracked = computed(() => (isOpening.value || exercise.value?.back ? null : exercise.value));

/** Changes if the name or the owner does, or any tab's work on the exercise. */
const shared = computed(
  () =>
    tracked.value &&
    `${studentName.value} ${ownerFor(tracked.value)} ${workIn(storedDraft(taskOf(tracked.value)))}`,
);

/** The draft on screen. The time of a playing run is stored only once it stops or is left. */
let latest: { at: CurrentExercise; draft: ExerciseDraft } | null = null;

/** This tab's draft when it was last stored. An idle tab must not move another tab's run back. */
let written = '';

function save(): void {
  if (latest === null) return;
  const { at, draft } = latest;
  const text = JSON.stringify(draft);
  if (text === written || isDraftStale(at)) return;

  written = text;
  seenWork.set(at, workIn(draft));
  batch(() => storeDraft(taskOf(at), draft));
}

/** The stage reports a new action before its frame. A tab that stopped short of it would undo it with its next one. */
function afterLastAction(draft: ExerciseDraft): ExerciseDraft {
  const lastMs = draft.actions?.at(-1)?.at_ms ?? 0;
  return { ...draft, until_ms: Math.max(draft.until_ms ?? 0, lastMs) };
}

effect(() => {
  const at = tracked.value;
  const isAnother = latest?.at !== at;
  if (isAnother) untracked(save);

  latest = at && !awaitsName(at) ? { at, draft: currentDraft(at) } : null;
  if (latest === null) return;

  const isEdited = workIn(latest.draft) !== seenWork.get(latest.at);
  if (isAnother) written = isEdited ? '' : JSON.stringify(latest.draft);
  else if (isEdited && actsOnRun(latest.at)) latest.draft = afterLastAction(latest.draft);
  if (!playing.value || isEdited) untracked(save);
});

/** If reloading fails, the same change is not tried again. */
let attempt: { at: CurrentExercise; change: string | null } | null = null;

effect(() => {
  const at = tracked.value;
  const change = shared.value;
  if (at === null || (attempt?.at === at && attempt.change === change)) return;

  untracked(() => {
    if (isForCurrentStudent(at) && !isDraftStale(at)) return;
    attempt = { at, change };
    void reloadExercise(at);
  });
});

if (typeof addEventListener === 'function') {
  addEventListener('pagehide', save);
  // Phones end a hidden page without another event.
  addEventListener('visibilitychange', save);
}
