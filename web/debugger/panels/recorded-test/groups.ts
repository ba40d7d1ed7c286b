/** Puts one group of a recorded test on the stage. */
import type { TestReport } from '../../core/pkg/raft_debugger.js';
import { spanOf } from '../../grading/full-report';
import { openDiagramAt } from '../../../src/state/inquiries/diagram';
import { goTo } from '../../../src/state/run/moment';
import { showPlayback } from '../../../src/state/run/playback';
import { playback } from '../../../src/state/run/run';
import { linkToCode } from '../../../src/panels/inspector/recorded-code';
import { CodeLink } from './code-link';
import { shownTest, showTest, type ShownTest } from './shown';

/** Without a report, the diagram shows this much before the moment, in µs. */
const SPAN = 1_000_000;

const PRESENTATION = { startsCommands: true, reportsState: true, shortName: (nth: number) => `P${nth}` };

/** Shows a group at a time in µs. The diagram opens on the messages behind `report`. */
export async function showGroup(
  test: Omit<ShownTest, 'group' | 'player'>,
  group: number,
  at: number,
  report?: TestReport,
): Promise<void> {
  const before = shownTest.peek();
  const isOnStage = before?.test === test.test && before.group === group && before.player === playback.peek();
  if (!isOnStage) {
    const player = await showPlayback(test.playbacks[group]!, { presentation: PRESENTATION });
    showTest({ ...test, group, player });
    linkToCode({ player, Link: CodeLink });

    const hasBug = report?.report.events.some(({ kind }) => kind === 'bug') === true;
    const span = hasBug
      ? spanOf(report.report)
      : { from: Math.max(0, at - SPAN), to: Math.max(SPAN, at + SPAN / 10) };
    openDiagramAt({ player, ...span });
  }
  await goTo(Math.min(at, test.test.end));
}
