/** What `check` does for every Raft in Go: the search, and the words at the end. */
import type { CheckStage } from '../../core/pkg/raft_debugger.js';
import type { CheckState, CheckPart, PartResult } from '../../grading/check/check';
import type { CheckRecord } from '../../grading/check/record';
import { searchPart } from '../../grading/check/search';
import { headingOf } from '../../../src/grading/report';
import type { Program } from '../../../src/files/program';
import type { Runner } from '../../runtimes/service';
import { reasonOf } from '../../../src/workers/serve';
import { harmless } from '../../../cli/output';
import type { CheckCall } from '../protocol';
import { bugText, type Printing } from '../search/bug-text';
import type { ProgramKind } from '../search/kind';
import { problemText } from '../search/problem-text';
import { callOn, quoted } from '../../../cli/shell';
import { CompileError, Failure } from '../../../cli/status';
import type { Terminal } from '../../../cli/terminal';
import type { Thread } from '../../../cli/threads';
import type { Budget } from './budget';

const SCHEDULES_PER_MINUTE = 100;

export const SEARCH_STAGE = { id: 'search', title: 'survives a search for rare faults' };

export interface GoSearch {
  kind: ProgramKind;
  path: string;
  call: CheckCall;
  budget: Budget;
  record: CheckRecord;
  /** The last part to search, as `--part` takes it. Called after the earlier stages. */
  lastPart?: () => string | undefined;
  /** Set if the tests have compiled. A compiler's error is then about the search's build, which differs from theirs. */
  hasCompiled?: boolean;
  /** The fields of `Raft` that the user has named, by their meaning. */
  variables?: Record<string, string>;
  /** Only for a Raft that `show` can replay. */
  annotate?: Runner['annotate'];
}

/** Builds the program only when it is needed, since a failing test usually ends the check before. */
export function goSearchPart(search: GoSearch): CheckPart {
  const { kind, path, call, budget, record, lastPart, hasCompiled, variables = {}, annotate } = search;
  const why = `one run took more than ${kind.secondsPerRun} seconds. Look for an infinite loop`;
  const limit = { ms: kind.secondsPerRun * 1000, why };
  const seeds = SCHEDULES_PER_MINUTE * budget.minutes;

  let built: Promise<Program | Failure> | undefined;
  const build = () => (built ??= kind.read(path, variables).catch(failureOrThrow));
  let stillFailing: CheckPart | undefined;

  function partFor(program: Program): CheckPart {
    const part = lastPart?.();
    const plan = kind.plan(part === undefined ? {} : { part }, seeds, undefined, variables);
    return searchPart<Thread>(
      {
        program,
        variables,
        record,
        pool: call.pool,
        trial: (thread, job) => thread.call('trial', [program, job], { limit }),
        ...(annotate && { annotate: (_, run, bug) => annotate(run, bug) }),
        isOutOfTime: budget.allow(1),
      },
      plan,
      SEARCH_STAGE,
    );
  }

  function rowOf(stage: CheckStage): CheckStage {
    const part = lastPart?.();
    if (stage.status !== 'passed' || part === undefined) return stage;

    const notes = [`only up to part ${part}`, stage.note ?? []].flat();
    return { ...stage, note: notes.join('; ') };
  }

  return goingOnAfterErrors(call.signal, {
    stages: [{ ...SEARCH_STAGE, status: 'not-checked' }],
    isSlow: true,

    async run(reportActivity) {
      reportActivity('building for the search');
      const program = await build();
      if (program instanceof Failure) return notSearched(program, hasCompiled === true);

      const result = await (stillFailing ?? partFor(program)).run(reportActivity);
      return { ...result, stages: result.stages.map(rowOf) };
    },

    async retry(earlier) {
      const program = await build();
      if (program instanceof Failure) return undefined;

      const part = partFor(program);
      const retry = await part.retry(earlier);
      if (retry?.verdict === 'still fails') stillFailing = part;
      return retry;
    },
  });
}

/** If the part breaks down, its rows say why. The results of the other parts still stand. */
export const goingOnAfterErrors = (signal: AbortSignal, part: CheckPart): CheckPart => ({
  ...part,

  run: (reportActivity) =>
    part.run(reportActivity).catch((thrown: unknown) => {
      signal.throwIfAborted();
      return { stages: part.stages.flatMap((stage) => cannotRun(stage, reasonOf(thrown)).stages) };
    }),

  // `run` then starts afresh, and reports the error if it happens again.
  retry: (earlier) =>
    part.retry(earlier).catch(() => {
      signal.throwIfAborted();
      return undefined;
    }),
});

function failureOrThrow(thrown: unknown): Failure {
  if (thrown instanceof Failure) return thrown;
  throw thrown;
}

function notSearched(failure: Failure, hasCompiled: boolean): PartResult {
  if (!(failure instanceof CompileError)) return cannotRun(SEARCH_STAGE, failure.message);
  if (!hasCompiled) return doesNotCompile(failure.message);
  return cannotRun(
    SEARCH_STAGE,
    `the tests compile, but the search's own build does not: ${failure.message}`,
  );
}

export const doesNotCompile = (output: string): PartResult => ({
  stages: [],
  problem: { at: 0, text: output, details: [] },
  obstacle: 'does not compile',
});

/** The check goes on after such a result. */
export const cannotRun = (stage: Pick<CheckStage, 'id' | 'title'>, reason: string): PartResult => ({
  stages: [{ ...stage, status: 'unknown', note: reason.trim().replace(/\s*\n\s*/g, ' ') }],
});

/** Adds a last part, which keeps a check in which no stage could run from counting as a pass. */
export function needingOneVerdict(parts: CheckPart[]): CheckPart[] {
  let hasVerdict = false;
  const watched = parts.map((part): CheckPart => ({
    ...part,
    async run(reportActivity) {
      const result = await part.run(reportActivity);
      if (result.stages.some(({ status }) => status !== 'unknown')) hasVerdict = true;
      return result;
    },
  }));

  const problem = { at: 0, text: 'no stage could check this code.', details: [] };
  const last: CheckPart = {
    stages: [],
    isSlow: false,
    run: () => Promise.resolve(hasVerdict ? { stages: [] } : { stages: [], problem, obstacle: 'not tried' }),
    retry: noRetry,
  };
  return [...watched, last];
}

export const noRetry: CheckPart['retry'] = () => Promise.resolve(undefined);

/** For a problem that is not a test's. */
export function goProblemText({ result, problem }: CheckState, printing: Printing): string {
  if (!problem) return '';
  if (problem.bug) return bugText('Bug', problem.bug, [], printing);
  // The compiler's lines must stay as they are.
  if (result === 'does not compile') return `${headingOf(result)}:\n${harmless(problem.text.trimEnd())}\n`;

  const text = result === 'not tried' ? `${headingOf(result)}: ${problem.text}` : problem.text;
  return problemText({ ...problem, text }, printing);
}

/** The command is not wrapped, so that it can be copied. */
export function goOnText(
  { stages, otherFailures = [] }: CheckState,
  path: string,
  { run, minutes, variables }: CheckCall,
  terminal: Terminal,
): string {
  const options = [
    ...(run === undefined ? [] : ['--run', quoted(run)]),
    ...(variables === undefined ? [] : ['--variables', quoted(variables)]),
    '--minutes',
    Math.min(5 * minutes, 10_000),
  ];

  const unknown = stages.filter(({ status }) => status === 'unknown');
  const hasOpenFailure = otherFailures.length > 0 || unknown.some(({ id }) => id === 'last-failure');

  let verdict = 'No bug was found. That is no proof.';
  if (unknown.length > 0) verdict = 'No bug was found, but the stages marked with ? have no verdict.';
  if (hasOpenFailure) verdict = 'Nothing failed this time, but an earlier failure may still be there.';

  const colour = hasOpenFailure || unknown.length > 0 ? 'yellow' : 'green';
  return (
    terminal.paragraph(`${verdict} Another check goes on with new seeds. To look longer, run:`, { colour }) +
    `  ${terminal.paint('bold', [callOn('check', path), ...options].join(' '))}\n`
  );
}
