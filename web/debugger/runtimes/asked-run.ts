/** Asks a failed run, in any language. `crate/programs/src/show` decides what to observe, and what the facts mean. */
import { refusable } from '../../src/engine/core/core';
import {
  AskedCode,
  type LostWrite,
  type NextQuestion,
  type ReplayFacts,
  type ReplayWatch,
  type ReportFacts,
  type ReportFocus,
  type RunAnswer,
  type RunOutline,
  type RunQuestion,
  type UncountedBug,
  type WritePath,
} from '../core/pkg/raft_debugger.js';

export interface AskedRun extends RunOutline {
  /** Throws if the replay's trace hash differs from the run's. */
  replay(watch: ReplayWatch): Promise<ReplayFacts>;
}

/** Says what is wrong with a question. */
export interface Unanswered {
  error: string;
}

const codeOf = ({ sites, files, replicas, end, isCut = false }: AskedRun) =>
  new AskedCode({ sites, files, replicas, end, isCut });

export async function answer(run: AskedRun, question: RunQuestion): Promise<RunAnswer | Unanswered> {
  const code = codeOf(run);
  try {
    const watch = refusable(() => code.watch(question))();
    if ('refused' in watch) return { error: watch.refused.message };

    return code.answer(question, await run.replay(watch.answer));
  } finally {
    code.free();
  }
}

export async function reportFacts(run: AskedRun, focus: ReportFocus): Promise<ReportFacts> {
  const code = codeOf(run);
  try {
    return code.report(focus, await run.replay(code.watch_report(focus)));
  } finally {
    code.free();
  }
}

/** The questions that get the facts of `reportFacts`. This takes no replay. */
export function questionsFor(run: AskedRun, focus: ReportFocus): NextQuestion[] {
  const code = codeOf(run);
  try {
    return code.questions_for(focus);
  } finally {
    code.free();
  }
}

export async function pathOfWrite(run: AskedRun, lost: LostWrite): Promise<WritePath | undefined> {
  const code = codeOf(run);
  try {
    return code.path(lost, await run.replay(AskedCode.watch_path(lost)));
  } finally {
    code.free();
  }
}

/** The facts for each part of a report about a broken rule or a stall. */
export async function bugFacts(run: AskedRun, bug: UncountedBug): Promise<ReportFacts[]> {
  const code = codeOf(run);
  try {
    const facts: ReportFacts[] = [];
    for (let part = code.part_of_bug(bug, 0); part; part = code.part_of_bug(bug, facts.length))
      facts.push(code.report(part, await run.replay(code.watch_report(part))));
    return facts;
  } finally {
    code.free();
  }
}
