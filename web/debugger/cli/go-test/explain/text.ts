/** The explanation of a recorded test, for a terminal or a pipe. */
import type { TestExplanation, TestReport } from '../../../core/pkg/raft_debugger.js';
import {
  callText,
  hasStory,
  headingOfCalls,
  labelOf,
  OTHER_FINDINGS,
  otherFindings,
  shownReport,
} from '../../../grading/test-explanation';
import { bugText, excerptText, type Printing } from '../../search/bug-text';

const INDENTED = { lead: '  ' };

export function explanationText(
  explanation: TestExplanation,
  { seed, hasFailed }: { seed: number; hasFailed: boolean },
  printing: Printing,
): string {
  const { terminal } = printing;
  const { reports, summary, groups, serviceCalls, notChecked } = explanation;
  const timed = (at: number, text: string): string =>
    terminal.paragraph(text, { lead: `${(at / 1000).toFixed(3).padStart(11)} ms  `, leadColour: 'dim' });

  const parts = [terminal.paragraphs(summary, INDENTED)];
  for (const [nth, one] of reports.entries()) {
    // A run that has passed has no failure to which a finding could be unrelated.
    const label = hasFailed ? labelOf(one, nth) : `Finding ${nth + 1}`;
    parts.push(bugText(label, shownReport(one, explanation, seed), [], printing));
  }
  if (serviceCalls && !hasStory(explanation)) {
    const calls = serviceCalls.calls.map((call) => timed(call.at, callText(call)));
    parts.push(terminal.paragraph(headingOfCalls(serviceCalls), INDENTED) + calls.join(''));
  }
  const others = otherFindings(explanation).map(({ at, name, text, group, place }) => {
    const where = groups.length > 1 ? ` in ${groups[group]!.name}` : '';
    const line = place ? ` See ${printing.pathOf(place.file)}:${place.line}.` : '';
    return timed(at, `${name}${where}: ${text}${line}`);
  });
  if (others.length > 0) parts.push(terminal.paragraph(OTHER_FINDINGS, INDENTED) + others.join(''));
  parts.push(...(explanation.leads ?? []).map((lead, nth) => leadText(lead, nth, printing)));
  if (notChecked.length > 0)
    parts.push(
      terminal.paragraph('Not checked:', INDENTED) + terminal.paragraphs(notChecked, { lead: '  - ' }),
    );
  return parts.filter((part) => part !== '').join('\n');
}

/** A lead has done no harm, so it gets only the top of a report. */
export function leadText({ report, link }: TestReport, nth: number, printing: Printing): string {
  const { terminal } = printing;
  const { title, headline, excerpts, rule } = report;
  return (
    terminal.paragraph(headline, { lead: `Lead ${nth + 1}, ${title}: `, hang: 2, leadColour: 'yellow' }) +
    terminal.paragraph(link, INDENTED) +
    (excerpts[0] ? excerptText(excerpts[0], printing) : '') +
    (rule === undefined ? '' : terminal.paragraph(rule, INDENTED))
  );
}
