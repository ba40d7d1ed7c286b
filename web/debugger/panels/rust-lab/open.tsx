/** Opens a failure's file from the Rust lab, with its report beside the stage. */
import type { Playback } from '../../../src/engine/playback/events';
import { workbench, openWorkbench, closeWorkbench } from '../../../src/panels/layout/workbench';
import { notify } from '../../../src/state/browser/notices';
import { showPlayback } from '../../../src/state/run/playback';
import { playback } from '../../../src/state/run/run';
import { readLabReport } from '../../formats/lab-report';
import { LabPanel } from './panel';

export async function openLabReport(file: Playback): Promise<void> {
  const report = readLabReport(file.header.rustLab);
  if (typeof report === 'string') {
    await showPlayback(file);
    notify(`The report in this file is damaged (${report}), so only the run is shown.`, 'bad');
    return;
  }

  const { message } = report.call;
  const player = await showPlayback(file, message === undefined ? {} : { keptMessage: message });
  const bench = { name: 'Your report', isDebug: true, Panel: () => <LabPanel report={report} /> };
  openWorkbench(bench);

  // Beside another run, the report would describe a call that is not there.
  const stop = playback.subscribe((shown) => {
    if (shown === player) return;
    if (workbench.peek() === bench) closeWorkbench();
    queueMicrotask(() => stop());
  });
}
