/** Finds the Raft of MIT's lab on disk. This needs no Go, so it only looks for texts; the build then parses them. */
import { existsSync, realpathSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { isSource } from '../../../src/share/program-files';
import { beginningOf, reading } from '../../../cli/files';
import { readFolder, type Folder, type Sources } from '../go/sources';
import { Failure } from '../../../cli/status';

/** How far below a repository's root the Raft may be. */
const DEPTH = 4;
/** How far below the Raft's parent folder a service may be, as `kvraft1/rsm` is. */
const DEPTH_OF_SERVICE = 3;
const USUAL_NAME = /^raft1?$/;

export const LOOKED_FOR =
  'The search supports MIT 6.5840 or 6.824 (Go). It looks for func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg), with or without the Persister.';

const textsOf = (folder: Folder): string[] => Object.values(folder.sources);

const hasRaft = (folder: Folder): boolean =>
  textsOf(folder).some((text) => /^func\s+Make\s*\(/m.test(text) && text.includes('labrpc'));

export function realOrSame(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return path;
  }
}

/** Reads `path` and the folders below it, down to the first level that has a Raft. A Go file stands for its folder. */
async function survey(path: string, maxFolders = Infinity): Promise<Folder[]> {
  const what = await stat(path).catch(() => null);
  if (!what?.isDirectory()) return what && path.endsWith('.go') ? [await readFolder(dirname(path))] : [];
  const all: Folder[] = [];
  const seen = new Set<string>();
  for (let [level, depth] = [[path], 0]; depth <= DEPTH && !all.some(hasRaft); depth++) {
    const below: string[] = [];
    for (const next of level.slice(0, maxFolders - all.length)) {
      // Links may lead to the same folder twice, or in a circle.
      if (seen.has(realOrSame(next))) continue;
      seen.add(realOrSame(next));
      const folder = await readFolder(next);
      all.push(folder);
      below.push(...folder.folders);
    }
    level = below;
  }
  return all;
}

export const holdsLab = async (path: string): Promise<boolean> => (await survey(path)).some(hasRaft);

/** The current folder may be a home folder or a whole disk. */
const MAX_FOLDERS_UNASKED = 1000;

/** Like `holdsLab`, for a folder that nobody named: further down, a stray file with `func Make` is not enough. */
export async function labInReach(path: string): Promise<boolean> {
  const isLab = (folder: string): boolean =>
    folder === path || USUAL_NAME.test(basename(folder)) || existsSync(join(folder, '..', 'labrpc'));
  return (await survey(path, MAX_FOLDERS_UNASKED)).some((folder) => hasRaft(folder) && isLab(folder.path));
}

/** Whether `path` is meant as Go, also if it has no Raft that we can run. Go repositories often hold a few scripts. */
export async function holdsGo(path: string): Promise<boolean> {
  if (path.endsWith('.go')) return true;
  const all = await survey(path);
  if (all.some(hasRaft) || all.some((folder) => folder.hasUnreadableSource)) return true;
  const texts = all.flatMap(textsOf);
  if (texts.length === 0) return false;
  let scripts = 0;
  for (const file of all.flatMap(({ otherFiles }) => otherFiles)) {
    // Only a file without an extension is known by its first lines.
    const start = basename(file).includes('.') ? null : await beginningOf(file, 1000).catch(() => null);
    if (isSource(basename(file), start ? new TextDecoder().decode(start) : '')) scripts++;
  }
  return scripts === 0 || (scripts < texts.length && texts.some((text) => /raft/i.test(text)));
}

export interface LabOnDisk {
  /** The folder that holds the Raft's. */
  root: string;
  /** The name of the Raft's folder. */
  folder: string;
  /** Its sources without tests, by name. */
  sources: Sources;
  /** The key-value service to build above the Raft: its folder's path from `root`, and its sources. */
  service?: { folder: string; sources: Sources };
  /** Stored sources to build instead of those on disk, by their folder's real path. */
  stored?: Record<string, Sources>;
}

/** `path` may be the Raft's folder, a file in it, or a folder above it. */
export async function readLab(path: string): Promise<LabOnDisk> {
  await reading(path, () => stat(path));
  const all = await survey(path);
  // Copies such as `raft_old` often lie beside the real one, and must not stand in for one that cannot be read.
  const candidates = all.filter(
    (folder) => hasRaft(folder) || (folder.failure && USUAL_NAME.test(basename(folder.path))),
  );
  const named = candidates.filter((folder) => USUAL_NAME.test(basename(folder.path)));
  const [found, ...others] = named.length > 0 ? named : candidates;
  if (found === undefined) throw all.find(({ failure }) => failure)?.failure ?? (await noRaft(path, all));
  if (others.length > 0)
    throw new Failure(
      `${path} has several Rafts. Name one: ${[found, ...others].map((one) => one.path).join(', ')}`,
    );
  if (found.failure) throw found.failure;
  const raft = besideLabrpc(found.path);
  return { root: dirname(raft), folder: basename(raft), sources: found.sources };
}

/** A link may lead into a lab, or from a lab to a Raft that is kept elsewhere. */
export function besideLabrpc(path: string): string {
  // Node's working directory has its links resolved, while the shell's has not.
  const { PWD = '.' } = process.env;
  const asNamed = resolve(realOrSame(PWD) === process.cwd() ? PWD : '.', path);
  const real = realpathSync.native(path);
  const places = [real, asNamed].filter((place) => realOrSame(place) === real);
  return places.find((place) => existsSync(join(dirname(place), 'labrpc'))) ?? real;
}

async function noRaft(path: string, all: Folder[]): Promise<Failure> {
  const raft = all[0] && (await raftNear(all[0].path));
  const user = all[0] && textsOf(all[0]).find((text) => /"([^"\n]*\/)?(raft1?|raftapi|rsm)"/.test(text));
  const service = user && /^package\s+(\w+)/m.exec(user)?.[1];
  if (raft && /shard/i.test((service ?? '') + basename(resolve(all[0]!.path))))
    return new Failure(
      `${path} belongs to the sharded lab, which the search does not support yet. It supports the key-value service in kvraft or kvraft1, and the Raft in ${raft}`,
    );
  if (raft && service)
    return new Failure(
      `${path} contains the service ${service}, but no StartKVServer, so the search can only test the Raft below it. That Raft is in ${raft}`,
    );

  const hint = raft ? `\nThere is a supported Raft in ${raft}` : otherConstructor(all);
  return new Failure(`${path} has no Raft that the search can run. ${LOOKED_FOR}${hint}`);
}

export async function raftNear(path: string): Promise<string | undefined> {
  for (let [above, level] = [join(path, '..'), 0]; level < DEPTH_OF_SERVICE; level++) {
    for (const name of ['raft1', 'raft'])
      if (hasRaft(await readFolder(join(above, name)))) return join(above, name);
    above = join(above, '..');
  }
  return undefined;
}

/** Names a function that looks like the constructor of another course, or is "". */
function otherConstructor(all: Folder[]): string {
  for (const { path, sources } of all)
    for (const [file, text] of Object.entries(sources)) {
      const head = /^func (Make|New)\w*\([^)]{0,300}\) \(?\*?[\w.]{0,20}Raft\b/m.exec(text)?.[0];
      if (head) return `\n${join(path, file)} has ${head.replace(/\s+/g, ' ')}`;
    }
  return '';
}
