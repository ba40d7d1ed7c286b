/** Recognizes a submission to CS 3700 by the files at the top of its folder. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isLauncher, isReplica, startsPrograms } from '../../../src/share/other-language';
import { isSource } from '../../../src/share/program-files';
import { beginningOf } from '../../../cli/files';

const SAMPLE_BYTES = 200_000;
const MAX_FILES = 200;

async function samplesIn(folder: string): Promise<{ name: string; text: string }[]> {
  const names = await readdir(folder).catch(() => []);
  const candidates = names.filter((name) => /^[^.]+$|^[^.].*\.(py|[cm]?js|go)$/.test(name)).sort();
  const samples = [];
  for (const name of candidates.slice(0, MAX_FILES)) {
    // Reading a pipe would never end.
    if (!(await stat(join(folder, name)).catch(() => null))?.isFile()) continue;
    const bytes = await beginningOf(join(folder, name), SAMPLE_BYTES).catch(() => undefined);
    samples.push({ name, text: new TextDecoder().decode(bytes) });
  }
  return samples;
}

/** The submission in this folder, in any language: its one main file, or else the folder. */
export async function submissionIn(folder: string): Promise<string | undefined> {
  const samples = await samplesIn(folder);
  if (samples.some(({ name }) => isLauncher(name))) return folder;
  const replicas = samples.filter(({ text }) => isReplica(text));
  const [only] = replicas;
  const standsAlone = only && (/\.[cm]?js$/.test(only.name) || only.text.includes('__main__'));
  if (replicas.length === 1 && standsAlone && isSource(only.name, only.text)) return join(folder, only.name);
  const hasGrader = samples.some(({ text }) => startsPrograms(text) && text.includes('kvstore'));
  return replicas.length > 0 || hasGrader ? folder : undefined;
}
