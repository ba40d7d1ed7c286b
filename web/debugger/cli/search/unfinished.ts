/** Tells a student at once, during a search, that the program already fails without faults. */
import type { Unfinished } from '../../grading/unfinished';
import { plain, warn } from '../../../cli/output';
import { programCall, quoted } from '../../../cli/shell';

export function warnOfUnfinished(path: string, { title, problem }: Unfinished): void {
  warn(plain(`Fix this first, since it fails without any fault: ${title}. ${problem.text}`));
  warn(`For an unfinished program, run:\n  ${programCall()} check ${quoted(path)}\n`);
}
