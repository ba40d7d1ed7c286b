/** One check of one program: its progress, its output and its exit status. */
import { retryText, runCheck, type CheckState } from '../../grading/check/check';
import { print, printColored, Progress } from '../../../cli/output';
import type { CheckCall, Checker, CheckOption, PreparedCheck } from '../protocol';
import type { Printing } from '../search/bug-text';
import { warningsText } from '../search/problem-text';
import { STATUS } from '../search/table';
import { askedFromHere, rememberWithoutReplay } from '../show/last-failure';
import { nextText } from '../show/next-text';
import { WRONG } from '../../../cli/status';
import { Terminal } from '../../../cli/terminal';
import { asFailure, MAX_THREADS, startThreads } from '../../../cli/threads';
import { briefed, briefText } from './brief';
import { footerText, otherFailuresText, outcomeText, spaced, stageText } from './text';

const NO_REPLAY = {
  realTime:
    'The last failure happened in real time, so it cannot be replayed. Open its playback on the page:',
  search: 'The last failure is in an etcd-style Raft, which show cannot replay. Open its run on the page:',
};

export interface CheckSettings extends Pick<CheckCall, CheckOption | 'watchAlso'> {
  isJson: boolean;
}

/** Throws a `Failure` if the program cannot be read, or `signal` aborts. */
export async function checkOnce(
  path: string,
  checker: Checker,
  { isJson, ...settings }: CheckSettings,
  signal = new AbortController().signal,
): Promise<number> {
  const progress = new Progress();
  const reportActivity = (activity: string): void => progress.write(`  ...   ${activity}`);
  const pool = startThreads(MAX_THREADS);
  signal.addEventListener('abort', () => pool.close());

  const call = { ...settings, pool, signal, reportActivity };
  try {
    return await checker.prepare(path, call, (prepared) => runAndPrint(prepared, call, isJson));
  } finally {
    pool.close();
    progress.clear();
  }
}

async function runAndPrint(prepared: PreparedCheck, call: CheckCall, isJson: boolean): Promise<number> {
  const { main, pathOf, parts, stored, intro = [] } = prepared;
  call.signal.throwIfAborted();

  const terminal = new Terminal();
  const printing = { terminal, isVerbose: false, pathOf };
  const printRows = rowPrinter(printing);
  const onChange = (state: CheckState): void => {
    // After a save, the stages that it has cut short have nothing to say.
    call.signal.throwIfAborted();

    if (!isJson) printRows(state);
    call.reportActivity(state.activity);
  };
  if (!isJson)
    await printColored(terminal.paragraph(`Checking ${main === '.' ? 'the current folder' : main}`));

  if (!isJson) await printColored(terminal.paragraphs(intro, { colour: 'dim' }));

  const ended = await runCheck(parts, stored.record, onChange).catch(asFailure);
  const state = prepared.conclude?.(ended) ?? ended;
  onChange(state);

  const saved = stored.save(state.playback);
  const replay = (state.replay ?? state.playback) && saved;
  if (replay !== undefined && !prepared.remember)
    rememberWithoutReplay(
      stored.folder,
      `${state.playback ? NO_REPLAY.realTime : NO_REPLAY.search} ${replay}`,
    );

  const folder = state.replay && (await prepared.remember?.(state.replay));
  const next = folder === undefined ? [] : askedFromHere(state.problem?.next ?? [], folder);

  // The problem of a Go test has no `replay`, and its questions already name their folder.
  const asking = state.problem && (state.replay ? { ...state.problem, next } : state.problem);
  const problem = asking ? briefed(asking, state, pathOf) : null;

  if (isJson) {
    const { result, stages, previous = null, warnings, advice, otherFailures } = state;
    const json = { result, path: main, stages, problem, previous, warnings, advice, replay: replay ?? null };
    await print(`${JSON.stringify({ ...json, otherFailures, ...prepared.json?.() })}\n`);
  } else {
    // Only Go's checks have a text of their own, and its reports are long.
    const hasBrief = problem !== null && prepared.outcomeText !== undefined && state.result === 'broken';
    if (hasBrief) await printColored(spaced([briefText(problem, terminal)]));

    const outcome = prepared.outcomeText?.(state, printing) ?? outcomeText(state, printing);
    const more = nextText(next, printing) + spaced([otherFailuresText(state, terminal)]);
    await printColored(outcome + more + footerText(state, replay, terminal));
  }

  const lacksVerdict = state.stages.some(({ status }) => status === 'unknown');
  return state.result === 'nothing broke' && lacksVerdict ? WRONG : STATUS[state.result!];
}

/** Prints each row and each warning once, as soon as it is known, since the rest of a check may take minutes. */
function rowPrinter(printing: Printing): (state: CheckState) => void {
  const { terminal } = printing;
  const printed = new Set<string>();
  const warningRow = (warning: CheckState['warnings'][number]): string =>
    warningsText([warning], printing, ' '.repeat(8));

  return ({ previous, stages, warnings }) => {
    const rows = stages
      .filter(({ status, note }) => status !== 'not-checked' || note !== undefined)
      .flatMap((stage) => {
        const own = warnings.filter((warning) => warning.stage === stage.id);
        return [stageText(stage, terminal), ...own.map(warningRow)];
      });
    if (previous)
      rows.unshift(
        terminal.paragraph(retryText(previous), {
          colour: previous.verdict === 'fixed' || previous.isProgress ? 'green' : 'yellow',
        }),
      );

    // The compiler's warnings belong to no row.
    rows.push(...warnings.map(warningRow));

    for (const row of rows) {
      if (!printed.has(row)) void printColored(row);
      printed.add(row);
    }
  };
}
