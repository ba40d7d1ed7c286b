/** What `show` has to know about a failed run of a Go test. */
import type { TestExplanation } from '../../../core/pkg/raft_debugger.js';
import { SCHEDULER_VERSION } from '../../../runtimes/go/sim/library';
import { rememberFailure, rememberWithoutReplay } from '../../show/last-failure';
import { repeatOf } from '../engine/stuck';
import type { RunRequest, TestRun } from '../engine/types';
import type { Group } from '../results';
import { requestOf, type Work } from '../runs';
import type { ServiceStart } from './facts';

export interface GoFailure {
  kind: 'go-test';
  /** The tested package, with symbolic links resolved. */
  folder: string;
  /** `texts` has the code that failed, by absolute paths. */
  build: { debug: boolean; tags?: string | undefined; texts: Record<string, string> };
  toolchain: string;
  /** A replay has no race detector, which can change the run. */
  hadRaceDetector?: boolean | undefined;
  /** Repeats the run, also with its slow place. */
  request: Omit<RunRequest, 'signal'>;
  /** What a replay's trace is compared with. */
  run: Pick<TestRun, 'outcome' | 'traceHash' | 'repeats'>;
  /** When the test failed, in µs. */
  end: number;
  /** The names of the Raft groups, if an explanation has found several. */
  groups: string[];
  /** Known once the run has been replayed. */
  replicas?: string[] | undefined;
  starts?: ServiceStart[] | undefined;
}

export function goFailureOf(work: Work, test: Work['tests'][number], seed: number, run: TestRun): GoFailure {
  const { binary, settings, code } = work;
  const { outcome, traceHash, repeats, failedAtMs, virtualMs } = run;
  const { signal: _, ...request } = repeatOf(requestOf(work, test, seed), run);

  // The time of the failure is rounded down, and a stuck run is only repeated in part.
  const lastMs = Math.min(
    virtualMs,
    (failedAtMs ?? Infinity) + 1,
    1000 * (request.limits?.virtualSeconds ?? Infinity),
  );

  return {
    kind: 'go-test',
    folder: binary.folder,
    build: { debug: settings.debug, tags: settings.tags, texts: code.texts },
    toolchain: `${binary.goVersion} ${binary.platform}, scheduler ${SCHEDULER_VERSION}`,
    hadRaceDetector: settings.plan.race,
    request,
    run: {
      outcome: 'goroutines' in outcome ? { ...outcome, goroutines: [] } : outcome,
      traceHash,
      ...(repeats && { repeats }),
    },
    end: Math.ceil(lastMs * 1000),
    groups: [],
  };
}

/** Makes `show` use the report's names for the replicas, and its time for the failure. */
export function withExplanation(failure: GoFailure, { groups, end }: TestExplanation): GoFailure {
  return {
    ...failure,
    // A recording that was cut ends earlier.
    end: Math.abs(failure.end - end) <= 1000 ? end : failure.end,
    groups: groups.length > 1 ? groups.map(({ name }) => name) : [],
  };
}

/** Returns whether `show` can now be asked about it. */
export const rememberGoFailure = (failure: GoFailure): boolean => rememberFailure(failure.folder, failure);

/** For a failure whose run is not at hand. `show` then says why, and does not answer about an older one. */
export function rememberUnrepeated(folder: string, { isReplayable, replay }: Group): void {
  const reason =
    isReplayable === false
      ? 'The last failure did not repeat with its seed, so show cannot replay it. To try again, run:'
      : 'The last failure was not kept for show. First run its test alone:';
  rememberWithoutReplay(folder, `${reason} ${replay}`);
}
