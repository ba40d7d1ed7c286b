/** Folders and zips as one kind of tree, which is read only as far as it is needed. */
import { readdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { isEnvironment, isOfTool } from '../../../src/share/program-files';
import { isZipName, NoText } from '../../../src/engine/decoded';
import { Budget, entriesOf, unpack, type Entry } from '../../../src/engine/zip';
import { indexBy } from '../../../src/grading/class/index-by';
import { blobOf } from '../../../cli/files';

/** Limits for one submission. */
const MAX_BYTES = 100_000_000;
const MAX_FILES = 10_000;

interface Named {
  /** As results show it. */
  path: string;
  name: string;
}

export interface TreeFile extends Named {
  read(budget: Budget): Promise<Blob>;
}

export interface TreeFolder extends Named {
  list(): Promise<TreeNode[]>;
}

export type TreeNode = TreeFile | TreeFolder;

export const newBudget = (): Budget => new Budget(MAX_BYTES);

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
      return entry.isSymbolicLink() ? asLink(node) : node;
    });
  }
  return { path, name, list };
}

/** A link could lead to another student's work, or to the teacher's files. */
function asLink({ path, name }: Named): TreeFile {
  return {
    path,
    name,
    read: () => Promise.reject(new NoText('it is a symbolic link, which is not followed')),
  };
}

function inZip(parent: string, entries: readonly Entry[], depth: number): TreeNode[] {
  const byName = indexBy(entries, ({ path }) => [path.split('/')[depth]!]);

  return Array.from(byName, ([name, below]) => {
    const path = `${parent}/${name}`;
    const inside = below.filter((entry) => entry.path.split('/').length > depth + 1);
    if (inside.length > 0) return { path, name, list: () => Promise.resolve(inZip(path, inside, depth + 1)) };

    const entry = below.at(-1)!;
    if (entry.isLink) return asLink({ path, name });

    async function read(budget: Budget): Promise<Blob> {
      const { content } = (await unpack([entry], budget))[0]!;
      if (content instanceof Error) throw content;
      return content;
    }
    return { path, name, read };
  });
}

/** What a folder or a zip holds, by name. Names that begin with a dot are left out, and so is "..". */
export async function childrenOf(node: TreeNode, budget = new Budget()): Promise<TreeNode[]> {
  const all =
    'list' in node ? await node.list() : inZip(node.path, await entriesOf(await node.read(budget)), 0);
  return all.filter(({ name }) => !isOfTool(name)).sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** All files by their paths from these nodes on. Zips stay closed. */
export async function filesBelow(nodes: readonly TreeNode[]): Promise<Map<string, TreeFile>> {
  const files = new Map<string, TreeFile>();
  const queue = nodes.map((node) => ({ node, path: node.name }));

  for (const { node, path } of queue) {
    if (queue.length > MAX_FILES)
      throw new NoText(`it has more than ${MAX_FILES.toLocaleString('en')} files`);
    if ('read' in node) {
      files.set(path, node);
      continue;
    }

    const children = await childrenOf(node);
    if (isEnvironment(children.map(({ name }) => name))) continue;
    for (const child of children) queue.push({ node: child, path: `${path}/${child.name}` });
  }
  return files;
}
