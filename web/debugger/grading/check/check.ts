/**
 * The check, for the page and the command line: runs parts in order until one fails. It knows no protocol, and has no
 * diagnosis of its own. `cs3700.ts` has the parts for a CS 3700 program.
 */
import type {
  CheckObstacle,
  CheckStage,
  ProblemReport,
  SearchVerdict,
} from '../../core/pkg/raft_debugger.js';
import type { Playback } from '../../../src/engine/playback/events';
import type { CompilerWarning } from '../../runtimes/guest';
import type { SharedProgram } from '../../../src/share/shared-program';
import { keyOfProblem, type CheckProblem } from './problem';
import type { CheckRecord, KnownFailure } from './record';

const MAX_FAILURES = 10;

/** What a part has shown. */
export interface PartResult {
  stages: CheckStage[];
  /** What to fix. It ends the check. */
  problem?: CheckProblem | undefined;
  /** The run that shows the problem, as the page opens it. */
  replay?: SharedProgram | undefined;
  /** Takes the place of `replay` for a run in real time. */
  playback?: Playback | undefined;
  /** Set if the next check can try the problem again with `retry`. */
  failure?: Pick<KnownFailure, 'title' | 'seed'>;
  /** Set if the problem says nothing about the program's Raft. */
  obstacle?: CheckObstacle | undefined;
  /** Set if that obstacle only exists in virtual time. */
  mayRunInRealTime?: boolean | undefined;
  /** Likely mistakes that do not stop the check. */
  warnings?: CompilerWarning[];
  /** What could be better, although the part has passed. */
  advice?: ProblemReport[];
}

/** What has become of the last check's failure. */
export interface Retry {
  title: string;
  verdict: 'fixed' | 'still fails' | 'unknown';
  /** Set if it still fails after an edit, but with a different error. */
  isProgress?: true;
  /** Such as "failed 6 of 20 runs before, 0 of 60 now". */
  evidence?: string;
}

export interface Retried extends Retry {
  /** How it fails now. */
  problem?: CheckProblem | undefined;
}

/** A failure that was seen, is not known to be fixed, and is not the one that this check explains. */
export type OtherFailure = Pick<KnownFailure, 'title' | 'message'>;

export interface CheckPart {
  /** Its rows, all unchecked. */
  stages: CheckStage[];
  /** A slow part is skipped while a later one is known to fail. */
  isSlow: boolean;
  run(reportActivity: (activity: string) => void): Promise<PartResult>;
  /** Tries an earlier failure again, unless it belongs to another part. `run` then reuses that work. */
  retry(earlier: KnownFailure): Promise<Retried | undefined>;
}

export interface CheckState extends Omit<PartResult, 'obstacle' | 'failure'> {
  /** Undefined until the check has ended. */
  result?: SearchVerdict;
  /** The stage that `problem` comes from. An earlier one may have failed too, without ending the check. */
  problemStage?: CheckStage | undefined;
  activity: string;
  previous?: Retry | undefined;
  otherFailures?: OtherFailure[];
  warnings: CompilerWarning[];
  advice: ProblemReport[];
}

/** Updates the failures in `record`, unless it throws. */
export async function runCheck(
  parts: CheckPart[],
  record: CheckRecord,
  onChange: (state: CheckState) => void,
): Promise<CheckState> {
  let state: CheckState = {
    stages: parts.flatMap((part) => part.stages),
    activity: '',
    warnings: [],
    advice: [],
  };
  const update = (changes: Partial<CheckState>): CheckState => {
    state = { ...state, ...changes };
    onChange(state);
    return state;
  };

  const [last, ...older] = record.failures;
  const open = new Set(record.failures);

  async function retry(part: CheckPart, earlier: KnownFailure): Promise<Retry | undefined> {
    if (!part.stages.some(({ id }) => id === earlier.stage)) return undefined;

    update({ activity: `trying ${earlier === last ? 'the last' : 'an earlier'} failure again` });
    const retried = await part.retry(earlier);
    if (retried?.verdict === 'fixed') open.delete(earlier);
    return retried && withProgress(retried, earlier, record.code);
  }

  let stillFailing: CheckPart | undefined;
  for (const part of parts) {
    const previous = last && (await retry(part, last));
    if (previous) update({ previous });
    if (previous?.verdict === 'still fails') stillFailing = part;
  }

  for (const part of parts) {
    if (part.isSlow && stillFailing && stillFailing !== part) continue;

    for (const earlier of part === stillFailing ? [] : older)
      if ((await retry(part, earlier))?.verdict === 'still fails') break;

    const shown = await part.run((activity) => update({ activity }));
    update({
      stages: state.stages.map((old) => shown.stages.find(({ id }) => id === old.id) ?? old),
      warnings: [...state.warnings, ...(shown.warnings ?? [])],
      advice: [...state.advice, ...(shown.advice ?? [])],
    });

    for (const earlier of open) if (hasPassed(earlier, shown)) open.delete(earlier);

    const { problem, replay, playback, obstacle, mayRunInRealTime } = shown;
    if (!problem) continue;

    const found = knownFailureIn(shown, record.code);
    const others = [...open].filter(({ title }) => title !== found?.title);
    record.failures = (found ? [found, ...others] : others).slice(0, MAX_FAILURES);

    // After a typo, the earlier failure is still the one to try next, and no news.
    const otherFailures = obstacle ? [] : others.map(summaryOf);
    return update({
      problem,
      problemStage: failedStageOf(shown),
      replay,
      playback,
      otherFailures,
      mayRunInRealTime,
      result: obstacle ?? 'broken',
    });
  }

  record.failures = [...open];
  return update({ otherFailures: record.failures.map(summaryOf), result: 'nothing broke' });
}

const summaryOf = ({ title, message }: KnownFailure): OtherFailure => ({ title, message });

const hasPassed = ({ stage }: KnownFailure, { stages }: PartResult): boolean =>
  stages.some(({ id, status }) => id === stage && (status === 'passed' || status === 'warning'));

function withProgress({ problem, ...retry }: Retried, earlier: KnownFailure, code: string): Retry {
  const isComparable = problem !== undefined && earlier.key !== '' && earlier.code !== code;
  return isComparable && keyOfProblem(problem) !== earlier.key ? { ...retry, isProgress: true } : retry;
}

const failedStageOf = ({ stages }: PartResult) => stages.find(({ status }) => status === 'failed');

function knownFailureIn(shown: PartResult, code: string): KnownFailure | undefined {
  const { problem, failure, replay } = shown;
  const stage = failedStageOf(shown);
  if (!failure || !stage || !problem) return undefined;

  return { ...failure, stage: stage.id, message: problem.text, key: keyOfProblem(problem), code, replay };
}

const RETRY_WORDS = {
  fixed: 'Fixed',
  'still fails': 'Still fails',
  unknown: 'Too early to tell whether this is fixed',
};

export function retryText({ title, verdict, isProgress, evidence }: Retry): string {
  const lead = isProgress ? 'Progress, because this now fails with a different error' : RETRY_WORDS[verdict];
  return evidence === undefined ? `${lead}: ${title}.` : `${lead}: ${title} (${evidence}).`;
}

export const OTHER_FAILURES = 'These have also failed, and are not known to be fixed:';

export const NOTHING_TO_FIX = 'Nothing failed. That is no proof: another check goes on with new seeds.';
