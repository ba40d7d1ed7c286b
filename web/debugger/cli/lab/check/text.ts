/** What follows the rows in the check of a lab. */
import type { CheckState } from '../../../grading/check/check';
import { spaced } from '../../check/text';
import { goProblemText } from '../../go/check';
import type { Printing } from '../../search/bug-text';
import type { Terminal } from '../../../../cli/terminal';
import { leadText } from '../../go-test/explain/text';
import { hasNothingFinished, type Findings, type NextStep } from './session';

const MAX_LEADS = 3;

/** `closing` is for a check that has found no bug. */
export function labOutcomeText(
  state: CheckState,
  findings: Findings,
  closing: string,
  printing: Printing,
): string {
  const { terminal } = printing;
  const { report, leads, nextStep, limitedRun, overLimit, inconclusive } = findings;

  const blocks = [report ?? goProblemText(state, printing)];
  for (const { note, block } of overLimit)
    blocks.push(
      terminal.paragraph(`Also, ${note}. Its Replay command explains why.`, { colour: 'bold' }) + block,
    );

  if (!state.problem && inconclusive !== undefined) blocks.push(inconclusive);

  for (const [nth, lead] of leads.slice(0, MAX_LEADS).entries())
    blocks.push(`${leadText(lead, nth, printing)}  Replay:\n    ${terminal.paint(undefined, lead.replay)}\n`);
  if (leads.length > MAX_LEADS) blocks.push(terminal.paragraph(`--json lists all ${leads.length} leads.`));

  if (!state.problem && limitedRun !== undefined)
    blocks.push(
      terminal.paragraph('A test reached a limit. To raise the limit, add its option to this command:') +
        `  ${terminal.paint('bold', limitedRun)}\n`,
    );

  if (!state.problem && !hasNothingFinished(findings)) blocks.push(closing);
  if (!state.problem && nextStep) blocks.push(nextStepText(nextStep, terminal));
  return spaced(blocks);
}

function nextStepText({ part, reason, test, message }: NextStep, terminal: Terminal): string {
  const what = part === null ? 'this lab' : `part ${part}`;
  const heading = `Next step: ${what}. It looks as if you have not begun it, because ${reason}.`;
  const text = terminal.paragraph(heading, { colour: 'bold' });

  if (test === undefined) return text;
  return text + terminal.paragraph(`Until then, ${test} fails with: ${message!}`, { lead: '  ' });
}
