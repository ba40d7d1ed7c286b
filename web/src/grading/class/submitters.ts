/** Sorts files into pieces of work that each come from one submitter, before anything is known about the class. */
import { isZipName } from '../../files/decoded';
import { digest } from '../../share/digest';
import type { Placed } from '../results';
import { segmentsOf } from './gradescope-metadata';
import { indexBy } from './index-by';
import { fitsName, idsIn, keyOfName, lettersOf, tidy, wordsOf } from './names';
import { PLATFORMS } from './platforms';
import type { RosterIndex } from './roster-index';
import type { Uploader } from './uploaders';

/** An uploader or, outside an export, whoever typed one name into the files of one zip or folder. */
export interface Submitter<File extends Placed = Placed> {
  key: string;
  uploader: Uploader | undefined;
  /** The different names in the files. */
  typed: string[];
  files: File[];
  /** The zip or folder that has all of these files and no other work, or else the first file. */
  path: string;
  /** Outside an export: the name of a folder or file that names rows of the roster. */
  folder?: string | undefined;
  /**
   * Outside an export: set if the work has a folder to itself, as on a platform that we don't know, or a zip that
   * seems to be from another student than the other zips with this name.
   */
  ownFolder?: string | undefined;
  /** Names this work in a match by hand. The first is for a new match, and the others may be in stored ones. */
  matchKeys: string[];
}

export function submitterKeysOf({ uploaders, tag, exercise }: Placed): string[] {
  if (uploaders.length > 0) return uploaders.map(({ key }) => key);
  return exercise === '' || tidy(tag) === '' ? [] : [`typed ${keyOfName(tag)}`];
}

export function submitterOf<File extends Placed>(key: string, files: File[]): Submitter<File> {
  const names = files.map(({ tag }) => tidy(tag)).filter((name) => name !== '');
  const spellings = indexBy(names.sort(), (name) => [keyOfName(name)]);
  const typed = Array.from(spellings.values(), ([first]) => first!);
  return {
    key,
    uploader: files[0]!.uploaders.find((one) => one.key === key),
    typed,
    files,
    path: files[0]!.file,
    matchKeys: [key],
  };
}

export function nameOfSubmitter({ uploader, typed }: Submitter): string {
  if (!uploader) return typed[0]!;
  if (uploader.name !== '' && !PLATFORMS[uploader.platform].joinsNames) return uploader.name;
  // Canvas's "leeann" is hard to read by itself.
  const own = typed.find((name) => uploader.name === '' || fitsName(name, uploader.name));
  const account = uploader.name || uploader.id;
  return own === undefined ? account : `${own} (${account})`;
}

const foldersOf = (path: string): string[] => segmentsOf(path).slice(0, -1);

function countSharedFolders(files: readonly Placed[]): number {
  const paths = files.map(({ file }) => foldersOf(file));
  const first = paths[0] ?? [];
  const differs = first.findIndex((folder, nth) => paths.some((path) => path[nth] !== folder));
  return differs < 0 ? first.length : differs;
}

/** With a roster, each zip or folder is matched by itself, and its row joins it to the student's other work. */
export function submittersOf<File extends Placed>(
  all: readonly File[],
  index?: RosterIndex | null,
): Submitter<File>[] {
  const byKey = indexBy(all, submitterKeysOf);
  const layout = new Layout([...byKey.values()].flat());

  const submitters = [...byKey].flatMap(([key, files]) => {
    const whole = submitterOf(key, files);
    return whole.uploader ? [whole] : piecesOf(whole, layout, index);
  });
  addMatchKeys(submitters.filter(({ uploader }) => !uploader));
  addDamagedFiles(submitters, all);
  addPaths(submitters);
  return submitters.sort((one, other) => (one.key < other.key ? -1 : 1));
}

/** Which folders are the teacher's, and which belong to one student. */
class Layout {
  /** How many folders lie around the whole class. */
  readonly depth: number;
  readonly #namesByFolder = new Map<string, Set<string>>();

  constructor(files: readonly Placed[]) {
    this.depth = countSharedFolders(files);
    for (const { file, tag } of files) {
      for (const path of pathsAround(file)) {
        const names = this.#namesByFolder.get(path) ?? new Set();
        this.#namesByFolder.set(path, names.add(keyOfName(tag)));
      }
    }
  }

  ownFolderOf({ file, tag }: Placed): string | undefined {
    const inner = pathsAround(file).slice(this.depth);
    const own = inner.find((path) => !isZipName(path) && this.#namesByFolder.get(path)!.size === 1);
    if (own === undefined) return undefined;

    // One student's zips are unpacked into `week-5-ann-lee` and `week-5-ann-lee 2`. Only an ID tells such folders apart.
    const name = segmentsOf(own).at(-1)!;
    const hasTypedName = wordsOf(tag).every((word) => lettersOf(name).includes(word));
    return hasTypedName ? name.match(/\d{3,}/g)?.join() : own;
  }
}

/** Outermost first. */
function pathsAround(file: string): string[] {
  const folders = foldersOf(file);
  return folders.map((_, last) => folders.slice(0, last + 1).join('/'));
}

function piecesOf<File extends Placed>(
  { key, files }: Submitter<File>,
  layout: Layout,
  index: RosterIndex | null | undefined,
): Submitter<File>[] {
  const folderOf = ({ file, tag }: File) => index?.folderIn(segmentsOf(file).slice(layout.depth), tag);
  const isOfSeveral = areFromSeveral(files);
  const ownFolderOf = (file: File) => layout.ownFolderOf(file) ?? (isOfSeveral ? zipOf(file) : undefined);
  const byOwnFolder = indexBy(files, (file) => [ownFolderOf(file)]);

  let pieces = [files];
  if (index) {
    const byPlace = indexBy(files, (file) => [`${foldersOf(file.file).join('/')} ${folderOf(file)}`]);
    pieces = [...byPlace.values()];
    if (index.fitsSeveral(files[0]!.tag)) pieces = pieces.flatMap(withRepeatedTasksApart);
  } else if (!byOwnFolder.has(undefined)) {
    pieces = [...byOwnFolder.values()];
  }

  return pieces.map((own) => ({
    ...submitterOf(pieces.length === 1 ? key : `${key} at ${own[0]!.file}`, own),
    folder: folderOf(own[0]!),
    ownFolder: ownFolderOf(own[0]!),
  }));
}

/** The zip that directly holds a file. */
function zipOf({ file }: Placed): string | undefined {
  const folder = foldersOf(file).join('/');
  return isZipName(folder) ? folder : undefined;
}

/**
 * A student's zip has all of her answers to an assignment, so her last one has every task of her earlier ones. If no
 * zip has them all, namesakes may have made them.
 */
function areFromSeveral(files: readonly Placed[]): boolean {
  if (idsIn(files[0]!.tag).length > 0) return false;

  const countTasks = (some: readonly Placed[]): number => new Set(some.map(({ exercise }) => exercise)).size;
  const zipped = files.filter((file) => zipOf(file) !== undefined);
  const byAssignment = indexBy(zipped, ({ made_for }) => (made_for ? [made_for.identity] : []));

  return [...byAssignment.values()].some((all) => {
    const most = countTasks(all);
    return [...indexBy(all, (file) => [zipOf(file)]).values()].every((own) => countTasks(own) < most);
  });
}

/** Two single files for one task may be from two namesakes. A student's zip may also have her earlier answer. */
function withRepeatedTasksApart<File extends Placed>(files: File[]): File[][] {
  const latest = files.filter(({ file }) => !file.endsWith('.earlier.json'));
  const tasks = new Set(latest.map(({ exercise }) => exercise));
  return tasks.size < latest.length ? files.map((file) => [file]) : [files];
}

/**
 * A match names the answers, and as little of their path as tells equal answers apart. The rest of the path differs
 * between the page and the command line.
 */
function addMatchKeys(submitters: readonly Submitter[]): void {
  const byAnswers = indexBy(submitters, ({ typed, files }) => {
    const answers = files.map((file) => `${file.exercise} ${file.digest ?? file.sequence}`).sort();
    return [`work ${digest(JSON.stringify([keyOfName(typed[0]!), answers]))}`];
  });

  for (const [answers, equal] of byAnswers) {
    const keysOf = ({ files }: Submitter): string[] => {
      const first = files.map(({ file }) => file).sort()[0]!;
      const names = segmentsOf(first).map((name) => name.replace(/\.zip$/i, ''));
      return names.map((_, start) => `${answers} ${names.slice(start).join('/')}`);
    };
    const owners = indexBy(equal, keysOf);

    for (const submitter of equal) {
      const keys = keysOf(submitter);
      const unique = keys.filter((key) => owners.get(key)!.length === 1);

      // A file's own name is only its task, so the key also has the zip or folder around it.
      const shortest = unique.findLast((key) => key !== keys.at(-1)) ?? keys[0]!;
      submitter.matchKeys = [...new Set([shortest, ...unique])];
    }
  }
}

function addPaths(submitters: readonly Submitter[]): void {
  const byFolder = indexBy(submitters, ({ files }) => files.flatMap(({ file }) => pathsAround(file)));

  for (const submitter of submitters) {
    const folder = pathsAround(submitter.path)[countSharedFolders(submitter.files) - 1];
    if (folder && byFolder.get(folder)!.length === 1) submitter.path = folder;
  }
}

/** A damaged file has no name in it. It belongs to the student who made everything else in its zip. */
function addDamagedFiles<File extends Placed>(
  submitters: readonly Submitter<File>[],
  all: readonly File[],
): void {
  const owners = indexBy(submitters, ({ files }) => files);
  const byZip = indexBy(all, ({ file }) => /^.*\.zip(?=\/)/is.exec(file) ?? []);

  for (const files of byZip.values()) {
    const isExport = files.some(({ uploaders }) => uploaders.length > 0);
    if (isExport || new Set(files.flatMap(submitterKeysOf)).size !== 1) continue;

    const [owner] = files.flatMap((file) => owners.get(file) ?? []);
    owner!.files.push(...files.filter(({ exercise }) => exercise === ''));
  }
}
