/** Prints the cause of a failed milestone or test, for `check` and `search`. */
import type { ProblemReport } from '../../core/pkg/raft_debugger.js';
import type { CompilerWarning } from '../../runtimes/guest';
import { excerptText, placeText, type Printing } from './bug-text';

export function problemText(
  { text, excerpt, more = [], details }: ProblemReport,
  printing: Printing,
): string {
  const { terminal } = printing;
  const withPlace = (detail: ProblemReport): string =>
    detail.excerpt
      ? `${detail.text} (${placeText({ ...detail.excerpt.place, callers: [] }, printing)})`
      : detail.text;

  return (
    terminal.paragraph(text, { colour: 'bold' }) +
    (excerpt ? excerptText(excerpt, printing) : '') +
    more.map((other) => excerptText(other, printing)).join('') +
    terminal.paragraphs(details.map(withPlace), { lead: '  ' })
  );
}

export function warningsText(warnings: readonly CompilerWarning[], printing: Printing, lead = ''): string {
  const lines = warnings.map(({ text, place }) =>
    place ? `${placeText({ ...place, callers: [] }, printing)}: ${text}` : text,
  );
  return printing.terminal.paragraphs(lines, { colour: 'yellow', lead });
}
