/**
 * Finds the account that uploaded each file, from the names that learning platforms give to files and folders.
 *
 * Any name in a path that has a platform's pattern is a "candidate". Usually the outermost one counts, because a
 * student chooses all the names inside an upload. But the teacher's own name for the whole download may have such a
 * pattern by chance, so a candidate that holds most of the class is skipped.
 */
import type { Upload } from '../../../engine/pkg/raft_playground.js';
import { segmentsOf, type GradescopeSubmission, type SubmittersByFolder } from './gradescope-metadata';
import { indexBy } from '../names/index-by';
import { fitsName, keyOfName, tidy, type Person } from '../names/names';
import type { PlatformName } from './platforms';
import { uploadsIn } from './upload-names';

/** An account on a platform. Its `name` is empty if the export leaves it out. Its `ids` are only the school's. */
export interface Uploader extends Person {
  platform: PlatformName;
  /** The same for all uploads of one student. Stored marks have it. */
  key: string;
  /** The platform's number or username for the student, or else the school's ID. */
  id: string;
  /** Empty if the upload has no number or username of the platform. */
  platformId: string;
  /** The folder or zip that holds the uploads of the whole class. */
  download: string;
  /** Higher for a later upload, if the export tells. */
  order?: number | undefined;
  isLate?: boolean;
  /** False for a pattern that people also use for their own files, such as `ds_3700_5_all.zip`. */
  isCertain: boolean;
  /** The name that the student gave the file. */
  ownName?: string;
  /** The path under which the platform imports this student's feedback from a zip, if it can. */
  feedbackPath?: string | undefined;
}

interface SubmittedFile {
  file: string;
  studentName: string;
  gradescope?: GradescopeSubmission;
}

function uploaderOf(upload: Upload, download: string): Uploader {
  const { platform, key, id, schoolIds, isLate, isCertain, ownName } = upload;
  return {
    platform,
    key: `${platform} ${key}`,
    id: id || (schoolIds[0] ?? key),
    platformId: id,
    download,
    ids: schoolIds,
    name: tidy(upload.name),
    order: upload.order ?? undefined,
    isLate,
    isCertain,
    ownName,
    feedbackPath: upload.feedbackPath ?? undefined,
  };
}

/** The names in one folder that look like uploads, each with its uploaders. */
type Candidates = Map<string, Uploader[]>;

function candidatesIn(folder: string, names: readonly string[], known: SubmittersByFolder): Candidates {
  const uploads = uploadsIn(folder, names);

  const candidates: Candidates = new Map();
  for (const [nth, name] of names.entries()) {
    const submitters = known.get(name);
    const upload = uploads[nth];
    if (submitters) candidates.set(name, gradescopeUploaders(name, submitters, folder));
    else if (upload) candidates.set(name, [uploaderOf(upload, folder)]);
  }
  return candidates;
}

/** Gradescope numbers submissions as they arrive. */
function gradescopeUploaders(
  submission: string,
  submitters: readonly Person[],
  download: string,
): Uploader[] {
  const order = Number(submission.replace(/\D/g, ''));
  return submitters.map(({ name, ids }) => {
    const id = ids[0] ?? `${submission} ${name}`;
    const platform = 'Gradescope';
    return {
      platform,
      key: `${platform} ${id}`,
      id,
      platformId: '',
      download,
      name,
      ids,
      order,
      isCertain: true,
    };
  });
}

/** Each name in a path with the folder that holds it, innermost first. */
function* namesIn(path: string): Generator<{ name: string; parent: string }> {
  const segments = segmentsOf(path);
  while (segments.length > 0) yield { name: segments.pop()!, parent: segments.join('/') };
}

function candidatesByFolder(files: readonly SubmittedFile[]): Map<string, Candidates> {
  const known = new Map<string, Person[]>();
  const folders = new Map<string, Set<string>>();
  for (const { file, gradescope } of files) {
    if (gradescope) known.set(gradescope.folder, gradescope.submitters);
    for (const { name, parent } of namesIn(file))
      folders.set(parent, (folders.get(parent) ?? new Set<string>()).add(name));
  }

  return new Map(Array.from(folders, ([folder, names]) => [folder, candidatesIn(folder, [...names], known)]));
}

/** A candidate in the path of one file. */
interface Occurrence {
  uploaders: Uploader[];
  key: string;
  parent: string;
  typed: string;
  /** The key of the next candidate further in. */
  inner: string | undefined;
}

/** Outermost first. */
function occurrencesIn(
  { file, studentName }: SubmittedFile,
  folders: ReadonlyMap<string, Candidates>,
): Occurrence[] {
  const found: Occurrence[] = [];
  for (const { name, parent } of namesIn(file)) {
    const uploaders = folders.get(parent)!.get(name);
    if (!uploaders) continue;

    const { key } = uploaders[0]!;
    const inner = found.find((other) => other.key !== key)?.key;
    found.unshift({ uploaders, key, parent, typed: keyOfName(studentName), inner });
  }
  return found;
}

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter((text) => text !== '');

/** Whether a candidate holds one student's files, or is named after the student who made them. */
function isClearlyUpload(occurrences: readonly Occurrence[]): boolean {
  const { uploaders } = occurrences[0]!;
  if (uploaders[0]!.isCertain) return true;

  const names = distinct(occurrences.map(({ typed }) => typed));
  if (names.length <= 1 && occurrences.every(({ inner }) => inner === undefined)) return true;

  const fitting = names.filter((typed) => fitsName(typed, uploaders[0]!.name));
  const holdsSeveral = distinct(occurrences.map(({ inner }) => inner ?? '')).length > 1;
  return !holdsSeveral && fitting.length > 0 && fitting.length >= names.length / 2;
}

/** The uploaders of each file: none outside an export, and several for a group on Gradescope. */
export function uploadersOf(files: readonly SubmittedFile[]): Uploader[][] {
  const folders = candidatesByFolder(files);
  const byFile = files.map((file) => occurrencesIn(file, folders));
  const byKey = indexBy(byFile.flat(), ({ key }) => [key]);

  const clear = [...byKey.values()].filter(isClearlyUpload);
  const uploads = new Set(clear.map(([first]) => first!.key));
  const clearByParent = indexBy(clear, (occurrences) => occurrences.map(({ parent }) => parent));

  // The other candidates hold several people's work: either a whole export, or an upload with friends' files.
  // An export has most of the class inside it, and an upload has most of the class beside it.
  for (const [key, occurrences] of byKey) {
    const inside = distinct(occurrences.map(({ inner, typed }) => inner ?? typed)).length;
    if (occurrences.some(({ parent }) => (clearByParent.get(parent)?.length ?? 0) >= inside))
      uploads.add(key);
  }
  return byFile.map((occurrences) => occurrences.find(({ key }) => uploads.has(key))?.uploaders ?? []);
}
