/** Opens and checks the steps of "Write Raft", and remembers which are solved. */
import { computed, signal } from '@preact/signals';
import { fileOfStep, readStep, stepVersionOf, type CodingStep } from '../../../src/grading/steps';
import { planOf, starterOf } from '../../grading/step-code';
import type { Language, Program } from '../../../src/files/program';
import { storePassedCode, migrateCode, passedCodeOf } from '../../../src/lessons/answers/code';
import { isSameJson } from '../../../src/lessons/answers/same-json';
import type { CodeTask } from '../../../src/lessons/answers/task';
import { solveCodeStep, solvedCodeSteps } from '../../../src/lessons/path/code-steps';
import { room } from '../../../src/state/browser/screen-size';
import { bundledTests } from '../../../src/state/controls/grader';
import { readOnly } from '../../../src/state/read-only';
import { plural } from '../../../src/ui/format';
import { change, draft, reopen, replace } from '../draft';
import { searchPanel } from '../checks/panel';
import { searchDraft } from '../checks/search';
import { forgetRun, leaveStage, openSchedule } from '../running';
import { areOutdated, results, runTests } from '../checks/testing';
import { ownerOfStep } from '../storage/owned';
import { earlierWorksOnStep, openWork, workOnStep } from '../storage/works';
import { studentOf, type Owner } from '../../../src/lessons/answers/owner';
import { loadInEditor, showTab, tab } from '../panes';

export const solved = computed(() => solvedCodeSteps());

/** A program names a bundled step by its ID, and carries a teacher's step whole. */
function taskOf(step: unknown, owner: Owner): CodeTask {
  if (typeof step === 'string') return { kind: 'code', owner, id: step };
  const { id, title } = step as CodingStep;
  return { kind: 'code', owner, id, title, ...stepVersionOf(readStep(step)) };
}

openWork.subscribe((work) => {
  const program = work?.program.peek();
  if (work && program?.step) migrateCode(taskOf(program.step, work.owner), program);
});

/** Whether the code in the editor has passed the step's present check, in this visit or an earlier one. */
export const hasPassed = computed(() => {
  const [work, program] = [openWork.value, draft.value];
  if (!work || !program?.step) return false;

  const task = taskOf(program.step, work.owner);
  const passed = passedCodeOf(task);
  return passed !== null && passed.version === task.version && isSameJson(passed.files, program.files);
});

/** What a later step builds on: the code that passed, or else the latest. It may be from another assignment. */
function writtenIn({ id }: CodingStep, language: Language): Program | undefined {
  const main = fileOfStep({ id }, language);
  const works = earlierWorksOnStep(id, main);

  const owners = [ownerOfStep(id), ...works.map(({ owner }) => owner)];
  const passed = owners.flatMap((owner) => passedCodeOf({ kind: 'code', owner, id }) ?? []);
  return passed.find(({ files }) => main in files) ?? works[0]?.program.peek() ?? undefined;
}

const state = {
  showsTask: signal(false),
};

export const { showsTask } = readOnly(state);

// A phone has room for the task or the code.
openWork.subscribe(() => (state.showsTask.value = room.peek() !== 'phone'));

export function toggleTask(): void {
  state.showsTask.value = !showsTask.peek();
}

export function hideTask(): void {
  state.showsTask.value = false;
}

export function openStep(step: CodingStep, language: Language, anew = false): void {
  const own = anew ? undefined : workOnStep(step.id, fileOfStep(step, language));
  const settings = { step: step.id, amongOurs: true, test: null, actions: [] };
  forgetRun();
  if (own) {
    reopen(own);
    change(settings);
  } else {
    const starter = starterOf(step, language, (other) => writtenIn(other, language));
    replace({ ...starter, ...settings, meanings: {} });
  }
  const { main, files } = draft.peek()!;
  loadInEditor({ file: main, line: files[main]!.split('\n').findIndex((line) => line.includes('TODO')) + 1 });
}

export async function check(step: CodingStep): Promise<void> {
  const { main, files, step: named = step.id } = draft.peek()!;
  const { owner } = openWork.peek()!;
  const found = await searchDraft(planOf(step));
  if (found) showTab('Bugs');
  if (found !== null) return;
  if (draft.peek()?.files === files) forgetFailure();
  if (step.courseTests) leaveStage();
  if (step.courseTests && !(await passesCs3700Tests())) return;
  searchPanel.say(
    `Solved: ${plural(step.schedules, 'schedule')}${step.courseTests ? ' and the course’s tests' : ''} passed.`,
    true,
    files,
  );
  storePassedCode(taskOf(named, owner), { main, files });
  solveCodeStep(step.id, studentOf(owner));
  // Show the code at work. The CS 3700 tests take minutes, and the user may be watching something else by then.
  if (draft.peek()?.files === files && !step.courseTests) await openSchedule({ actions: [], now: 0 }, null);
}

/** The last failure is mended. A reload must not show it again. */
function forgetFailure(): void {
  if (draft.peek()!.test?.checks !== undefined) change({ test: null, actions: [], now: 0 });
  if (tab.peek() === 'Bugs') showTab('Code');
}

async function passesCs3700Tests(): Promise<boolean> {
  const [tests, { files }] = [bundledTests.peek(), draft.peek()!];
  change({ amongOurs: false });
  showTab('Tests');
  await runTests(tests, 1);
  const left = tests.filter(({ name }) => areOutdated.peek() || results.peek().get(name)?.tally.passed !== 1);
  if (left.length > 0)
    searchPanel.say(`Not solved: ${plural(left.length, 'test')} from the course did not pass.`, false, files);
  return tests.length > 0 && left.length === 0;
}
