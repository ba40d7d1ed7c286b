/**
 * The check, for the page and the command line: runs parts in order until one fails. It knows no protocol, and has no
 * diagnosis of its own. `course.ts` has the parts for a CS 3700 program.
 */
import type {
  CheckObstacle,
  CheckStage,
  ProblemReport,
  SearchVerdict,
} from '../../engine/pkg/raft_playground.js';
import type { CompilerWarning } from '../../../runtimes/guest';
import type { SharedProgram } from '../../share/shared-program';
import type { ShownReport } from '../full-report';

/** What a part has shown. */
export interface PartResult {
  stages: CheckStage[];
  /** What to fix. It ends the check. A bug of the search may come with its whole report. */
  problem?: (ProblemReport & { bug?: ShownReport }) | undefined;
  /** The run that shows the problem, as the page opens it. */
  replay?: SharedProgram | undefined;
  /** Set if the problem says nothing about the program's Raft. */
  obstacle?: CheckObstacle | undefined;
  /** Likely mistakes that do not stop the check. */
  warnings?: CompilerWarning[];
  /** What could be better, although the part has passed. */
  advice?: ProblemReport[];
}

/** What has become of the last check's failure. */
export interface Retry {
  title: string;
  verdict: 'fixed' | 'still fails' | 'unknown';
}

export interface Part {
  /** Its rows, all unchecked. */
  stages: CheckStage[];
  /** A slow part is skipped while a later one is known to fail. */
  isSlow: boolean;
  run(reportActivity: (activity: string) => void): Promise<PartResult>;
  /** Tries an earlier failure again, unless it belongs to another part. `run` then reuses that work. */
  retry(earlier: SharedProgram): Promise<Retry | undefined>;
}

export interface CheckState extends Omit<PartResult, 'obstacle'> {
  /** Undefined until the check has ended. */
  result?: SearchVerdict;
  activity: string;
  previous?: Retry | undefined;
  warnings: CompilerWarning[];
  advice: ProblemReport[];
}

/** `earlier` is the `replay` of the last check on this program. */
export async function runCheck(
  parts: Part[],
  earlier: SharedProgram | undefined,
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

  let stillFailing: Part | undefined;
  if (earlier) {
    update({ activity: 'trying the last failure again' });
    for (const part of parts) {
      const previous = await part.retry(earlier);
      if (previous) update({ previous });
      if (previous?.verdict === 'still fails') stillFailing = part;
    }
  }

  for (const part of parts) {
    if (part.isSlow && stillFailing && stillFailing !== part) continue;

    const shown = await part.run((activity) => update({ activity }));
    update({
      stages: state.stages.map((old) => shown.stages.find(({ id }) => id === old.id) ?? old),
      warnings: [...state.warnings, ...(shown.warnings ?? [])],
      advice: [...state.advice, ...(shown.advice ?? [])],
    });

    const { problem, replay, obstacle } = shown;
    if (problem) return update({ problem, replay, result: obstacle ?? 'broken' });
  }
  return update({ result: 'nothing broke' });
}

const RETRY_WORDS = {
  fixed: 'Fixed',
  'still fails': 'Still fails',
  unknown: 'Cannot tell yet whether this is fixed',
};

export const retryText = ({ title, verdict }: Retry): string => `${RETRY_WORDS[verdict]}: ${title}.`;

export const NOTHING_TO_FIX = 'Nothing failed. That is no proof: a full search tries more schedules.';
