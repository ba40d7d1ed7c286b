/** A part of the check, in any protocol: a short search that stops at its first bug. */
import type { CheckStage, TrialJob, TrialOutcome } from '../../core/pkg/raft_debugger.js';
import type { Program } from '../../../src/files/program';
import type { Runner } from '../../runtimes/service';
import type { Closable, Pool } from '../../../src/workers/pool';
import { foundIn, replayOf, type FoundSchedule } from '../found-schedule';
import { fullReportOf } from '../full-report';
import type { OnProgress } from '../../../src/grading/report';
import { actionLinesOf, planFor, searchProgram, type SearchPlan } from '../search-program';
import type { CheckPart, PartResult } from './check';
import { withCounts, type CountedBug } from './counted-bug';
import type { CheckProblem } from './problem';
import { titleOfBug, type CheckRecord } from './record';
import { withFailure } from './saved-failure';

interface Searcher<Worker extends Closable> {
  program: Program;
  variables: Record<string, string>;
  record: CheckRecord;
  pool: Pool<Worker>;
  trial: (worker: Worker, job: TrialJob) => Promise<TrialOutcome>;
  /** Only for programs that `show` can replay. */
  annotate?: (worker: Worker, ...args: Parameters<Runner['annotate']>) => ReturnType<Runner['annotate']>;
  /** Ends the search early, unless it has found a bug. */
  isOutOfTime?: () => boolean;
}

export function searchPart<Worker extends Closable>(
  { program, variables, record, pool, trial, annotate, isOutOfTime }: Searcher<Worker>,
  plan: SearchPlan,
  stage: Pick<CheckStage, 'id' | 'title'>,
): CheckPart {
  let knownBug: FoundSchedule | null = null;

  async function failure(found: FoundSchedule): Promise<PartResult> {
    const bug: CountedBug = annotate
      ? await pool.run((worker) => withCounts(found, program, (...args) => annotate(worker, ...args)))
      : { found };
    const replay = { ...program, ...replayOf(bug.found, program.files), meanings: variables };

    return {
      stages: [{ ...stage, status: 'failed', note: found.fault.name }],
      problem: problemOfBug(bug, program),
      failure: { title: titleOfBug(found.fault.name) },
      replay: bug.trace ? withFailure(replay, bug.trace) : replay,
    };
  }

  return {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,

    async run(reportActivity) {
      if (knownBug) return failure(knownBug);

      const timeLimit = new AbortController();
      let tried = 0;
      const onProgress: OnProgress = (now) => {
        if (!('tried' in now)) {
          reportActivity('simplifying a failing schedule');
          return;
        }

        tried = now.tried;
        reportActivity(`schedule ${tried} of ${plan.seeds}`);
        if (tried > 0 && isOutOfTime?.()) timeLimit.abort(new Error('the time is up'));
      };

      const rest = { ...plan, skip: record.schedules };
      const result = await searchProgram(pool, trial, rest, { onProgress, signal: timeLimit.signal }).catch(
        (failure: unknown) => {
          if (failure !== timeLimit.signal.reason) throw failure;
        },
      );
      if (!result) {
        // The other workers may not have finished their earlier schedules.
        record.schedules += Math.max(1, tried - pool.workers.length);

        const note = `the time allowed only ${tried} of ${plan.seeds} schedules`;
        return { stages: [{ ...stage, status: 'passed', note }] };
      }

      const { found, obstacle, rules, rulesOff, limited } = result;
      if (found) return failure(found);
      if (obstacle) return { stages: [{ ...stage, status: 'unknown', note: obstacle.text }] };

      record.schedules += result.tried;

      const notes: string[] = [];
      if (rulesOff.length > 0)
        notes.push(`only ${rules.length} of ${rules.length + rulesOff.length} rules could be checked`);
      if (limited > 0) notes.push(`${limited} ended early`);
      return {
        stages: [{ ...stage, status: 'passed', ...(notes.length > 0 && { note: notes.join('; ') }) }],
      };
    },

    async retry({ title, replay }) {
      const again = replay && foundIn(replay);
      if (!again || 'place' in actionLinesOf(again)) return undefined;

      const { found, recheck } = await searchProgram(pool, trial, planFor(again, variables), {
        again,
        rechecks: again.fault,
      });
      if (found && recheck?.verdict === 'still-fails') {
        knownBug = found;
        return { title, verdict: 'still fails' };
      }
      return { title, verdict: recheck?.verdict === 'fixed' ? 'fixed' : 'unknown' };
    },
  };
}

/** The top of the bug's report, and all of it as `bug`. */
export function problemOfBug({ found, next }: CountedBug, { files }: Program): CheckProblem {
  const { at, text } = found.fault;
  const report = fullReportOf(found, files);
  if (!report) return { at, text, details: [] };

  const [excerpt, ...more] = report.excerpts;
  const sentences = [report.rule ?? [], report.notes].flat();
  return {
    at,
    text: report.headline,
    bug: report,
    ...(excerpt && { excerpt, more }),
    ...(next && { next }),
    details: sentences.map((sentence) => ({ at, text: sentence, details: [] })),
  };
}
