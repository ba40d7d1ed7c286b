/** One check of one program: its progress, its output and its exit status. */
import { retryText, runCheck, type CheckState } from '../../grading/check/check';
import { print, printColored, Progress } from '../output';
import type { Checker } from '../protocol';
import { foldersAround, pathOf } from '../search/paths';
import { STATUS } from '../search/table';
import { Terminal } from '../terminal';
import { asFailure, MOST_THREADS, startThreads } from '../threads';
import { forgetFailure, keepFailure, lastFailure } from './last-failure';
import { endingText, stageText } from './text';

/** Throws a `Failure` if the program cannot be read, or `signal` aborts. */
export async function checkOnce(
  path: string,
  checker: Checker,
  isJson: boolean,
  signal?: AbortSignal,
): Promise<number> {
  const program = await checker.read(path);
  const folders = foldersAround(path, program.main);
  const main = pathOf(program.main, folders, path);
  const earlier = await lastFailure(main);
  signal?.throwIfAborted();

  const terminal = new Terminal();
  const progress = new Progress();
  const printRows = rowPrinter(terminal);
  const onChange = (state: CheckState): void => {
    if (!isJson) printRows(state);
    progress.tell(`  ...   ${state.activity}`);
  };
  if (!isJson) await printColored(terminal.paragraph(`Checking ${main}`));

  const pool = startThreads(MOST_THREADS);
  signal?.addEventListener('abort', () => pool.close());
  let state: CheckState;
  try {
    state = await runCheck(checker.parts(program, pool), earlier, onChange).catch(asFailure);
  } finally {
    pool.close();
    progress.clear();
  }

  // After a typo, the earlier failure is still the one to try next.
  const replay = state.replay && (await keepFailure(main, state.replay));
  if (state.result === 'nothing broke') await forgetFailure(main);

  if (isJson) {
    const { result, stages, problem = null, previous = null, warnings, advice } = state;
    const json = { result, path: main, stages, problem, previous, warnings, advice, replay: replay ?? null };
    await print(`${JSON.stringify(json)}\n`);
  } else {
    const printing = { terminal, isVerbose: false, pathOf: (file: string) => pathOf(file, folders) };
    await printColored(endingText(state, replay, printing));
  }
  return STATUS[state.result!];
}

/** Prints each row once, as soon as it is known. */
function rowPrinter(terminal: Terminal): (state: CheckState) => void {
  const printed = new Set<string>();
  return ({ previous, stages }) => {
    const rows = stages
      .filter(({ status }) => status !== 'not-checked')
      .map((stage) => stageText(stage, terminal));
    if (previous)
      rows.unshift(
        terminal.paragraph(retryText(previous), {
          colour: previous.verdict === 'fixed' ? 'green' : 'yellow',
        }),
      );

    for (const row of rows) {
      if (!printed.has(row)) void printColored(row);
      printed.add(row);
    }
  };
}
