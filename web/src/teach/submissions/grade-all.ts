/** Grades all submissions in workers, and knows how far that is and whether its results still hold. */
import { batch, computed, signal } from '@preact/signals';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { Result } from '../../grading/results';
import { variesByStudent } from '../../lessons/answers/task';
import { spellingsOf } from '../../share/salt-spellings';
import { beginningOf } from '../../panels/files/dropped';
import { droppedAssignment, earlierTexts, showResults } from '../assignment/graded-assignment';
import { judgeAll } from './judges';
import { awaitingSalt, isBlank, storedSpelling, spellingOfKey } from '../salts/salts';
import { dependsOnSalt } from '../assignment/set-up';
import { gradingSalt, saltError } from './grading-salt';
import { taskTexts, ownTextsNow, linkedBesides } from './task-texts';
import { submittedFiles, chosenResults, gradescopeSubmissionOf } from './submitted-files';
import { readOnly } from '../../state/read-only';

/** The least time between table updates, in ms. */
const TABLE_UPDATE_MS = 250;

/** After an update, grading goes on for this many times as long as the update took. */
const WAIT_PER_UPDATE = 20;

const PROGRESS_STEP = 20;

const state = {
  /** Null unless grading is under way. */
  progress: signal<{ done: number; all: number } | null>(null),
  /** The number of submissions left unjudged after a cancel. */
  notJudged: signal(0),
  /** Exercises that this browser shared by their own link, and that are not otherwise known. By id. */
  linked: signal<ReadonlyMap<string, string>>(new Map()),
  /** The salt that the results were judged with. */
  judgedWith: signal<string | null>(null),
  /** A warning, if the salt used for judging does not match the assignment. */
  wrongSalt: signal<string | null>(null),
};

export const { progress, notJudged, linked, judgedWith, wrongSalt } = readOnly(state);

const judgedTaskTexts = signal<string | null>(null);

/** Whether a task has changed since the results were judged. They must not be shown or exported then. */
export const isOutdated = computed(
  () => judgedTaskTexts.value !== null && judgedTaskTexts.value !== taskTexts.value,
);

const needsSalt = ({ kind, exercise }: Result): boolean => dependsOnSalt(kind) && !linked.value.has(exercise);

/** Whether some submissions were judged without a salt although their assignment may have one. */
export const lacksSalt = computed(
  () =>
    isBlank(gradingSalt.value) &&
    (droppedAssignment.value ?? awaitingSalt()) === null &&
    chosenResults.value.some(needsSalt),
);

/** If every submission that reveals its salt has a different one, the teacher's salt is probably wrong. */
export const allUseAnotherSalt = computed(() => {
  const showing = chosenResults.value.filter(({ kind }) => variesByStudent(kind));
  return showing.length > 0 && showing.every(({ verdict }) => verdict === 'wrong-seed');
});

let cancelling = new AbortController();

/** Judges all submissions, including those already judged with another salt. */
export async function gradeAll(): Promise<void> {
  cancelling.abort();
  const { signal: cancel } = (cancelling = new AbortController());
  const judged: (Result | undefined)[] = [];
  let done = 0;
  const started = performance.now();
  let wait = TABLE_UPDATE_MS;
  let nextUpdate = started + wait;
  const show = (): void =>
    batch(() => {
      showResults(judged.filter((result) => result !== undefined));
      state.progress.value = { done, all: submittedFiles().size };
    });
  show();

  function updateTable(): void {
    const began = performance.now();
    nextUpdate = Infinity;
    show();

    // The page computes and draws the table after this call, so only a later task can tell how long that took.
    setTimeout(() => {
      const ended = performance.now();
      wait = Math.max(TABLE_UPDATE_MS, WAIT_PER_UPDATE * (ended - began));
      nextUpdate = ended + wait;
    });
  }

  state.judgedWith.value = gradingSalt.value;
  judgedTaskTexts.value = taskTexts.value;
  const earlier = earlierTexts.value;
  const key = (droppedAssignment.value ?? awaitingSalt())?.key;
  const spelling =
    key === undefined ? storedSpelling(gradingSalt.value) : await spellingOfKey(key, gradingSalt.value);
  const saltProblem = saltError(spelling);
  const texts = await ownTextsNow();
  const byLink = await linkedBesides(texts);

  // A newer call may have taken over.
  if (cancel !== cancelling.signal) return;

  state.wrongSalt.value = saltProblem;
  state.linked.value = byLink;
  const jobs = [...submittedFiles()].map(([name, dropped]) => ({ name, text: () => beginningOf(dropped) }));
  const judging = {
    salts: spellingsOf(gradingSalt.value, spelling),
    own: texts,
    earlier,
    linked: linked.value,
    cancel,
    judged: (index: number, result: Result) => {
      const gradescope = gradescopeSubmissionOf(result.file);
      if (gradescope) result.gradescope = gradescope;
      judged[index] = saltProblem !== null && needsSalt(result) ? unsalted(result) : result;
      done += 1;

      // The last result updates the table anyway, so an update shortly before it would only cost time.
      const now = performance.now();
      const timeLeft = ((now - started) / done) * (submittedFiles().size - done);
      if (now >= nextUpdate && timeLeft > wait) updateTable();
      else if (done % PROGRESS_STEP === 0) state.progress.value = { done, all: submittedFiles().size };
    },
  };
  await judgeAll(jobs, judging, () => new CoreWorker());
  if (cancel !== cancelling.signal) return;
  batch(() => {
    show();
    state.progress.value = null;
    state.notJudged.value = submittedFiles().size - done;
  });
}

/** A verdict under the wrong salt says nothing about the student. */
const unsalted = (result: Result): Result => ({
  ...result,
  verdict: 'unjudged',
  reason: 'its assignment has a different salt, or none',
  score: 0,
  parts: [],
});

export function cancel(): void {
  cancelling.abort();
}

/** Stops grading, and shows none of the results that are still on their way. */
export function abandonGrading(): void {
  cancelling.abort();
  // A new controller marks the running call as stale. Otherwise it would show its results again.
  cancelling = new AbortController();

  batch(() => {
    state.notJudged.value = 0;
    state.progress.value = null;
    state.wrongSalt.value = null;
    state.judgedWith.value = null;
    judgedTaskTexts.value = null;
  });
}
