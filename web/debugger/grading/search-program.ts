/** Runs the search on a program. `crate/programs/src/search` decides which jobs it takes. The core must be loaded. */
import { refusable } from '../../src/engine/core/core';
import {
  is_vague,
  ProgramSearch,
  tell_schedule,
  type Recheck,
  type Rechecked,
  type SearchFinding,
  type SearchPlan,
  type SearchState,
  type TrialJob,
  type TrialOutcome,
} from '../core/pkg/raft_debugger.js';
import type { ActionLine } from '../../src/engine/pkg/raft_playground.js';
import type { BadInput } from '../../src/engine/protocol/protocol';
import type { MilestoneResult } from '../runtimes/service';
import { protocolNamed, protocolOf } from '../protocols/protocols';
import type { Closable, Pool } from '../../src/workers/pool';
import { reasonOf } from '../../src/workers/serve';
import type { FoundSchedule, Schedule } from './found-schedule';
import { FAULTS } from '../../src/grading/step-checks';
import { MAY_BE_HIDDEN, type OnProgress } from '../../src/grading/report';
import type { Bug, Report, SearchResult } from './report';
import { notesOn, servesNobody, unfinishedIn, withCause, type Unfinished } from './unfinished';

export type { SearchPlan };

/** How many schedules a search tries unless a person says otherwise. */
export const DEFAULT_SCHEDULES = 300;

export type ProgramBug = Bug<FoundSchedule>;

export type ProgramResult = SearchResult<FoundSchedule> &
  SearchState & { bugs: ProgramBug[]; recheck?: Recheck; wasStopped: boolean };

const SERVES_NOBODY = 'No client gets an ok even without faults, so more schedules would show little.';

export interface SearchHooks {
  onProgress?: OnProgress;
  /** Hears all bugs so far, whenever they change. */
  onBugs?: (bugs: ProgramBug[]) => void;
  /** Runs the milestones that need no fault. The search asks for that only if the program seems unfinished. */
  basics?: () => Promise<MilestoneResult>;
  /** Hears at once that one of them fails. */
  onUnfinished?: (unfinished: Unfinished) => void;
  /** Adds a replay's facts to the evidence of a shrunk bug. */
  count?: (found: FoundSchedule) => Promise<{ found: FoundSchedule }>;
  /** Runs this schedule on the program as it is now, instead of looking for one: see `planFor`. */
  again?: Schedule;
  /** The bug of `again`. The result then has a verdict on this bug alone. */
  rechecks?: Rechecked;
  /** Ends the search at once. Its reason must be an `Error`. */
  signal?: AbortSignal;
}

/** If a worker fails or `signal` aborts, the result has the bugs so far. Without any, this throws the reason. */
export async function searchProgram<Worker extends Closable>(
  pool: Pool<Worker>,
  trial: (worker: Worker, job: TrialJob) => Promise<TrialOutcome>,
  plan: SearchPlan,
  { onProgress, onBugs, basics, onUnfinished, count: countBug, again, rechecks, signal }: SearchHooks = {},
): Promise<ProgramResult> {
  const search = new ProgramSearch(plan, again && { ...again, protocol: plan.protocol });
  // After one worker has failed, the others must not touch the search.
  let hasEnded = false;
  let wasStopped = false;
  let isUnserved = false;
  let hasAskedBasics = false;
  let unfinished: Unfinished | undefined;
  const isOver = (): boolean => hasEnded || signal?.aborted === true;
  const aborted = new Promise<void>((resolve) => signal?.addEventListener('abort', () => resolve()));

  // A bug is still worth its report if the replay fails or is stopped.
  const list = new BugList(onBugs, async (found) => {
    const counted = await Promise.race([countBug?.(found).catch(() => undefined), aborted]);
    return counted ? counted.found.evidence : undefined;
  });

  const attempt = async (worker: Worker, nth: number) => {
    if (isOver()) return true;
    const { tried, shrinking } = search.state();
    onProgress?.(shrinking === undefined ? { tried } : { shrinking });
    const job = search.job(nth);
    const outcome = job && (await trial(worker, job));
    if (outcome && job.plan.purpose === 'Baseline') isUnserved = servesNobody(outcome);
    return isOver() || (outcome && search.take(nth, outcome)) || null;
  };

  const explainIfUnfinished = async (): Promise<void> => {
    const { findings, obstacle } = search.state();
    const hasVagueBug = findings.some(({ bug }) => is_vague(bug));
    if (basics && !hasAskedBasics && !obstacle && (isUnserved || hasVagueBug)) {
      hasAskedBasics = true;
      // The search has its own result, and reports a program that cannot run.
      const result = await Promise.race([basics().catch(() => undefined), aborted]);
      signal?.throwIfAborted();
      unfinished = result ? unfinishedIn(result) : undefined;
      if (unfinished) onUnfinished?.(unfinished);
    }

    // Shrinking a stall in which clients keep retrying takes minutes.
    const wantsMore = plan.exhaustive === true || (plan.ignore ?? []).length > 0 || again !== undefined;
    if (unfinished?.hasLeader && isUnserved && hasVagueBug && !wantsMore) search.stop(SERVES_NOBODY);
  };

  try {
    try {
      for (let count = search.count(); count > 0; count = search.count()) {
        await Promise.race([pool.firstOf(count, attempt), aborted]);
        signal?.throwIfAborted();
        search.advance();
        await explainIfUnfinished();
        await list.update(search.state().findings, unfinished);
      }
    } catch (failure) {
      if (list.bugs.length === 0) throw failure;
      wasStopped = true;
      search.stop(`Reason: ${reasonOf(failure).replace(/\.$/, '')}.`);
    }
    const state = search.state();
    if (again && again.aim === undefined && state.result === 'nothing broke')
      state.notes.unshift(MAY_BE_HIDDEN);
    if (unfinished) state.notes.unshift(...notesOn(unfinished));
    const recheck =
      rechecks && search.recheck({ at: rechecks.at, ...(rechecks.rule && { rule: rechecks.rule }) });
    return {
      ...state,
      found: list.bugs[0]?.found ?? null,
      bugs: list.bugs,
      wasStopped,
      ...(recheck && { recheck }),
    };
  } finally {
    hasEnded = true;
    search.free();
  }
}

type CountedEvidence = (found: FoundSchedule) => Promise<string | undefined>;

/** The bugs in their stored form. A schedule stays the same object while it does not change, so the page can tell which is open. */
class BugList {
  bugs: ProgramBug[] = [];
  readonly #onChange: SearchHooks['onBugs'];
  readonly #count: CountedEvidence;
  /** By the bug's finding and first evidence, so that each bug is replayed once. */
  readonly #counted = new Map<string, string | undefined>();

  constructor(onChange: SearchHooks['onBugs'], count: CountedEvidence) {
    this.#onChange = onChange;
    this.#count = count;
  }

  async #withCounts(found: FoundSchedule): Promise<FoundSchedule> {
    const key = JSON.stringify([found.fault, found.evidence]);
    if (!this.#counted.has(key)) this.#counted.set(key, await this.#count(found));

    const evidence = this.#counted.get(key);
    return evidence === undefined ? found : { ...found, evidence };
  }

  async update(findings: SearchFinding[], unfinished: Unfinished | undefined): Promise<void> {
    const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
    const explained = findings.map((one) =>
      unfinished ? { ...one, bug: withCause(one.bug, unfinished) } : one,
    );
    const bugs: ProgramBug[] = explained.map(
      ({ schedule: { protocol, seed, ...schedule }, bug, inTests, ...listed }) => {
        const found = {
          ...{ seed, ...protocolNamed(protocol.name).fromCore(protocol), ...schedule },
          ...{ fault: bug.finding, ...(bug.consequence && { harm: bug.consequence }) },
          ...(inTests && { inTests }),
          ...(bug.evidence !== undefined && { evidence: bug.evidence }),
        };
        return { found, ...listed };
      },
    );

    for (const bug of bugs) {
      const found = bug.isShrunk ? await this.#withCounts(bug.found) : bug.found;
      bug.found = this.bugs.find((old) => isSame(old.found, found))?.found ?? found;
    }

    if (isSame(bugs, this.bugs)) return;
    this.bugs = bugs;
    this.#onChange?.(bugs);
  }
}

/** The plan that runs a found schedule again. That of a step is run as the step was, without Raft's rules. */
export function planFor(found: Schedule & Partial<Report>, variables: Record<string, string>): SearchPlan {
  const { fault } = found;
  return {
    protocol: protocolOf(found).toCore(found, found.checks?.length ? undefined : variables),
    ...{ faults: [...FAULTS], seeds: 0 },
    ...(fault && { expects: { title: fault.name, function: fault.place?.function } }),
  };
}

/** A line for each action, or the first thing that a run cannot do. Skipping that would make the run look like a fix. */
export function actionLinesOf(found: Schedule): ActionLine[] | BadInput {
  const reply = refusable(tell_schedule)({ ...found, protocol: protocolOf(found).toCore(found) });
  return 'refused' in reply ? reply.refused : reply.answer;
}
