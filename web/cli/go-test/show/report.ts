/** Adds the facts of a replay to the reports about a test. `recorded/focus.rs` in the core says what to look at. */
import type { FullReport, NextQuestion, ReportPlan } from '../../../src/engine/pkg/raft_playground.js';
import { reportFacts } from '../../../runtimes/asked-run';
import type { Workspace } from '../../go/workspace';
import { shortPath } from '../../search/paths';
import { askedFromHere } from '../../show/last-failure';
import { Failure } from '../../status';
import type { Analysis } from '../explain/analyze';
import { rememberGoFailure, withExplanation, type GoFailure } from './failure';
import { GoReplay } from './replay';

/** Each report takes up to two replays. */
const MAX_REPORTS = 2;

const FIRST_QUESTION: NextQuestion = {
  arguments: [],
  about: 'the state at the end. Or name a function, a variable or a line',
};

/**
 * Changes the explanation's reports, and makes this the failure that `show` asks about. If no report ends with questions,
 * this returns one to begin with.
 */
export async function addFacts(
  { explanation, plans }: Analysis,
  unexplained: GoFailure,
  workspace: Workspace,
  signal: AbortSignal | undefined,
): Promise<NextQuestion[]> {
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

  const isStored = rememberGoFailure(failure);
  const fromHere = (next: NextQuestion[]) => (isStored ? askedFromHere(next, shortPath(failure.folder)) : []);

  const asking = explanation.reports.filter(({ report }) => report.next?.length);
  for (const { report } of asking) report.next = fromHere(report.next!);
  return asking.length > 0 ? [] : fromHere([FIRST_QUESTION]);
}

async function addToReport(report: FullReport, plan: ReportPlan, replay: GoReplay): Promise<void> {
  const excerpts = [];
  const next = [];

  for (const focus of plan.parts) {
    const facts = await reportFacts(replay.asked(focus.filter), focus);
    excerpts.push(...facts.blockers, ...facts.excerpts);
    if (next.length === 0) next.push(...facts.next);
  }

  report.excerpts = [...excerpts, ...plan.uncounted];
  report.next = [...next, ...plan.next];
}
