/** The result of a check, for a terminal or a pipe. */
import type { CheckStage, StageStatus } from '../../core/pkg/raft_debugger.js';
import { NOTHING_TO_FIX, OTHER_FAILURES, type CheckState } from '../../grading/check/check';
import type { ErrorOutput } from '../../grading/check/problem';
import { headingOf } from '../../../src/grading/report';
import { bugText, type Printing } from '../search/bug-text';
import { problemText } from '../search/problem-text';
import { programCall } from '../../../cli/shell';
import type { Colour, Terminal } from '../../../cli/terminal';

/** A row that was not checked is only printed if it is the student's next step. */
const MARKS: Record<StageStatus, [mark: string, color: Colour]> = {
  passed: ['ok', 'green'],
  failed: ['FAIL', 'red'],
  warning: ['warn', 'yellow'],
  unknown: ['?', 'yellow'],
  'not-checked': ['next', 'blue'],
};

export function stageText({ title, status, note }: CheckStage, terminal: Terminal): string {
  const [mark, leadColour] = MARKS[status];
  const remark = status === 'unknown' ? `cannot tell: ${note ?? ''}` : note;
  return terminal.paragraph(remark === undefined ? title : `${title} (${remark})`, {
    lead: `  ${mark.padEnd(6)}`,
    leadColour,
  });
}

/** Puts an empty line before each block that has any text. */
export const spaced = (blocks: readonly string[]): string =>
  blocks.map((block) => (block === '' ? '' : `\n${block}`)).join('');

/** What follows the rows. */
export function outcomeText(state: CheckState, printing: Printing): string {
  const { terminal } = printing;
  const { result, problem, advice } = state;
  const blocks: string[] = [];

  if (problem?.bug) {
    blocks.push(bugText('Bug', problem.bug, [], printing));
  } else if (problem) {
    const isObstacle = result === 'not tried' || result === 'does not compile';
    const text = isObstacle ? `${headingOf(result)}: ${problem.text}` : problem.text;
    blocks.push(problemText({ ...problem, text }, printing));
    if (problem.errorOutput) blocks.push(errorOutputText(problem.errorOutput, terminal));
  } else {
    const hasGaps = state.stages.some(({ status }) => status === 'unknown');
    const verdict = hasGaps ? 'Nothing failed, but the rows marked with ? have no verdict.' : NOTHING_TO_FIX;
    blocks.push(terminal.paragraph(verdict, { colour: hasGaps ? 'yellow' : 'green' }));
    blocks.push(...advice.map((one) => problemText(one, printing)));
  }

  if (result === 'not tried') {
    const hint = state.mayRunInRealTime
      ? ' To check it in real time, pass the command that starts it to --command.'
      : '';
    blocks.push(terminal.paragraph(`This says nothing about your Raft.${hint}`));
  }
  return spaced(blocks);
}

/** A stack's lines must stay as they are. */
const errorOutputText = ({ replica, lines }: ErrorOutput, terminal: Terminal): string =>
  terminal.paragraph(`From the error output of ${replica}:`) + lines.map((line) => `  | ${line}\n`).join('');

const MAX_OTHER_FAILURES = 8;
const LINE_LENGTH = 78;

export function otherFailuresText({ otherFailures = [] }: CheckState, terminal: Terminal): string {
  if (otherFailures.length === 0) return '';

  const lines = otherFailures.slice(0, MAX_OTHER_FAILURES).map(({ title, message }) => {
    const line = `${title}: ${message}`.replace(/\s+/g, ' ');
    return line.length > LINE_LENGTH ? `${line.slice(0, LINE_LENGTH - 1)}…` : line;
  });
  if (lines.length < otherFailures.length) lines.push(`--json lists all ${otherFailures.length}.`);

  return terminal.paragraph(OTHER_FAILURES) + terminal.paragraphs(lines, { lead: '  ' });
}

/** The last lines. `replayFile` holds the failing run. */
export function footerText(
  { result, stages }: CheckState,
  replayFile: string | undefined,
  terminal: Terminal,
): string {
  const unchecked = stages
    .filter(({ status, note }) => status === 'not-checked' && note === undefined)
    .map(({ title }) => title);
  let last = '';
  if (result === 'broken' && unchecked.length > 0)
    last += terminal.paragraph(`Not checked yet: ${unchecked.join('; ')}.`, { colour: 'dim' });
  if (replayFile !== undefined) {
    last += terminal.paragraph(
      'To watch this run, run this command, and open the file below it on the page:',
    );
    last += `  ${terminal.paint('bold', `${programCall()} serve`)}\n`;
    last += `  ${terminal.paint('bold', replayFile)}\n`;
  }

  // With a replay, an empty line would make a short report longer than one screen.
  return replayFile === undefined ? spaced([last]) : last;
}
