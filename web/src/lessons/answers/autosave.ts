/**
 * Keeps the open exercise and its stored draft in step. The first effect saves the draft as the student works. The
 * second reloads the exercise when another tab changes the draft, or another student takes over.
 */
import { batch, computed, effect, untracked } from '@preact/signals';
import { playing } from '../../state/run/run';
import { exercise, studentName, type CurrentExercise } from '../state/current';
import { currentDraft, isDraftStale, seenWork } from '../exercise/draft';
import { actsOnRun } from '../exercise/kinds/all';
import { reloadExercise } from '../exercise/open';
import { awaitsName, isForCurrentStudent, ownerFor, taskOf } from '../exercise/owner';
import { isOpening } from '../exercise/stage';
import { storeDraft, storedDraft, workIn, type ExerciseDraft } from './exercise-draft';

/** Null while an exercise is opening, and for an author's preview (which has `back`), because that has no draft. */
const trackedExercise = computed(() => (isOpening.value || exercise.value?.back ? null : exercise.value));

/** Changes if the name or the owner does, or any tab's work on the exercise. */
const storedState = computed(
  () =>
    trackedExercise.value &&
    `${studentName.value} ${ownerFor(trackedExercise.value)} ${workIn(storedDraft(taskOf(trackedExercise.value)))}`,
);

/** The draft on screen. The time of a playing run is stored only once it stops or is left. */
let latest: { at: CurrentExercise; draft: ExerciseDraft } | null = null;

/** The draft that this tab last stored. It is not stored again, or an idle tab would undo another tab's progress. */
let lastSavedText = '';

function save(): void {
  if (latest === null) return;
  const { at, draft } = latest;
  const text = JSON.stringify(draft);
  if (text === lastSavedText || isDraftStale(at)) return;

  lastSavedText = text;
  seenWork.set(at, workIn(draft));
  batch(() => storeDraft(taskOf(at), draft));
}

/**
 * Moves the draft's time up to its last action. A new action arrives before the frame that shows it, so the time may
 * lag. Another tab would then open the run before that action, and the next action there would replace it.
 */
function afterLastAction(draft: ExerciseDraft): ExerciseDraft {
  const lastMs = draft.actions?.at(-1)?.at_ms ?? 0;
  return { ...draft, until_ms: Math.max(draft.until_ms ?? 0, lastMs) };
}

effect(() => {
  const at = trackedExercise.value;
  const hasSwitched = latest?.at !== at;

  // `latest` still holds the draft of the exercise that the student has just left.
  if (hasSwitched) untracked(save);

  latest = at && !awaitsName(at) ? { at, draft: currentDraft(at) } : null;
  if (latest === null) return;

  const isEdited = workIn(latest.draft) !== seenWork.get(latest.at);
  if (hasSwitched) lastSavedText = isEdited ? '' : JSON.stringify(latest.draft);
  else if (isEdited && actsOnRun(latest.at)) latest.draft = afterLastAction(latest.draft);

  // While the run plays, its time changes with every frame, so only an edit is saved.
  if (!playing.value || isEdited) untracked(save);
});

/** If reloading fails, the same change is not tried again. */
let lastReload: { at: CurrentExercise; change: string | null } | null = null;

effect(() => {
  const at = trackedExercise.value;
  const change = storedState.value;
  if (at === null || (lastReload?.at === at && lastReload.change === change)) return;

  untracked(() => {
    if (isForCurrentStudent(at) && !isDraftStale(at)) return;
    lastReload = { at, change };
    void reloadExercise(at);
  });
});

if (typeof addEventListener === 'function') {
  addEventListener('pagehide', save);
  // Phones end a hidden page without another event.
  addEventListener('visibilitychange', save);
}
