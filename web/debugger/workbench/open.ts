/** Opens the workbench: as it was left, or with files or a link. No new program runs until a person presses Run. */
import { computed, effect, untracked } from '@preact/signals';
import type { BadInput } from '../../src/engine/protocol/protocol';
import { readStep, type CodingStep } from '../../src/grading/steps';
import { gatherFolder, describeLeftOut, type Gathered } from '../runtimes/gather';
import { languageOf, type Language, type Program } from '../../src/files/program';
import { programIn, withFiles } from '../../src/share/program-files';
import { Loading } from '../../src/ui/loading';
import { onDemand } from '../../src/ui/on-demand';
import { workbench, openWorkbench, showRunNote, linkPlacesWith } from '../../src/panels/layout/workbench';
import { isGuided } from '../../src/state/places/activity-card';
import type { AssignmentStep } from '../../src/share/assignment';
import {
  readProgramFile,
  readProgramLink,
  UNPLAYED,
  type SharedProgram,
} from '../../src/share/shared-program';
import { DESTINATIONS } from '../../src/site/destinations';
import { notify, notifyError } from '../../src/state/browser/notices';
import { importOrNotify } from '../../src/state/browser/parts';
import { storeCodingLanguage } from '../../src/state/learner/coding-language';
import type { WorkRecord } from '../../src/state/learner/program-records';
import { rememberStep } from '../../src/state/learner/step-titles';
import {
  askWhichVersion,
  availableFor,
  change,
  draft,
  dropVersionQuestion,
  isSameCode,
  loaded,
  postponed,
  reopen,
  replace,
  whenStored,
} from './draft';
import { emptyStage, refillUnless } from './empty-stage';
import { forgetRun, onStage } from './running';
import { followAgain, followBuilds } from './go/served';
import { programIn as programInFile, stepKey, type Work } from './storage/work';
import {
  add,
  addDated,
  flush,
  openWork,
  remove,
  switchWork,
  sync,
  workOnStep,
  works,
  worksOnStep,
} from './storage/works';
import { studentOf, type Owner } from '../../src/lessons/answers/owner';
import { isAvailable, ownerOfStep } from './storage/owned';
import { chooseGo, choosePath, showOverview, showTab, tab } from './panes';

const BENCH = {
  name: 'Your program',
  isDebug: true,
  address: DESTINATIONS.write.address,
  Panel: onDemand(() => import('./frame/workbench').then((m) => m.Workbench), importOrNotify, Loading),
  Overlay: onDemand(() => import('./beside').then((m) => m.OnStage)),
};

showRunNote(onDemand(() => import('./beside').then((m) => m.OutdatedRun)));
linkPlacesWith(onDemand(() => import('./walk/place').then((m) => m.PlaceLink)));

/** The name of the code that is in view beside the stage. A lesson keeps the stage for its own run. */
const codeInView = computed(() =>
  workbench.value === BENCH && tab.value !== 'Overview' && !isGuided.value ? draft.value?.main : undefined,
);

effect(() => {
  const main = codeInView.value;
  if (main !== undefined) void emptyStage(main, () => codeInView.peek() === main && onStage.peek() === null);
});
refillUnless(() => workbench.value === BENCH && draft.value !== null);

// The editor must not keep the code of the previous student or assignment.
effect(() => {
  const work = openWork.value;
  if (work === null || isAvailable(work)) return;

  untracked(() => {
    forgetRun();
    const own = availableFor(work);
    if (own) reopen(own);
    else switchWork(null);
  });
});

export function openProgram(): void {
  openWorkbench(BENCH);
}

export function openSteps(): void {
  showOverview('learn');
  openProgram();
}

/** Opens the bugs of the user's own program, or else asks for one. */
export async function openOwn(): Promise<void> {
  await loaded;
  const program = draft.peek();
  choosePath('own');
  showTab(program !== null && program.step === undefined ? 'Bugs' : 'Overview');
  openProgram();
}

export async function openBundledStep(step: CodingStep, language: Language): Promise<void> {
  const { openStep } = await import('./steps/stepping');
  await whenStored(() => openStep(step, language));
  openProgram();
}

/** Opens the Raft that `raft-playground open` serves, and runs it. */
export function openServed(secret: string): void {
  followBuilds(secret, (open) => void switchTo(open).then(openProgram));
}

followAgain();

export function explainGo(): void {
  chooseGo(true);
  showOverview('own');
  openProgram();
  notify('The page cannot compile Go. One command on your machine builds your Raft and opens it here.');
}

/** Opens the program among these files, each named by its path. `environments` are folders that were not read. */
export async function openSources(files: readonly File[], environments: readonly string[]): Promise<void> {
  const all = files.map((file) => ({ path: file.name, content: file }));
  const gathered = await gatherFolder(all, environments);
  if ('place' in gathered) {
    notifyError(gathered);
    return;
  }
  await switchTo(() => openGathered(gathered));
}

function openGathered({ main, texts, leftOut }: Gathered): void {
  const before = draft.peek();
  const updated = before && !before.go ? withFiles(before, texts) : null;
  const program = updated ?? programIn(texts, main);
  if ('place' in program) {
    notifyError(program);
    return;
  }
  if (!updated) forgetRun();
  replace(program, true);
  openProgram();
  if (Object.keys(program.files).length > texts.size)
    notify(`Opened ${[...texts.keys()].join(', ')}. The program’s other files are unchanged.`);
  const notice = describeLeftOut(leftOut);
  if (notice !== null) notify(notice);
}

export async function openProgramFile(text: string, name?: string): Promise<boolean> {
  const read = readProgramFile(text);
  const isCodeOfStep = 'files' in read && read.step !== undefined && read.typed === true;
  if (!isCodeOfStep) return openShared(read, name);

  await switchTo(() => takeAsCodeOfStep(read));
  return true;
}

/** Stores a file's program as the student's code for its step. Other code for that step stays until the student chooses. */
function takeAsCodeOfStep(program: SharedProgram): void {
  const owner = ownerOfStep(program.step);
  const [here] = worksOnStep(program.step, owner);
  const differs = here !== undefined && !isSameCode(here.program.peek()!, program);

  if (differs) {
    addDated(program, owner, here.changedAt - 1);
  } else {
    add(program, true, owner);
    storeCodingLanguage(languageOf(program));
  }

  show(program);
  if (differs) askWhichVersion({ here, ofFile: openWork.peek()! });
  else dropVersionQuestion();
}

export const openProgramLink = async (fragment: string): Promise<boolean> =>
  openShared(await readProgramLink(fragment));

async function openShared(shared: SharedProgram | BadInput, name?: string): Promise<boolean> {
  if (!('files' in shared)) {
    notifyError(shared, name);
    return false;
  }
  // A saved version must not pass for the folder that `open` follows.
  delete shared.go?.origin;

  if (isStarterOfStep(shared) && typeof shared.step === 'object') {
    const step = readStep(shared.step);
    if (!('place' in step)) rememberStep(step, shared.files);
  }

  await switchTo(() => {
    const own = isStarterOfStep(shared) ? workOnStep(shared.step, shared.main) : undefined;
    if (own && !isSameCode(own.program.peek()!, shared)) continueStep(own, shared);
    else show(shared);
  });
  return true;
}

/** Opens this very program, even if the user has their own code for its step. */
export const openExactly = (program: SharedProgram): Promise<void> => switchTo(() => show(program));

async function switchTo(open: () => void): Promise<void> {
  await whenStored(open);
  // The draft could not be stored. Show the workbench, which asks the user what to do with it.
  if (postponed.peek()) openProgram();
}

function show(program: SharedProgram): void {
  forgetRun();
  replace(program);
  if (program.test?.fault !== undefined) showTab('Bugs');
  else if (program.test?.report !== undefined) showTab('Progress');
  openProgram();
}

/** Tells a teacher's step from someone's solution of it, or from a failure in it. */
const isStarterOfStep = ({ step, typed, test, actions }: SharedProgram): boolean =>
  step !== undefined && typed !== true && test === null && actions.length === 0;

function continueStep(own: Work, starter: SharedProgram): void {
  forgetRun();
  reopen(own);
  // The teacher may have corrected the text or the check.
  change({ step: starter.step });
  openProgram();
  notify('You have worked on this step before, so we opened your code.', 'info', {
    text: 'Open the original',
    press: () => void openExactly(starter),
  });
}

/** The code that the student edited last for a step, in any language. A bundled step goes by its id. */
export async function codeOfStep(
  step: string | Pick<CodingStep, 'id' | 'title'>,
  owner: Owner,
): Promise<(Program & { changedAt: number }) | null> {
  await loaded;
  await sync();

  const [latest] = worksOnStep(step, owner);
  return latest ? { ...latest.program.peek()!, changedAt: latest.changedAt } : null;
}

/** Stores submitted code as its owner's latest for a step, without running it. */
export async function storeCodeOfStep(
  step: AssignmentStep,
  { main, files }: Program,
  owner: Owner,
): Promise<void> {
  await loaded;
  const settings =
    'id' in step ? { ...UNPLAYED, step: step.id, amongOurs: true } : readProgramFile(step.text);
  if (!('amongOurs' in settings)) {
    notifyError(settings);
    return;
  }

  const stored = add({ ...settings, main, files, typed: true }, true, owner);
  // Open the stored code. Otherwise the next keystroke in the editor would make the older code the latest again.
  if (openWork.peek()?.owner === owner && stepKey(draft.peek()?.step) === stepKey(settings.step)) {
    forgetRun();
    reopen(stored);
  }
}

/** Everyone's programs, with the edits that the browser has refused to store. */
export async function allRecords(): Promise<WorkRecord[]> {
  await loaded;
  await sync();
  return works.peek().map(({ record }) => record);
}

/** Adds the programs of a progress file, and replaces none. Returns whether a step already had other code. */
export async function addSavedPrograms(
  saved: readonly { file: string; changedAt: number; owner: Owner }[],
): Promise<boolean> {
  await loaded;
  await sync();

  const before = works.peek();
  let hasTwoVersions = false;
  for (const { file, changedAt, owner } of saved) {
    const program = programInFile(file);
    if (!program || !addDated(program, owner, changedAt) || program.step === undefined) continue;

    hasTwoVersions ||= worksOnStep(program.step, owner).some(
      (work) => before.includes(work) && !isSameCode(work.program.peek()!, program),
    );
  }

  showLatestOfStep();
  await flush();
  return hasTwoVersions;
}

/** Opens the latest code for the open step. Otherwise the next keystroke would make the older code the latest again. */
function showLatestOfStep(): void {
  const open = openWork.peek();
  const step = draft.peek()?.step;
  const latest = open && step !== undefined ? worksOnStep(step, open.owner)[0] : undefined;
  if (!latest || latest === open) return;

  forgetRun();
  reopen(latest);
}

/** Deletes all of a student's programs. False if one is left. */
export async function removeCodeOf(student: string): Promise<boolean> {
  await loaded;
  await sync();

  const isOwn = (work: Work): boolean => studentOf(work.owner) === student;
  for (const work of works.peek().filter(isOwn)) {
    if (work === openWork.peek()) forgetRun();
    await remove(work);
  }
  return !works.peek().some(isOwn);
}
