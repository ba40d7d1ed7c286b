/** The result of a check, for a terminal or a pipe. */
import type { CheckStage, StageStatus } from '../../src/engine/pkg/raft_playground.js';
import { NOTHING_TO_FIX, type CheckState } from '../../src/grading/check/check';
import { headingOf } from '../../src/grading/report';
import { bugText, type Printing } from '../search/bug-text';
import { problemText } from '../search/problem-text';
import { programCall } from '../shell';
import type { Colour, Terminal } from '../terminal';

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
  } else {
    blocks.push(terminal.paragraph(NOTHING_TO_FIX, { colour: 'green' }));
    blocks.push(...advice.map((one) => problemText(one, printing)));
  }
  if (result === 'not tried')
    blocks.push(
      terminal.paragraph(
        'This says nothing about your Raft. "grade -- PROGRAM" tests any program in real time.',
      ),
    );
  return spaced(blocks);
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
      `To watch this run, start "${programCall()} serve" and open this file on the page:`,
    );
    last += `  ${terminal.paint('bold', replayFile)}\n`;
  }

  return spaced([last]);
}
