/** The search panel of the draft: runs searches on it, and puts their bugs on the stage. */
import { computed } from '@preact/signals';
import { loadCoreOnPage } from '../../core/on-page';
import type { TrialJob } from '../../core/pkg/raft_debugger.js';
import { variablesIn } from '../../../src/engine/playback/variables';
import { withCounts } from '../../grading/check/counted-bug';
import { basicsSetup } from '../../grading/check/cs3700';
import { foundIn, replayOf, type FoundSchedule } from '../../grading/found-schedule';
import { fingerprintOf, codeIn, type Program } from '../../../src/files/program';
import { fullReportOf, spanOf } from '../../grading/full-report';
import { headingOf } from '../../../src/grading/report';
import { blamedPlace } from '../../grading/report';
import {
  planFor,
  searchProgram,
  type ProgramBug,
  type SearchHooks,
  type SearchPlan,
} from '../../grading/search-program';
import { Sandbox } from '../../runtimes/sandbox/sandbox';
import { protocolOf } from '../../protocols/protocols';
import { SearchPanel } from '../../../src/search/search-panel';
import { openDiagramAt } from '../../../src/state/inquiries/diagram';
import type { Pool } from '../../../src/workers/pool';
import { draft } from '../draft';
import { onStage, openSchedule, share } from '../running';
import { PlaceLink } from '../walk/place';

const files = computed(() => draft.value?.files);

/** Names the code in the editor. An undo brings the earlier name back. */
export const version = computed(() => (files.value ? fingerprintOf(files.value) : ''));

/** The code that each bug was found in, if that is known. */
export const codeOf = new WeakMap<FoundSchedule, { files: Program['files']; version: string }>();

export const isOfThisCode = (found: FoundSchedule): boolean => codeOf.get(found)?.version === version.value;

export const isOnStage = (found: FoundSchedule | null): boolean =>
  found !== null && onStage.value?.program.actions === found.actions;

export async function runSearch(pool: Pool<Sandbox>, plan: SearchPlan, hooks: SearchHooks) {
  const program = codeIn(draft.peek()!);
  const code = { files: program.files, version: version.peek() };
  await loadCoreOnPage();
  const trial = (sandbox: Sandbox, job: TrialJob) => sandbox.trial(program, job);
  const onBugs = (bugs: ProgramBug[]): void => {
    for (const { found } of bugs) codeOf.set(found, code);
    hooks.onBugs?.(bugs);
  };

  // Among our replicas or in a coding step, the program's own milestones explain nothing.
  const { protocol } = plan;
  const hasBasics = protocol.name === 'course' && !protocol.amongOurs && protocol.variables !== undefined;
  const basics = () => pool.run((sandbox) => sandbox.milestones(basicsSetup(program), 0));

  // A coding step keeps its short report.
  const hasCounts = protocol.name === 'course' && protocol.variables !== undefined;
  const count = (found: FoundSchedule) =>
    withCounts(found, program, (...args) => pool.run((sandbox) => sandbox.annotate(...args)));

  return searchProgram(pool, trial, plan, {
    ...hooks,
    onBugs,
    ...(hasCounts && { count }),
    ...(hasBasics && { basics }),
  }).catch((cause: unknown) => {
    throw new Error(`${headingOf('not tried')}: ${(cause as Error).message}`, { cause });
  });
}

export const runAgain = (pool: Pool<Sandbox>, again: FoundSchedule) =>
  runSearch(pool, planFor(again, variablesIn(draft.peek()!.meanings)), { again, rechecks: again.fault });

/** The editor marks the line with the mistake, which need not be the line at which the bug surfaced. */
function atCause(fault: FoundSchedule['fault']): FoundSchedule['fault'] {
  const place = blamedPlace(fault);
  return place ? { ...fault, place } : fault;
}

export const searchPanel = new SearchPanel<Sandbox, FoundSchedule>({
  name: 'program',
  spawn: () => new Sandbox(),
  show: (found) =>
    openSchedule(
      replayOf(found, codeOf.get(found)?.files),
      isOfThisCode(found) ? atCause(found.fault) : null,
    ),
  isShown: isOnStage,
  rerun: runAgain,
  version: () => files.value,
  share,
  isFile: () => draft.value?.go !== undefined,
  fits: (test) => protocolOf(test) === protocolOf(draft.value),
  linkTo: (place) => <PlaceLink place={place} quotes />,
});

// The diagram of a found schedule opens on the messages that explain its bug.
onStage.subscribe((stage) => {
  const found = stage && foundIn(stage.program);
  if (!found) return;
  const zoom = (): void => {
    const report = fullReportOf(found);
    if (report) openDiagramAt({ player: stage.player, ...spanOf(report) });
  };
  loadCoreOnPage().then(zoom, () => null);
});
