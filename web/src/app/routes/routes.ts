/** The fragments that open something other than a shared run. The manual links to them. */
import { computed } from '@preact/signals';
import { expandAssignmentTask, openAssignmentTask } from '../../state/places/assignment-task';
import { activities } from '../../state/learner/learning';
import { importOrNotify } from '../../state/browser/parts';
import { filterPractice, practiceFilter, WHAT_IF_QUESTIONS } from '../../state/places/practice-filter';
import {
  puzzleAddress,
  requestPuzzles,
  showPuzzleAddress,
  type PuzzleRequest,
} from '../../state/places/puzzles';
import { chooseTeachPart, TEACH_ADDRESSES, teachPart, type TeachPart } from '../../state/places/teach-part';
import { replicaAddress, rulesAddress, showInPlace, whatIfAddress } from '../../state/places/what-if';
import { openPlace, showPlace, type PlaceName } from '../../ui/dialogs';
import { comparePanel, openCompare } from '../../panels/compare/load';
import { LINKED_CHAPTERS, openGallery } from '../../panels/gallery/open';
import { leaveTask } from '../../panels/tasks/leave-task';
import { debuggerPart, programs } from '../../panels/programs';
import { workbench, closeWorkbench } from '../../panels/layout/workbench';

/** `rest` is what follows the route's name and its dot. A newer navigation aborts `cancel`. */
type Open = (rest: string, fragment: string, cancel: AbortSignal) => unknown;

/** A name that ends in a dot matches every fragment that starts with it. */
const ROUTES: Record<string, Open> = {
  '#learn': openLearn,
  '#learn.': openLearn,
  '#rules': openRules,
  '#rules.': openRules,
  '#play': openFreePlay,
  '#play.': async (tool) => (await importOrNotify(() => import('./stage-tools')))?.openStageTool(tool),
  '#compare': openCompare,
  '#compare.': async (_, link, cancel) => (await comparePanel())?.openCompareLink(link, cancel),
  '#challenges': () => showPlace('practice'),
  '#debug': openDebug,
  '#debug.': openDebug,
  '#lesson.': async (target, _, cancel) => (await activitiesUnless(cancel))?.openLesson(target),
  '#exercise.': async (id, _, cancel) => (await activitiesUnless(cancel))?.openExercise(id),
  '#step.': async (id, _, cancel) => (await activitiesUnless(cancel))?.openStep(id),
  '#course.': async (_, link) =>
    (await importOrNotify(() => import('../../panels/tasks/assignment')))?.openAssignmentLink(link),
  '#gallery': () => showPlace('gallery'),
  '#gallery.': (chapter) => openGallery(LINKED_CHAPTERS.get(chapter)),
  '#scenario.': async (id, _, cancel) =>
    (await importOrNotify(() => import('./bundled-link')))?.openBundled(id, cancel),
  '#course-tests': () => showPlace('grader'),
  '#puzzles': (_, link) => openPuzzles(link, { show: 'drawing' }),
  '#puzzle.': (_, link) => openPuzzles(link, { show: 'link', fragment: link }),
  '#practice': openPractice,
  '#practice.': openPractice,
  '#exam': (_, link) => openPuzzles(link, { show: 'exam' }),
  '#repair.': (_, link) => openPuzzles(link, { show: 'repair' }),
  '#what-if': listWhatIfQuestions,
  '#what-if.': openWhatIf,
  '#replica': openReplica,
  '#replica.': openReplica,
  '#teach': openTeach,
  '#teach.': openTeach,
  '#write': openWrite,
  '#program.': async (_, link) => (await programs())?.openProgramLink(link),
  '#logs': openLogs,
  // `raft-playground open` and `raft-playground test --open` make these two.
  '#go.': async (secret) => (await programs())?.openServed(secret),
  '#test.': async (secret) =>
    (await importOrNotify(() => debuggerPart('servedTest')))?.openServedTest(secret),
};

/** The fragment that opens each place as it is now. */
const VIEWS: Record<PlaceName, () => string> = {
  practice: () => (practiceFilter.value.kindName === WHAT_IF_QUESTIONS.kindName ? '#what-if' : '#challenges'),
  debug: () => '#debug',
  lessons: () => (openAssignmentTask.value === null ? '#learn' : `#learn.${openAssignmentTask.value}`),
  rules: () => rulesAddress.value,
  gallery: () => '#gallery',
  grader: () => '#course-tests',
  puzzles: () => puzzleAddress.value,
  replica: () => replicaAddress.value,
  'what-if': () => whatIfAddress.value,
  teach: () => (teachPart.value === null ? '#teach' : TEACH_ADDRESSES[teachPart.value]),
};

/** The view that covers the stage; null if there is none. */
export const openView = computed(() => {
  const name = openPlace.value;
  return name && { name, address: VIEWS[name]() };
});

/** A function that opens the fragment; null if no route matches it. */
export function routeOf(fragment: string): ((cancel: AbortSignal) => unknown) | null {
  const name = /^#[^.]*\.?/.exec(fragment)?.[0] ?? '';
  const open = ROUTES[name];
  return open ? (cancel) => open(fragment.slice(name.length), fragment, cancel) : null;
}

/** Whether the fragment opens a lesson or an exercise. */
export const isActivityAddress = (fragment: string): boolean => /^#(lesson|exercise)\./.test(fragment);

async function activitiesUnless(cancel: AbortSignal): ReturnType<typeof activities> {
  const loaded = await activities();
  return cancel.aborted ? null : loaded;
}

function openLearn(task: string): void {
  expandAssignmentTask(task || null);
  showPlace('lessons');
}

async function openFreePlay(): Promise<void> {
  if (workbench.peek()?.isDebug || workbench.peek()?.hidesStage?.()) closeWorkbench();
  await leaveTask();
}

async function openWrite(): Promise<void> {
  await leaveTask();
  (await programs())?.openProgram();
}

async function openLogs(): Promise<void> {
  await leaveTask();
  (await importOrNotify(() => import('../../panels/sources/open')))?.openLogsPanel();
}

async function openDebug(choice: string): Promise<void> {
  if (choice !== 'program' && choice !== 'go') {
    showPlace('debug');
    return;
  }

  await leaveTask();
  if (choice === 'go') (await programs())?.explainGo();
  else await (await programs())?.openOwn();
}

function openPuzzles(address: string, request: PuzzleRequest): void {
  showPuzzleAddress(address);
  requestPuzzles(request);
  showPlace('puzzles');
}

function openPractice(wanted: string, address: string): void {
  const question = (['possible', 'winners', 'safe'] as const).find((known) => known === wanted);
  openPuzzles(address, { show: 'practice', question });
}

function listWhatIfQuestions(): void {
  filterPractice(WHAT_IF_QUESTIONS);
  showPlace('practice');
}

function openWhatIf(_: string, address: string): void {
  showInPlace('whatIf', address);
  showPlace('what-if');
}

function openReplica(_: string, address: string): void {
  showInPlace('replica', address);
  showPlace('replica');
}

function openRules(_: string, address: string): void {
  showInPlace('rules', address);
  showPlace('rules');
}

function openTeach(wanted: string): void {
  const parts = Object.keys(TEACH_ADDRESSES) as TeachPart[];
  chooseTeachPart(parts.find((part) => TEACH_ADDRESSES[part] === `#teach.${wanted}`) ?? null);
  showPlace('teach');
}
