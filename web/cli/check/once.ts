/** One check of one program: its progress, its output and its exit status. */
import { retryText, runCheck, type CheckState } from '../../src/grading/check/check';
import { print, printColored, Progress } from '../output';
import type { CheckCall, Checker, CheckOption, PreparedCheck } from '../protocol';
import type { Printing } from '../search/bug-text';
import { warningsText } from '../search/problem-text';
import { STATUS } from '../search/table';
import { askedFromHere } from '../show/last-failure';
import { nextText } from '../show/next-text';
import { Terminal } from '../terminal';
import { asFailure, MAX_THREADS, startThreads } from '../threads';
import { forgetFailure, storeFailure, lastFailure } from './last-failure';
import { footerText, outcomeText, stageText } from './text';

export interface CheckSettings extends Pick<CheckCall, CheckOption> {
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
  const { main, pathOf, parts } = prepared;
  const earlier = lastFailure(main);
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

  const state = await runCheck(parts, earlier, onChange).catch(asFailure);
  call.signal.throwIfAborted();

  // After a typo, the earlier failure is still the one to try next.
  const replay = state.replay && storeFailure(main, state.replay);
  if (state.result === 'nothing broke') forgetFailure(main);

  const folder = state.replay && prepared.remember?.(state.replay);
  const next = folder === undefined ? [] : askedFromHere(state.problem?.next ?? [], folder);

  if (isJson) {
    const { result, stages, problem = null, previous = null, warnings, advice } = state;
    const json = { result, path: main, stages, problem, previous, warnings, advice, replay: replay ?? null };
    await print(`${JSON.stringify({ ...json, ...prepared.json?.() })}\n`);
  } else {
    const outcome = prepared.outcomeText?.(state, printing) ?? outcomeText(state, printing);
    await printColored(outcome + nextText(next, printing) + footerText(state, replay, terminal));
  }
  return STATUS[state.result!];
}

/** Prints each row and each warning once, as soon as it is known, since the rest of a check may take minutes. */
function rowPrinter(printing: Printing): (state: CheckState) => void {
  const { terminal } = printing;
  const printed = new Set<string>();
  return ({ previous, stages, warnings }) => {
    const rows = stages
      .filter(({ status, note }) => status !== 'not-checked' || note !== undefined)
      .map((stage) => stageText(stage, terminal));
    if (previous)
      rows.unshift(
        terminal.paragraph(retryText(previous), {
          colour: previous.verdict === 'fixed' ? 'green' : 'yellow',
        }),
      );
    rows.push(...warnings.map((warning) => warningsText([warning], printing, ' '.repeat(8))));

    for (const row of rows) {
      if (!printed.has(row)) void printColored(row);
      printed.add(row);
    }
  };
}
