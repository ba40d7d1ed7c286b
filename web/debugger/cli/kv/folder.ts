/** Finds the key-value service of MIT's lab on disk. Like `../lab/folder.ts`, this only looks for texts. */
import { stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { reading } from '../../../cli/files';
import { sourcesOf, type Sources } from '../go/sources';
import { besideLabrpc, raftNear, readLab, type LabOnDisk } from '../lab/folder';
import { Failure } from '../../../cli/status';

/** The lab's server without Raft has a function of this name too, but that takes no `maxraftstate`. */
export const STARTS_SERVER = /^func\s+StartKVServer\s*\([^)]*labrpc\.ClientEnd[^)]*\bint,?\s*\)/m;

const USUAL_NAMES = ['kvraft1', 'kvraft'];

/** The texts without their comments, of which the lab's skeleton has many. */
export const codeIn = (sources: Sources): string =>
  Object.values(sources)
    .join('\n')
    .replaceAll(/\/\/.*|\/\*[^]*?\*\//g, '');

const isService = (sources: Sources): boolean => STARTS_SERVER.test(codeIn(sources));

export const hasVersions = (sources: Sources): boolean =>
  /^func\s+MakeClerk\s*\([^)]*\bClnt\b/m.test(codeIn(sources));

/** In the skeleton, no handler calls `Start` or `Submit` yet. */
const isBegun = (sources: Sources): boolean => /\.(Start|Submit)\(/.test(codeIn(sources));

/** `path` may be the service's folder, a file in it, or its `rsm`. */
async function serviceAt(path: string): Promise<LabOnDisk['service']> {
  const isFolder = (await stat(path).catch(() => null))?.isDirectory();
  if (!isFolder && !path.endsWith('.go')) return undefined;
  const named = isFolder ? path : dirname(path);
  const folder = basename(resolve(named)) === 'rsm' ? join(named, '..') : named;
  // Only the usual folder is a service for certain, and so must not be passed over if it cannot be read.
  const sources = USUAL_NAMES.includes(basename(resolve(folder)))
    ? await sourcesOf(folder)
    : await sourcesOf(folder).catch(() => ({}));
  // A course may keep all in one package, and there the folder means its Raft.
  return isService(sources) && !/^func\s+Make\s*\(/m.test(codeIn(sources)) ? { folder, sources } : undefined;
}

/** A service that cannot be read counts too, so that its reader says why. */
export const holdsService = (path: string): Promise<boolean> =>
  serviceAt(path).then(
    (service) => service !== undefined,
    () => true,
  );

/** The folder beside the service that it, or its `rsm`, imports as its Raft. */
async function importedRaft(folder: string, sources: Sources): Promise<string | undefined> {
  const code = codeIn(sources) + codeIn(await sourcesOf(join(folder, 'rsm')));
  for (const [, name] of code.matchAll(/"(?:[^"\n]*\/)?([\w.-]*raft[\w.-]*)"/g)) {
    const beside = await sourcesOf(join(folder, '..', name!)).catch(() => ({}));
    if (/^func\s+Make\s*\(/m.test(codeIn(beside))) return join(folder, '..', name!);
  }
  return undefined;
}

export async function readService(path: string): Promise<LabOnDisk> {
  await reading(path, () => stat(path));
  const found = await serviceAt(path);
  if (!found) throw new Failure(`${path} is not a key-value service folder with the lab’s StartKVServer`);
  const { sources } = found;
  const folder = besideLabrpc(found.folder);
  if (!/^func\s+MakeClerk\s*\(/m.test(codeIn(sources)))
    throw new Failure(`${path} has StartKVServer, but not the lab’s MakeClerk`);
  if (!isBegun(sources))
    throw new Failure(`the service in ${path} is not implemented yet: it never calls Start or Submit`);
  const raft = (await importedRaft(folder, sources)) ?? (await raftNear(folder));
  if (raft === undefined)
    throw new Failure(`there is no raft or raft1 folder with func Make next to ${path}`);
  const lab = await readLab(raft);
  return { ...lab, service: { folder: relative(lab.root, folder), sources } };
}

/** The folder of the service beside a Raft, if that is written. */
export async function serviceBeside(path: string): Promise<string | undefined> {
  const { root, folder: raft } = await readLab(path);
  const folder = join(root, raft === 'raft1' ? 'kvraft1' : 'kvraft');
  const sources = await sourcesOf(folder).catch(() => ({}));
  return isService(sources) && isBegun(sources) ? relative('.', folder) || '.' : undefined;
}

export async function notesOnService(path: string): Promise<string[]> {
  const folder = await serviceBeside(path);
  if (folder === undefined) return [];
  return [`This search tested only Raft. To test the key-value service too, search the folder ${folder}`];
}
