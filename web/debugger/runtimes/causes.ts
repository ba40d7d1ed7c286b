/** Finds the lines of a run's problems. The core names a few steps, and a replay records which lines run in them. */
import type { Causes, ProblemReport, ProgramRun } from '../core/pkg/raft_debugger.js';
import type { AskedRun } from './asked-run';
import { Driver } from './driver';
import type { Guest } from './guest';
import type { Line } from './probe';

/** `replay` must be a new run with the setup of the one that was judged. */
export async function recordPaths(causes: Causes, guest: Guest, replay: ProgramRun): Promise<void> {
  const wanted = new Set(causes.steps());
  const last = Math.max(...wanted);
  let step = 0;

  const probing: Guest = {
    start(launch) {
      const process = guest.start({ ...launch, watch: [], probes: true });
      return {
        kill: (slowDisk) => process.kill(slowDisk),
        step: (now, datagram) => process.step(now, datagram, wanted.has(step) ? 'lines' : undefined),
      };
    },
  };

  const names = replay.names();
  const driver = new Driver(probing, names, replay.launch(), ({ process, now }, { probed }) => {
    if (probed && !probed.isCut)
      causes.add_path(step, names.members[process]!, now, JSON.stringify(probed.lines.map(forCore)));
  });
  replay.play(Infinity, false);
  await driver.drive(
    () => (step <= last ? replay.next(false) : undefined),
    (taken) => {
      step += 1;
      replay.took(taken);
    },
  );
  await driver.close();
}

function forCore({ place, sent, changes }: Line) {
  return { place, sent, stores: changes.some(({ items = [] }) => items.length > 0) };
}

/** Adds counts, blocking conditions or a lost value's path to the first problem. */
export async function inquire(causes: Causes, run: AskedRun): Promise<void> {
  causes.inquire(run);
  for (let watch = causes.watch(); watch; watch = causes.watch()) causes.add_facts(await run.replay(watch));
}

export function reportsOf(causes: Causes): ProblemReport[] {
  const reports: ProblemReport[] = [];
  for (let report = causes.report(0); report; report = causes.report(reports.length)) reports.push(report);
  return reports;
}
