/** `grade --virtual`: runs a Python or JavaScript program in virtual time, with the same code as the page. */
import { readdir } from 'node:fs/promises';
import nodeModule from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { parentPort } from 'node:worker_threads';
import type * as Pyodide from 'pyodide';
import type { PlaybackEvent } from '../engine/playback/events';
import { placeText } from '../engine/playback/tape';
import { canSuspend, languageOf, type Program } from '../guests/guest';
import {
  importedNames,
  isDataOf,
  LARGEST_DATA,
  isSkipped,
  isSource,
  MOST_CHARACTERS,
  MOST_FILES,
  programOf,
} from '../guests/program-files';
import { Python } from '../guests/python';
import { PYTHON_FOLDER } from '../guests/python-files';
import { Service } from '../guests/service';
import { loadCore } from './core';
import { readText } from './files';
import type { Examined } from './grade-programs';
import type { Job } from './grade-worker';
import { plain } from './output';
import { Failure } from './status';

export interface VirtualTask {
  does: 'virtual';
  program: Program;
  records: boolean;
}

/** Reads the program that a call names, and the files beside it that it imports. */
export async function readProgram(call: readonly string[]): Promise<Program> {
  // People write the same call as without --virtual.
  const [path, ...more] = call.filter((word) => !/^(python[\d.]*|node|-u)$/.test(basename(word)));
  if (path === undefined || more.length > 0)
    throw new Failure('--virtual takes one file after --, the one to start');
  const main = basename(path);
  const files = { [main]: await readText(path, MOST_CHARACTERS) };
  if (!isSource(main, files[main]!)) {
    throw new Failure(`${path} is neither Python nor JavaScript: grade it without --virtual`);
  }
  if (languageOf({ main }) === 'python') {
    enableSuspending();
    for (let known = 0; known < Object.keys(files).length;) {
      known = Object.keys(files).length;
      await addImported(files, dirname(path), '');
    }
  }
  const program = programOf(files, main);
  if ('place' in program) throw new Failure(`${path}: the program ${program.message}`);
  return program;
}

/** Adds each module and package whose name stands in an import: the folder may hold much else. */
async function addImported(files: Record<string, string>, root: string, folder: string): Promise<void> {
  const [code, words] = [Object.values(files).join(), importedNames(Object.values(files))];
  for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
    const path = folder + entry.name;
    if (isDataOf(code, path)) {
      const text = await readText(join(root, path), LARGEST_DATA).catch(() => null);
      if (text !== null) files[path] = text;
    }
    const isNamed = folder !== '' || words.has(entry.name.replace(/\.py$/, ''));
    if (!isNamed || isSkipped(path) || Object.keys(files).length > MOST_FILES) continue;
    if (entry.isDirectory()) await addImported(files, root, `${path}/`);
    else if (path.endsWith('.py')) files[path] ??= await readText(join(root, path), MOST_CHARACTERS);
  }
}

/** Some releases of Node 24 have it behind a flag, which takes effect in workers that start later. */
function enableSuspending(): void {
  if (parseInt(process.versions.node) < 24) {
    throw new Failure(
      `--virtual needs Node 24 or later for Python, and this is ${process.version}. Try: npx node@24 ${process.argv.slice(1).join(' ')}`,
    );
  }
  if (!canSuspend()) setFlagsFromString('--experimental-wasm-jspi');
}

/** In a worker: does one job after the other. */
export async function virtualJobs(task: VirtualTask): Promise<void> {
  await loadCore();
  const service = new Service(loadPython);
  let turn = Promise.resolve();
  parentPort!.on('message', (job: Job) => {
    turn = turn.then(async () =>
      parentPort!.postMessage({ place: job.place, ...(await done(service, task, job)) }),
    );
  });
}

async function done(
  service: Service,
  { program, records }: VirtualTask,
  { text, seed }: Job,
): Promise<Examined | { refused: string }> {
  const started = await service.start({ program, test: text, seed }, records);
  if ('place' in started) return { refused: `${started.place}: ${started.message}` };
  const parts: PlaybackEvent[][] = [];
  for (let over = false; !over;) {
    const progress = await service.run(Infinity, false);
    parts.push(progress.events);
    ({ over } = progress);
    parentPort!.postMessage('alive');
  }
  const { report, fault } = await service.verdict();
  const told =
    fault && `seed ${seed}, at ${(fault.at / 1e6).toFixed(3)} s: ${fault.text}${placeText(fault.place)}`;
  const header = { title: program.main, ...started, seed };
  return { report, remarks: told === null ? [] : [plain(told)], playback: { header, events: parts.flat() } };
}

type Resolve = (name: string, context: unknown, next: (name: string) => unknown) => unknown;

export async function loadPython(): Promise<Python> {
  // Pyodide imports the package `ws` for real sockets, which programs never get.
  const resolve: Resolve = (name, _, next) => next(name === 'ws' ? 'data:text/javascript,' : name);
  (nodeModule as unknown as { registerHooks(hooks: { resolve: Resolve }): void }).registerHooks({ resolve });
  const folder = new URL(PYTHON_FOLDER, import.meta.url);
  const { loadPyodide } = (await import(/* @vite-ignore */ `${folder.href}pyodide.mjs`)) as typeof Pyodide;
  return Python.load(loadPyodide, { indexURL: fileURLToPath(folder) });
}
