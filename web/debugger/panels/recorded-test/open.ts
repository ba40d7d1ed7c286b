/** Opens a recorded `go test`. `cli/go-test/explain` writes and serves it. */
import { batch } from '@preact/signals';
import type { Playback } from '../../../src/engine/playback/events';
import { readRecordedTest } from '../../formats/recorded-test';
import { notify } from '../../../src/state/browser/notices';
import { showBottomPanel } from '../../../src/panels/layout/open-panels';
import { openWorkbench } from '../../../src/panels/layout/workbench';
import { room } from '../../../src/state/browser/screen-size';
import { showGroup } from './groups';
import { TestPanel } from './panel';
import { showReport } from './shown';

const BENCH = { name: 'Your test', isDebug: true, Panel: TestPanel };

const openPanel = (): void => openWorkbench(BENCH);

/** Returns false if the explanation is damaged. The file is still an ordinary playback of its first group then. */
export async function openRecordedTest(file: Playback): Promise<boolean> {
  const read = readRecordedTest(file);
  if (typeof read === 'string') {
    notify(`The explanation in this file is damaged (${read}), so only the run is shown.`, 'bad');
    return false;
  }
  const { reports, firstGroup, message, end } = read.test;
  const first = reports.find(({ group }) => group === firstGroup);
  // A test that has passed ends with its cleanup, in which all peers are down.
  const at = first?.at ?? (message === undefined ? 0 : end);
  await showGroup({ ...read, openPanel }, firstGroup, at, first);
  batch(() => {
    showReport(reports[0]?.report.excerpts[0]?.place ?? null);
    openPanel();
    if (room.peek() !== 'phone') showBottomPanel('diagram');
  });
  return true;
}
