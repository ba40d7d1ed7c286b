/** Adds the facts of a replay to the reports about a test. `recorded/focus.rs` in the core says what to look at. */
import { realpathSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { FullReport, ReportPlan, TestExplanation } from '../../../src/engine/pkg/raft_playground.js';
import { reportFacts } from '../../../runtimes/asked-run';
import type { Workspace } from '../../go/workspace';
import { shortPath } from '../../search/paths';
import { Failure } from '../../status';
import type { Analysis } from '../explain/analyze';
import { rememberGoFailure, withExplanation, type GoFailure } from './failure';
import { GoReplay } from './replay';

/** Each report takes one or two replays. */
const MAX_REPORTS = 2;

/** Changes the explanation's reports, and makes this the failure that `show` asks about. */
export async function addFacts(
  { explanation, plans }: Analysis,
  unexplained: GoFailure,
  workspace: Workspace,
  signal: AbortSignal | undefined,
): Promise<void> {
  const failure = withExplanation(unexplained, explanation);
  const planned = plans.slice(0, MAX_REPORTS);

  try {
    let replay: GoReplay | undefined;
    for (const [nth, plan] of planned.entries()) {
      if (plan === undefined) continue;

      replay ??= await GoReplay.of(failure, workspace, signal);
      await addToReport(explanation.reports[nth]!.report, plan, replay);
    }
    failure.replicas = replay?.replicas;
  } catch (thrown) {
    if (signal?.aborted || !(thrown instanceof Failure)) throw thrown;
    explanation.notChecked.push(
      `How often each line ran: ${thrown.message.split('\n')[0]!.replace(/[.:]$/, '')}.`,
    );
  }

  if (!rememberGoFailure(failure)) dropQuestions(explanation);
  else addFolder(explanation, failure.folder);
}

async function addToReport(report: FullReport, plan: ReportPlan, replay: GoReplay): Promise<void> {
  const excerpts = [];
  const next = [];
  let hasBlockers = false;

  for (const { focus, isGuess } of plan.parts) {
    if (isGuess && hasBlockers) continue;

    const facts = await reportFacts(replay.asked(focus.filter), focus);
    hasBlockers ||= facts.blockers.length > 0;
    excerpts.push(...facts.blockers, ...(isGuess && hasBlockers ? [] : facts.excerpts));
    if (next.length === 0) next.push(...facts.next);
  }

  report.excerpts = [...excerpts, ...plan.uncounted];
  report.next = [...next, ...plan.next];
}

/** `show` only finds a failure by itself if that is in or below the current folder. */
function addFolder({ reports }: TestExplanation, folder: string): void {
  if (join(folder, sep).startsWith(join(realpathSync('.'), sep))) return;

  for (const question of reports.flatMap(({ report }) => report.next ?? []))
    question.arguments.push('--folder', shortPath(folder));
}

function dropQuestions({ reports }: TestExplanation): void {
  for (const { report } of reports) delete report.next;
}
