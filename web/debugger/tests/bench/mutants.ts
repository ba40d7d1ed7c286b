/**
 * Runs the default search on mechanical mutants of the tests' Raft in Go or in Python, up to its first finding. It prints
 * a line for each: what became of it, its name, and the number of schedules. `cargo xtask bench search` bundles it,
 * and runs it in `web`.
 *
 * Usage: node mutants.mjs go|python [PATTERN]
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { loadPyodide } from 'pyodide';
import { loadCore } from '../../cli/core';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { CompileError } from '../../../cli/status';
import { ProgramSearch, type SearchPlan } from '../../core/pkg/raft_debugger.js';
import { FAULTS } from '../../../src/grading/step-checks';
import { DEFAULT_SCHEDULES as seeds } from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import { PYTHON_FOLDER } from '../../../src/share/python-files';
import { Python } from '../../runtimes/python/runtime';
import { Service } from '../../runtimes/service';
import { CS3700 } from '../../protocols/cs3700/descriptor';
import { LAB } from '../../protocols/lab/descriptor';
import type * as LabFolders from '../programs/lab-folders';
import { GO, mutantsOf, PYTHON, type Mutant } from './mutations';

/** What the constants at the top of the Raft in Python switch off. */
const UNUSED_IN_PYTHON =
  /pre_vote|PRE_VOTE|CLEAR_VOTE|TRACK_IN|ALL_HOLD|if FORWARD|forward|READ_INDEX|reads|read_round|__init__/;

const [language = '', pattern = ''] = process.argv.slice(2);
const read = (path: string): string => readFileSync(resolve('tests', path), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'raft-mutants-'));
const service = new Service(() => Python.load(loadPyodide, { indexURL: resolve('dist', PYTHON_FOLDER) }));

/** Each line has a name, and after " # " why that mutant is still a correct Raft. */
const harmless = new Set(
  read('bench/harmless-mutants.txt')
    .split('\n')
    .map((line) => line.split(' # ')[0]),
);

async function inGo(source: string): Promise<Program | null> {
  // That module finds the Raft by its own place, so it cannot be bundled.
  const labFolders = pathToFileURL(resolve('debugger/tests/programs/lab-folders.ts'));
  const { writeLab } = (await import(labFolders.href)) as typeof LabFolders;
  writeLab(folder, 2025, [read('programs/rafts/lab-raft.go'), source.replaceAll('$', '$$$$')]);
  try {
    return await buildRaft(await readLab(folder));
  } catch (failure) {
    if (failure instanceof CompileError) return null;
    throw failure;
  }
}

/** Shrinking is left out, since it changes no verdict. */
async function firstFinding(
  program: Program,
  plan: SearchPlan,
): Promise<{ isFound: boolean; tried: number }> {
  const search = new ProgramSearch(plan, undefined);
  while (search.count() > 0 && search.state().findings.length === 0) {
    for (let nth = 0, count = search.count(); nth < count; nth++) {
      const job = search.job(nth);
      if (job && search.take(nth, await service.trial(program, job))) break;
    }
    search.advance();
  }
  const { findings, tried, obstacle } = search.state();
  search.free();
  // A program that never says hello is not tried, and that verdict names the cause too.
  return { isFound: findings.length > 0 || obstacle !== undefined, tried };
}

async function outcomeOf({ name, source }: Mutant): Promise<string> {
  if (harmless.has(name)) return `harmless-${name} 0`;
  const program = language === 'go' ? await inGo(source) : { main: 'raft.py', files: { 'raft.py': source } };
  if (!program) return `unbuilt-${name} 0`;
  const plan = language === 'go' ? LAB.plan({ seeds }) : CS3700.plan({ seeds, faults: FAULTS, probes: true });
  const { isFound, tried } = await firstFinding(program, plan);
  return `${isFound ? 'found' : 'missed'}-${name} ${tried}`;
}

await loadCore();
const all =
  language === 'go'
    ? mutantsOf(read('programs/rafts/lab-raft.go'), GO)
    : mutantsOf(read('programs/rafts/threaded.py'), PYTHON, UNUSED_IN_PYTHON);
for (const mutant of all) if (new RegExp(pattern).test(mutant.name)) console.log(await outcomeOf(mutant));
rmSync(folder, { recursive: true });
