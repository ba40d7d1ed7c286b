/** Folders and zips as one kind of tree, which is read only as far as it is needed. */
import { readdir, readlink, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { isEnvironment, isOfTool } from '../../../src/share/program-files';
import { isZipName, NoText } from '../../../src/files/decoded';
import { Budget, entriesOf, unpack, type Entry } from '../../../src/files/zip';
import { indexBy } from '../../../src/grading/class/names/index-by';
import { blobOf } from '../../../cli/files';

/** Limits for one submission. */
const MAX_BYTES = 100_000_000;
const MAX_FILES = 10_000;

/** A program has only files, so a file of this name stands for its folder. `disk.py` creates just the folder. */
export const FOLDER_MARK = '.raft-playground-folder';

interface Named {
  /** As results show it. */
  path: string;
  name: string;
}

export interface TreeFile extends Named {
  read(budget: Budget): Promise<Blob>;
  /** For a symbolic link, the path that it names. */
  linkTarget?(): Promise<string>;
}

export interface TreeFolder extends Named {
  list(): Promise<TreeNode[]>;
}

export type TreeNode = TreeFile | TreeFolder;

export const newBudget = (): Budget => new Budget(MAX_BYTES);

/** We open only zips. */
export const isArchive = (name: string): boolean =>
  isZipName(name) || /\.(tar|tgz|gz|bz2|xz|rar|7z)$/i.test(name);

export const archivesAmong = (paths: readonly string[]): string[] =>
  paths.filter((path) => isArchive(path) && !isOfTool(path));

/** Why a failure might not be the fault of the student who submitted these paths. */
export function doubtAboutArchives(paths: readonly string[]): string | undefined {
  const [archive] = archivesAmong(paths);
  return archive && `${archive} was not opened, and may hold the program that the student meant`;
}

export const isContainer = (node: TreeNode): boolean => 'list' in node || isZipName(node.name);

export async function treeAt(path: string): Promise<TreeNode> {
  return onDisk(path.replace(/(?<=.)[/\\]+$/, ''), (await stat(path)).isDirectory());
}

function onDisk(path: string, isFolder: boolean): TreeNode {
  const name = basename(path);
  if (!isFolder) return { path, name, read: () => blobOf(path) };

  async function list(): Promise<TreeNode[]> {
    const entries = await readdir(path, { withFileTypes: true });
    return entries.map((entry) => {
      const node = onDisk(join(path, entry.name), entry.isDirectory());
      return entry.isSymbolicLink() ? asLink(node, () => readlink(node.path)) : node;
    });
  }
  return { path, name, list };
}

/** A link could lead to another student's work, or to the teacher's files. */
function asLink({ path, name }: Named, linkTarget: () => Promise<string>): TreeFile {
  return {
    linkTarget,
    path,
    name,
    read: () => Promise.reject(new NoText('it is a symbolic link, which is not followed')),
  };
}

function inZip(parent: string, entries: readonly Entry[], depth: number): TreeNode[] {
  const byName = indexBy(entries, ({ path }) => [path.split('/')[depth]!]);
  // A folder's own entry ends in "/".
  byName.delete('');

  return Array.from(byName, ([name, below]) => {
    const path = `${parent}/${name}`;
    const inside = below.filter((entry) => entry.path.split('/').length > depth + 1);
    if (inside.length > 0) return { path, name, list: () => Promise.resolve(inZip(path, inside, depth + 1)) };

    const entry = below.at(-1)!;

    async function read(budget: Budget): Promise<Blob> {
      const { content } = (await unpack([entry], budget))[0]!;
      if (content instanceof Error) throw content;
      return content;
    }
    if (entry.isLink) return asLink({ path, name }, async () => (await read(newBudget())).text());
    return { path, name, read };
  });
}

/** Everything that a folder or a zip holds, by name. */
export async function allChildrenOf(node: TreeNode, budget = new Budget()): Promise<TreeNode[]> {
  const all =
    'list' in node
      ? await node.list()
      : inZip(node.path, await entriesOf(await node.read(budget), { withFolders: true }), 0);
  return all
    .filter(({ name }) => name !== '.' && name !== '..')
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Leaves out hidden files, and the folders of tools. */
export async function childrenOf(node: TreeNode, budget = new Budget()): Promise<TreeNode[]> {
  return (await allChildrenOf(node, budget)).filter(({ name }) => !isOfTool(name));
}

const markOf = ({ path }: TreeFolder): TreeFile => ({
  path,
  name: FOLDER_MARK,
  read: () => Promise.resolve(new Blob()),
});

/**
 * All files by their paths from these nodes on. Zips stay closed. `withHidden` adds files such as `.env`, and a mark
 * for each folder that is empty or not searched.
 */
export async function filesBelow(
  nodes: readonly TreeNode[],
  { withHidden = false } = {},
): Promise<Map<string, TreeFile>> {
  const files = new Map<string, TreeFile>();
  const queue = nodes.map((node) => ({ node, path: node.name }));

  for (const { node, path } of queue) {
    if (queue.length > MAX_FILES)
      throw new NoText(`it has more than ${MAX_FILES.toLocaleString('en')} files`);
    if ('read' in node) {
      if (withHidden || !isOfTool(node.name)) files.set(path, node);
      continue;
    }

    const children = isOfTool(node.name) ? [] : await allChildrenOf(node);
    if (withHidden && children.length === 0) files.set(`${path}/${FOLDER_MARK}`, markOf(node));
    if (isEnvironment(children.map(({ name }) => name))) continue;
    for (const child of children) queue.push({ node: child, path: `${path}/${child.name}` });
  }
  return files;
}
