import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isZipName, NoText } from '../src/files/decoded';
import { Budget, entriesOf, type Entry } from '../src/files/zip';
import { Unreadable, type Input } from '../src/sources/input';
import { showsFailure } from '../src/sources/logs/answer/why';
import { linesOfReport } from '../src/sources/logs/answer/report-text';
import { readLogs } from '../src/sources/sources';
import { command } from './command';
import { flag } from './options';
import { blobOf, why as reasonOf } from './files';
import { plain, print, Progress } from './output';
import { Failure, FOUND, OK, WRONG } from './status';

export const why = command({
  name: 'why',
  summary: 'Explain from its logs why etcd, Consul or Vault has no leader',
  usage: 'LOG... [options]',
  description:
    'Reads etcd, Consul, Nomad or Vault server logs. Given complete logs, it reports who leads at the end or why nobody does, and why each leader was lost. Given an excerpt, it explains each line and what to check next.',
  operands: { LOG: 'a file, a .gz, a folder, a zip, or - for standard input' },
  options: { json: flag('print one JSON object') },
  examples: [
    ["Read three members' logs", 'why m1.log m2.log m3.log'],
    ['Read a folder, for a script', 'why logs --json'],
  ],
  exitStatus:
    '1 if there is no leader, or the logs show a lost leader, a member that cannot find a leader or cannot join, or a process that exited with an error. Otherwise 0 if the cluster has a leader, and 2 if the logs allow no verdict.',
  async run({ values, positionals }) {
    if (positionals.length === 0) throw new Failure('why needs logs: files, folders, or -');
    const names = (await Promise.all(positionals.map(filesIn))).flat();
    const progress = new Progress();
    const inputs = await inputsOf(names, progress);
    const { report, notes } = await readLogs(inputs).finally(() => progress.clear());
    if (values.json) await print(`${JSON.stringify({ ...report, notes })}\n`);
    else await print(`${[...linesOfReport(report), ...notes].map(plain).join('\n')}\n`);

    if (showsFailure(report)) return FOUND;
    return report.end.state === 'unknown' ? WRONG : OK;
  },
});

async function inputsOf(names: readonly string[], progress: Progress): Promise<Input[]> {
  const budget = new Budget();
  const inputs: Input[] = [];
  for (const name of names) {
    if (isZipName(name)) inputs.push(...(await inputsOfZip(name, budget)));
    else inputs.push({ name: name === '-' ? 'stdin' : plain(name), bytes: bytesOf(name, progress) });
  }
  return inputs;
}

/** A zip that cannot be read is one input that says why, like any other such file. */
async function inputsOfZip(name: string, budget: Budget): Promise<Input[]> {
  try {
    const entries = (await entriesOf(await blobOf(name))).filter(
      ({ path, isLink }) => !isLink && !/(^|\/)\./.test(path),
    );
    budget.spend(entries.reduce((sum, { size }) => sum + size, 0));
    return entries.map((entry) => ({ name: plain(`${name}/${entry.path}`), bytes: piecesOf(entry) }));
  } catch (failure) {
    if (!(failure instanceof NoText)) throw failure;
    const next = () => Promise.reject(new Unreadable(failure.message));
    return [{ name: plain(name), bytes: { [Symbol.asyncIterator]: () => ({ next }) } }];
  }
}

async function* piecesOf(entry: Entry): Input['bytes'] {
  try {
    yield* entry.pieces();
  } catch (failure) {
    throw failure instanceof NoText ? new Unreadable(failure.message) : failure;
  }
}

async function filesIn(name: string): Promise<string[]> {
  try {
    if (name === '-' || !(await stat(name)).isDirectory()) return [name];
    const entries = (await readdir(name, { withFileTypes: true })).filter(
      (entry) => !entry.name.startsWith('.'),
    );
    const found = entries.map(async (entry) => {
      const path = join(name, entry.name);
      if (entry.isDirectory()) return filesIn(path);
      // Kubernetes keeps links to its logs. Links to folders may form a circle, and a pipe may never end.
      return (await stat(path).catch(() => null))?.isFile() ? [path] : [];
    });
    return (await Promise.all(found)).flat().sort();
  } catch (failure) {
    throw failure instanceof Failure ? failure : new Failure(`cannot read ${name}: ${reasonOf(failure)}`);
  }
}

async function* bytesOf(name: string, progress: Progress): Input['bytes'] {
  let read = 0;
  try {
    for await (const piece of (name === '-'
      ? process.stdin
      : createReadStream(name)) as AsyncIterable<Buffer>) {
      read += piece.length;
      progress.show(`${plain(name)}: ${Math.round(read / 1e6)} MB`);
      yield piece;
    }
  } catch (failure) {
    throw new Unreadable(reasonOf(failure));
  }
}
