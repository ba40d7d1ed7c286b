/**
 * Sorts files into uploads, before anything is known about the class. In a learning platform's download, an upload is
 * all that one account (the uploader) sent. Otherwise it is one zip, folder or single file.
 *
 * Each upload gets keys, by which the teacher's stored decisions (marks and matches) find it again.
 */
import { isZipName } from '../../../files/decoded';
import { digest } from '../../../share/digest';
import type { ComparedResult, Result } from '../../results';
import { segmentsOf } from './gradescope-metadata';
import { indexBy } from '../names/index-by';
import { fitsPerson, keyOfName, lettersOf, tidy, wordsOf } from '../names/names';
import type { Uploader } from './uploaders';

export interface Upload<File extends ComparedResult = ComparedResult> {
  /** A new mark or match uses the first key. Stored ones may use any of them. */
  keys: string[];
  uploader: Uploader | undefined;
  /** The different names in the files. Without an uploader, there is exactly one. */
  typed: string[];
  files: File[];
  /** The zip or folder that has all of these files and no other work, or else the first file. */
  path: string;
  /** The names in the first file's path, without the folders that lie around the whole class. */
  segments: string[];
  /** Whether the work has a folder to itself, as on a platform that we don't know. */
  hasFolder: boolean;
  /** Tells that folder from a classmate's: its path or, if its name repeats the typed name, the IDs in its name. */
  ownFolder?: string | undefined;
}

/** The names that students typed into these files, with one spelling for each. */
export function typedIn(files: readonly Result[]): string[] {
  const names = files.map(({ studentName }) => tidy(studentName)).filter((name) => name !== '');
  const spellings = indexBy(names.sort(), (name) => [keyOfName(name)]);
  return Array.from(spellings.values(), ([first]) => first!);
}

/** The random ID of the student's browser profile. Undefined if the file has another name than its uploader. */
export function profileOf({
  profile,
  studentName,
  uploaders,
}: Pick<ComparedResult, 'profile' | 'studentName' | 'uploaders'>): string | undefined {
  const isOwn = uploaders.length === 0 || uploaders.some((uploader) => fitsPerson(studentName, uploader));
  return isOwn ? profile : undefined;
}

/** Leaves out damaged files, and answers that no longer count because the teacher has edited their task. */
export const currentAnswersIn = <File extends ComparedResult>(files: readonly File[]): File[] =>
  files.filter(({ file, exercise }) => exercise !== '' && !file.endsWith('.earlier.json'));

export function repeatsTask(files: readonly ComparedResult[]): boolean {
  const answers = currentAnswersIn(files);
  return new Set(answers.map(({ exercise }) => exercise)).size < answers.length;
}

const foldersOf = (path: string): string[] => segmentsOf(path).slice(0, -1);

/** The folder or zip that directly holds a file. */
export const folderOf = ({ file }: Result): string => foldersOf(file).join('/');

/** For "a/b/c.json", returns "a" and "a/b". */
export function pathsAround(file: string): string[] {
  const folders = foldersOf(file);
  return folders.map((_, last) => folders.slice(0, last + 1).join('/'));
}

function countSharedFolders(files: readonly ComparedResult[]): number {
  const paths = files.map(({ file }) => foldersOf(file));
  const first = paths[0] ?? [];
  const differs = first.findIndex((folder, nth) => paths.some((path) => path[nth] !== folder));
  return differs < 0 ? first.length : differs;
}

/** The same files give the same uploads, in whatever order they were dropped. */
export function uploadsOf<File extends ComparedResult>(all: readonly File[]): Upload<File>[] {
  const isNamed = ({ exercise, studentName }: File): boolean => exercise !== '' && tidy(studentName) !== '';
  const known = all.filter((file) => file.uploaders.length > 0 || isNamed(file));
  const depth = countSharedFolders(known);

  const byFolder = indexBy(known, ({ file }) => pathsAround(file));
  const withOneName = new Set(
    [...byFolder].flatMap(([folder, files]) => (typedIn(files).length === 1 ? [folder] : [])),
  );

  const ownFolderOf = ({ file }: ComparedResult): string | undefined =>
    pathsAround(file)
      .slice(depth)
      .find((folder) => !isZipName(folder) && withOneName.has(folder));

  function uploadOf(files: File[], keys: string[], uploader?: Uploader): Upload<File> {
    const { file, studentName } = files[0]!;
    const own = ownFolderOf(files[0]!);

    return {
      keys,
      uploader,
      typed: typedIn(files),
      files: [...files],
      path: file,
      segments: segmentsOf(file).slice(depth),
      hasFolder: own !== undefined,
      ownFolder: uploader || own === undefined ? undefined : withoutTypedName(own, studentName),
    };
  }

  const byAccount = indexBy(known, ({ uploaders }) => uploaders.map(({ key }) => key));
  const ofAccounts = Array.from(byAccount, ([key, files]) => {
    const uploader = files[0]!.uploaders.find((one) => one.key === key);
    return uploadOf(files, [key], uploader);
  });

  // Files without an account form a batch if they have the same folder, name and profile. A batch is split into single
  // files if its folder has other names too, or if a task repeats. It may then be from two students with one name.
  const others = known.filter(({ uploaders }) => uploaders.length === 0);
  const batches = [
    ...indexBy(others, (file) => [
      JSON.stringify([folderOf(file), keyOfName(file.studentName), file.profile]),
    ]).values(),
  ];
  const isOneUpload = (files: File[]): boolean =>
    files.length === 1 || (withOneName.has(folderOf(files[0]!)) && !repeatsTask(files));
  const pieces = new Map(
    batches.map((files) => [files, isOneUpload(files) ? [files] : files.map((file) => [file])]),
  );

  // A profile shows who sent a file, except in a student's own folder. There, the file may be a copy of a classmate's.
  const showsSender = (file: ComparedResult): boolean =>
    file.profile !== undefined && ownFolderOf(file) === undefined;

  // A mark may name a whole batch, if it was given before the classmates' files arrived.
  const allPieces = [...pieces.values()].flat();
  const keys = keysOfWork([...new Set([...batches, ...allPieces])], showsSender);
  const loose = [...pieces].flatMap(([batch, own]) =>
    own.map((files) => uploadOf(files, [...new Set([...keys.get(files)!, ...keys.get(batch)!])])),
  );

  const uploads = [...ofAccounts, ...loose];
  addDamagedFiles(loose, all);
  addPaths(uploads);
  return uploads.sort((one, other) => (idOfUpload(one) < idOfUpload(other) ? -1 : 1));
}

/** Unique among the uploads of one class table. */
export const idOfUpload = ({ uploader, files }: Upload): string => uploader?.key ?? `file ${files[0]!.file}`;

/** One student's zips are unpacked into `week-5-ann-lee` and `week-5-ann-lee 2`. Only an ID tells such folders apart. */
function withoutTypedName(folder: string, typed: string): string | undefined {
  const name = segmentsOf(folder).at(-1)!;
  const hasTypedName = wordsOf(typed).every((word) => lettersOf(name).includes(word));
  return hasTypedName ? name.match(/\d{3,}/g)?.join() : folder;
}

/**
 * The keys of uploads without an account, such as "work <hash> ann/election.json". The hash covers the name, the
 * answers and the profile. The first key adds only as much of the path's end as tells equal uploads apart, because the
 * path's start differs between the page and the command line. If one student sent the same zip twice, both copies also
 * keep the keys that they would have alone.
 */
function keysOfWork<Files extends readonly ComparedResult[]>(
  all: readonly Files[],
  showsSender: (file: ComparedResult) => boolean,
): Map<Files, string[]> {
  const byAnswers = indexBy(all, (files) => {
    const { studentName, profile } = files[0]!;
    const answers = files.map((file) => `${file.exercise} ${file.digest ?? file.sequence}`).sort();
    return [
      `work ${digest(JSON.stringify([keyOfName(studentName), answers, ...(profile ? [profile] : [])]))}`,
    ];
  });

  const found = new Map<Files, string[]>();
  for (const [answers, equal] of byAnswers) {
    const keysOf = (files: Files): string[] => {
      const first = files.map(({ file }) => file).sort()[0]!;
      const names = segmentsOf(first).map((name) => name.replace(/\.zip$/i, ''));
      return names.map((_, start) => `${answers} ${names.slice(start).join('/')}`);
    };
    const owners = indexBy(equal, keysOf);
    const areFromOneSender = equal.every((files) => showsSender(files[0]!));

    for (const files of equal) {
      const keys = keysOf(files);
      const unique = keys.filter((key) => owners.get(key)!.length === 1);

      // A file's own name is only its task, so the key also has the zip or folder around it.
      const shortest = unique.findLast((key) => key !== keys.at(-1)) ?? keys[0]!;
      found.set(files, [...new Set([shortest, ...(areFromOneSender ? keys : unique)])]);
    }
  }
  return found;
}

/** The part of a key that names the answers. An account's key has no other part. */
export const withoutPath = (key: string): string => /^work \w+/.exec(key)?.[0] ?? key;

function addPaths(uploads: readonly Upload[]): void {
  const byFolder = indexBy(uploads, ({ files }) => files.flatMap(({ file }) => pathsAround(file)));

  for (const upload of uploads) {
    const folder = pathsAround(upload.path)[countSharedFolders(upload.files) - 1];
    if (folder && byFolder.get(folder)!.length === 1) upload.path = folder;
  }
}

/** A damaged file has no name in it. It belongs to the student who made everything else in its zip. */
function addDamagedFiles<File extends ComparedResult>(
  uploads: readonly Upload<File>[],
  all: readonly File[],
): void {
  const owners = indexBy(uploads, ({ files }) => files);
  const byZip = indexBy(all, ({ file }) => /^.*\.zip(?=\/)/is.exec(file) ?? []);

  for (const files of byZip.values()) {
    const named = files.filter((file) => owners.has(file));
    const isDownload = files.some(({ uploaders }) => uploaders.length > 0);
    if (isDownload || typedIn(named).length !== 1) continue;

    owners.get(named[0]!)![0]!.files.push(...files.filter(({ exercise }) => exercise === ''));
  }
}
