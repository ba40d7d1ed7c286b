/**
 * Plants each known mistake in the tests' Rafts, and searches up to the first report. It prints a line for each: whether
 * the report begins in the right function, the mistake, and the number of schedules. `cargo xtask bench mistakes`
 * bundles it, and runs it in `web`.
 *
 * Usage: node mistakes.mjs [PATTERN] [SCHEDULES] [FOLDER_FOR_REPORTS]
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { loadPyodide } from 'pyodide';
import { loadCore } from '../../cli/core';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import type { SearchPlan, TrialJob, TrialOutcome } from '../../core/pkg/raft_debugger.js';
import { FAULTS } from '../../../src/grading/step-checks';
import { fullReportOf } from '../../grading/full-report';
import { DEFAULT_SCHEDULES, searchProgram } from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import { PYTHON_FOLDER } from '../../../src/share/python-files';
import { Python } from '../../runtimes/python/runtime';
import { Service } from '../../runtimes/service';
import { CS3700 } from '../../protocols/cs3700/descriptor';
import { LAB } from '../../protocols/lab/descriptor';
import { Pool } from '../../../src/workers/pool';
import { expectConsistent } from '../programs/contradictions';
import type * as KnownMistakes from '../programs/known-mistakes';
import type * as LabFolders from '../programs/lab-folders';

// These modules find the Rafts by their own place, so they cannot be bundled.
const unbundled = (file: string) => import(pathToFileURL(resolve('debugger/tests/programs', file)).href);
const { writeLab } = (await unbundled('lab-folders.ts')) as typeof LabFolders;
const known = (await unbundled('known-mistakes.ts')) as typeof KnownMistakes;

const [pattern = '', schedules = DEFAULT_SCHEDULES, reports] = process.argv.slice(2);
const seeds = Number(schedules);
const folder = mkdtempSync(join(tmpdir(), 'raft-mistakes-'));
const service = new Service(() => Python.load(loadPyodide, { indexURL: resolve('dist', PYTHON_FOLDER) }));

async function builtInGo(name: string): Promise<Program> {
  writeLab(folder, 2025, ...known.inGo(name));
  return buildRaft(await readLab(folder));
}

/** Shrinking would take most of the time, so every smaller schedule counts as passed without a run. */
function firstReport(program: Program, plan: SearchPlan) {
  let last: TrialOutcome | undefined;
  let isShrinking = false;
  const trial = async (_: unknown, job: TrialJob): Promise<TrialOutcome> => {
    if (last && isShrinking && !job.plan.explains) return { ...last, bugs: [] };
    last = await service.trial(program, job);
    return last;
  };
  const pool = new Pool(() => ({ isOpen: true, close() {} }), 1);
  return searchProgram(pool, trial, plan, { onBugs: () => void (isShrinking = true) });
}

async function outcomeOf(language: 'go' | 'python', name: string, planted: string[]): Promise<string> {
  const program = language === 'go' ? await builtInGo(name) : known.inPython(name);
  const plan = language === 'go' ? LAB.plan({ seeds }) : CS3700.plan({ seeds, faults: FAULTS, probes: true });
  const { found, tried } = await firstReport(program, plan);
  const report = found && fullReportOf(found, program.files);
  if (!report) return `missed-${language}-${name} ${tried}`;
  expectConsistent(report);
  if (reports) writeFileSync(join(reports, `${language}-${name}.json`), JSON.stringify({ report, found }));
  const shown = known.firstFunctions(report);
  const outcome = shown.some((one) => planted.includes(one)) ? 'right' : 'wrong';
  return `${outcome}-${language}-${name} (${report.title} in ${shown.join(', ') || 'no function'}) ${tried}`;
}

await loadCore();
for (const [name, mistake] of Object.entries(known.MISTAKES)) {
  for (const language of ['go', 'python'] as const) {
    const planted = mistake[language]?.map(([inFunction]) => inFunction);
    if (planted && new RegExp(pattern).test(`${language}-${name}`))
      console.log(await outcomeOf(language, name, planted));
  }
}
rmSync(folder, { recursive: true });
