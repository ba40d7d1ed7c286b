/** Tells a student during a search that the program already fails without faults, with the cause that `check` gives. */
import type { ProgramBug } from '../../grading/search-program';
import type { Program } from '../../guests/guest';
import { warn } from '../output';
import { programCall, quoted } from '../shell';
import { Terminal } from '../terminal';
import { startThreads } from '../threads';
import type { ProgramKind } from './kind';
import { foldersAround, pathOf } from './paths';
import { problemText, warningsText } from './problem-text';

/** In an unfinished program, a stall or an exit often has no line, or marks a correct one. */
export function isVague({ found: { fault } }: ProgramBug): boolean {
  return fault.name === 'Agreement' || (fault.name === 'Error' && !fault.place);
}

export async function warnIfUnfinished(
  path: string,
  program: Program,
  kind: ProgramKind,
  interrupt: AbortSignal,
): Promise<void> {
  if (!kind.basics) return;

  const pool = startThreads(1);
  interrupt.addEventListener('abort', () => pool.close());
  // The search has its own result, and reports a program that cannot run.
  const result = await kind.basics(program, pool).catch(() => undefined);
  pool.close();

  const failed = result?.stages.find(({ status }) => status === 'failed');
  if (!failed || !result?.problem) return;

  const folders = foldersAround(path, program.main);
  const terminal = new Terminal(process.stderr, { NO_COLOR: '1' });
  const printing = { terminal, isVerbose: false, pathOf: (file: string) => pathOf(file, folders) };
  const passed = result.stages.filter(({ status }) => status === 'passed').map(({ title }) => title);
  const works = passed.length > 0 ? ` What works: ${passed.join('; ')}.` : '';
  warn(
    terminal.paragraph(`Fix this first, since it fails without any fault: ${failed.title}.${works}`) +
      problemText(result.problem, printing) +
      warningsText(result.warnings ?? [], printing) +
      `For an unfinished program, run: ${programCall()} check ${quoted(path)}\n`,
  );
}
