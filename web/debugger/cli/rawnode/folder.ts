/** Finds etcd's Raft or TinyKV's on disk. This needs no Go, so it only looks for texts. */
import { readdir, realpath, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { sourcesOf, type Sources } from '../go/sources';
import { reading } from '../../../cli/files';
import { Failure } from '../../../cli/status';

export interface RawNodeOnDisk {
  /** The Raft's folder. */
  folder: string;
  /** Its sources without tests, by name. */
  sources: Sources;
}

/** A solution to MIT's lab may be built like etcd's Raft inside. */
function hasRawNode(sources: Sources): boolean {
  const all = Object.values(sources).join('\n');
  return /^func NewRawNode\(/m.test(all) && /\/e?raftpb"/.test(all) && !/labrpc"/.test(all);
}

/** `path` may be the Raft's folder, a file in it, or a repository with a folder `raft` at its top or one level down. */
export async function foldersWithRawNode(path: string): Promise<string[]> {
  const top = path.endsWith('.go') ? dirname(path) : path;
  const names = (await readdir(top).catch(() => [])).filter((name) => !name.startsWith('.')).sort();
  for (const level of [[top], [join(top, 'raft')], names.map((name) => join(top, name, 'raft'))]) {
    const found: string[] = [];
    for (const folder of level) if (hasRawNode(await sourcesOf(folder).catch(() => ({})))) found.push(folder);
    if (found.length > 0) return found;
  }
  return [];
}

/** Whether `path` is the Raft's own folder, or a file in it. */
export const isRawNode = async (path: string): Promise<boolean> =>
  hasRawNode(await sourcesOf(path.endsWith('.go') ? dirname(path) : path).catch(() => ({})));

export const holdsRawNode = async (path: string): Promise<boolean> =>
  (await foldersWithRawNode(path)).length > 0;

export async function readRawNode(path: string): Promise<RawNodeOnDisk> {
  await reading(path, () => stat(path));
  const [found, ...others] = await foldersWithRawNode(path);
  if (found === undefined)
    throw new Failure(`${path} has no package raft with func NewRawNode, as etcd-io/raft and TinyKV have`);
  if (others.length > 0)
    throw new Failure(`${path} has several Rafts. Name one: ${[found, ...others].join(', ')}`);
  return { folder: await realpath(found), sources: await sourcesOf(found) };
}
