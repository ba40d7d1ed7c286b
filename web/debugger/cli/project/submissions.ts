/** Finds each student's project in a platform's export, or in a folder with an entry for each student. */
import { resolve } from 'node:path';
import { languageOfFile } from '../../../src/share/other-language';
import { isOfTool, isSource } from '../../../src/share/program-files';
import { isZipName, NoText } from '../../../src/files/decoded';
import {
  readMetadata,
  submissionAt,
  type GradescopeSubmission,
} from '../../../src/grading/class/submissions/gradescope-metadata';
import { indexBy } from '../../../src/grading/class/names/index-by';
import { uploadersOf, type Uploader } from '../../../src/grading/class/submissions/uploaders';
import { isMetadataFile } from '../../../src/share/submission-files';
import { reading } from '../../../cli/files';
import { plain, warn } from '../../../cli/output';
import { holdsSeveralStudents, isProjectFile } from './class-folder';
import {
  allChildrenOf,
  childrenOf,
  filesBelow,
  isArchive,
  isContainer,
  newBudget,
  treeAt,
  type TreeFile,
  type TreeNode,
} from './tree';

export interface Submission {
  path: string;
  /** The student's name. It is empty in an export, whose paths name the uploaders. */
  studentName: string;
  gradescope?: GradescopeSubmission;
  /** One folder or zip, or the files that the student uploaded one by one. */
  nodes: TreeNode[];
}

const EXTENSION = /(\.tar)?\.\w+$/;

/** How many folders or zips may be wrapped around an export or a project. */
const MAX_WRAPPERS = 3;

const isCode = (name: string): boolean =>
  isSource(name, '') || languageOfFile(name) !== undefined || name.endsWith('kvstore');

/** `ours` are the command's other files and folders, which may lie among the submissions. */
export async function submissionsIn(
  paths: readonly string[],
  ours: readonly string[],
): Promise<Submission[]> {
  const excluded = new Set(ours.map((path) => resolve(path)));
  const found: Submission[] = [];
  const single: TreeNode[] = [];

  for (const path of new Set(paths)) {
    const node = await reading(path, () => treeAt(path));
    const entries = await reading(path, () => classIn(node, paths.length === 1, excluded));
    if (entries === null) single.push(node);
    else found.push(...(await submissionsAmong(entries)));
  }
  found.push(...(await submissionsAmong(single)));

  // Shells sort by the locale, and all shards need the same order.
  return found.sort((one, other) => (one.path < other.path ? -1 : 1));
}

/** The folders above say nothing about these entries, except that Gradescope's export has a telling name. */
function uploaderOfEach(nodes: readonly TreeNode[]): (Uploader | undefined)[] {
  const files = nodes.map(({ path, name }) => {
    const parent = /assignment_\d+_export[/\\]$/.exec(path.slice(0, -name.length))?.[0] ?? '';
    return { file: parent + name, studentName: '' };
  });
  return uploadersOf(files).map(([uploader]) => uploader);
}

const isExport = (nodes: readonly TreeNode[]): boolean =>
  nodes.some(({ name }) => isMetadataFile(name)) || uploaderOfEach(nodes).some(Boolean);

/** The entries of a class, or null if this is one student's project. Among several paths, only an export is a class. */
async function classIn(
  node: TreeNode,
  isOnlyPath: boolean,
  excluded: ReadonlySet<string>,
): Promise<TreeNode[] | null> {
  if (!isContainer(node)) return null;

  const withoutOurs = (entries: TreeNode[]) => entries.filter(({ path }) => !excluded.has(resolve(path)));
  // One student's damaged zip must not stop the others.
  const entriesIn = (container: TreeNode) => childrenOf(container).then(withoutOurs, () => []);
  // Notes or a gradebook may lie beside the folder that has the class.
  const isWrapper = (entries: readonly TreeNode[]): boolean =>
    entries.filter(isContainer).length === 1 &&
    entries.every((entry) => isContainer(entry) || (isOnlyPath && !isCode(entry.name)));

  const top = await (isOnlyPath ? childrenOf(node).then(withoutOurs) : entriesIn(node));
  const levels = [top];
  while (levels.length <= MAX_WRAPPERS && isWrapper(levels.at(-1)!))
    levels.push(await entriesIn(levels.at(-1)!.find(isContainer)!));

  const uploads = levels.find(isExport);
  if (uploads) return uploads;
  if (!isOnlyPath || isExport([node])) return null;

  const innermost = levels.at(-1)!;
  const mayBeWrappedClass = innermost !== top && innermost.filter(isContainer).length > 1;
  if (mayBeWrappedClass && (await holdsSeveralStudents(innermost))) return withoutProjectFiles(innermost);

  // Zipping a folder puts that folder into the zip.
  const entries = 'read' in node && top.length === 1 ? (levels[1] ?? top) : top;
  const sign = entries.find(isProjectFile);
  if (sign === undefined) return entries;
  if (await holdsSeveralStudents(entries)) return withoutProjectFiles(entries);

  warn(
    plain(
      `${node.path} counts as one student's project, because it has ${sign.name}. If it is a class, move that elsewhere`,
    ),
  );
  return null;
}

function withoutProjectFiles(entries: readonly TreeNode[]): TreeNode[] {
  for (const { path } of entries.filter(isProjectFile))
    warn(plain(`${path} was skipped: it belongs to no student`));
  return entries.filter((entry) => !isProjectFile(entry));
}

async function submissionsAmong(all: readonly TreeNode[]): Promise<Submission[]> {
  const lists = all.filter((node): node is TreeFile => 'read' in node && isMetadataFile(node.name));
  const metadata = lists.map(async ({ path, read }) => ({
    path,
    content: await reading(path, () => read(newBudget())),
  }));
  const { submitters, warnings } = await readMetadata(await Promise.all(metadata));
  for (const warning of warnings) warn(warning);

  const nodes = all.filter(({ name }) => !isMetadataFile(name));
  const uploaders = uploaderOfEach(nodes);
  const submissions: Submission[] = [];
  const uploads: { node: TreeNode; uploader: Uploader }[] = [];

  for (const [nth, node] of nodes.entries()) {
    const { path, name } = node;
    const gradescope = submissionAt(name, submitters);
    const uploader = uploaders[nth];

    if (gradescope) submissions.push({ path, studentName: '', gradescope, nodes: [node] });
    else if (uploader) uploads.push({ node, uploader });
    else if ('list' in node) submissions.push({ path, studentName: name, nodes: [node] });
    else if (isCode(name) || isArchive(name))
      submissions.push({ path, studentName: name.replace(EXTENSION, ''), nodes: [node] });
    else warn(plain(`${path} was skipped: it is not a folder, a zip or a program`));
  }

  // Canvas numbers each file, and the other platforms each attempt.
  const attempts = indexBy(uploads, ({ uploader: { key, platform, order } }) => [
    platform === 'Canvas' ? key : `${key} ${order}`,
  ]);
  const ownNames = new Map(uploads.map(({ node, uploader }) => [node, uploader.ownName || node.name]));
  for (const attempt of attempts.values()) {
    const nodes = attempt.map(({ node }) => node);
    submissions.push(...projectsOf(nodes, ownNames));
  }
  return submissions;
}

/** Each folder or zip of one student is a project, and so are their single files together. */
function projectsOf(uploads: readonly TreeNode[], ownNames: ReadonlyMap<TreeNode, string>): Submission[] {
  // Moodle puts a student's comment into a folder of its own.
  const withFiles = uploads.filter(({ name }) => !name.includes('_assignsubmission_onlinetext'));
  const nodes = withFiles.length > 0 ? withFiles : uploads;

  const projects = nodes.filter(isContainer).map((node) => [node]);
  const loose = nodes.filter((node) => !isContainer(node));
  // Of two files with one name, the later one counts.
  loose.sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));

  const renamed = loose.map((node) => ({ ...node, name: ownNames.get(node)! }));
  if (projects.length === 0 || renamed.some(({ name }) => isCode(name))) projects.push(renamed);
  return projects.map((own) => ({ path: own[0]!.path, studentName: '', nodes: own }));
}

/** The project's files by their paths. Throws with the reason if it cannot be unpacked. */
export async function filesOf({ nodes }: Submission): Promise<Map<string, TreeFile>> {
  const budget = newBudget();
  let top = isContainer(nodes[0]!) ? await allChildrenOf(nodes[0]!, budget) : nodes;

  for (let depth = 0; ; depth++) {
    const files = await filesBelow(top, { withHidden: true });
    const all = [...files.values()].filter(({ name }) => !isOfTool(name));
    if (all.some(({ name }) => isCode(name)) || depth === MAX_WRAPPERS) return files;

    const [archive, another] = all.filter(({ name }) => isArchive(name));
    if (archive === undefined) return files;
    if (another)
      throw new NoText(`it has both ${archive.name} and ${another.name}. Keep only the one to grade`);
    if (!isZipName(archive.name)) throw new NoText(`${archive.name} is not a zip. Unpack it into a folder`);
    top = await allChildrenOf(archive, budget);
  }
}
