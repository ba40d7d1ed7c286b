/**
 * Finds who uploaded each file, from the names that platforms give to files and folders. The outermost
 * such name counts, because a student chooses all the names inside an upload.
 */
import { segmentsOf, type GradescopeSubmission, type SubmittersByFolder } from './gradescope-metadata';
import { indexBy } from './index-by';
import { fitsName, keyOfName, tidy, type Person } from './names';
import { PLATFORM_NAMES, PLATFORMS, type PlatformName } from './platforms';
import type { Upload } from './upload-names';

export interface Uploader extends Upload {
  platform: PlatformName;
}

interface SubmittedFile {
  file: string;
  tag: string;
  gradescope?: GradescopeSubmission;
}

function uploaderOn(platform: PlatformName, upload: Upload): Uploader {
  return { ...upload, platform, key: `${platform} ${upload.key}`, name: tidy(upload.name) };
}

/** The names in one folder that look like uploads, each with its uploaders. */
type Candidates = Map<string, Uploader[]>;

function candidatesIn(folder: string, names: readonly string[], known: SubmittersByFolder): Candidates {
  // A student can make one name fit a second platform, but not the names beside it.
  const readings = PLATFORM_NAMES.map((platform) => {
    const uploads = PLATFORMS[platform].uploadsIn(names, folder);
    return { platform, uploads, count: uploads.filter(Boolean).length };
  });
  readings.sort((one, other) => other.count - one.count);

  const candidates: Candidates = new Map();
  for (const [nth, name] of names.entries()) {
    const submitters = known.get(name);
    const reading = readings.find(({ uploads }) => uploads[nth]);
    if (submitters) candidates.set(name, gradescopeUploaders(name, submitters));
    else if (reading) candidates.set(name, [uploaderOn(reading.platform, reading.uploads[nth]!)]);
  }
  return candidates;
}

/** Gradescope numbers submissions as they arrive. */
function gradescopeUploaders(submission: string, submitters: readonly Person[]): Uploader[] {
  const order = Number(submission.replace(/\D/g, ''));
  return submitters.map(({ name, ids }) => {
    const id = ids[0] ?? `${submission} ${name}`;
    return uploaderOn('Gradescope', { id, key: id, name, ids, order, isCertain: true });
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
function occurrencesIn({ file, tag }: SubmittedFile, folders: ReadonlyMap<string, Candidates>): Occurrence[] {
  const found: Occurrence[] = [];
  for (const { name, parent } of namesIn(file)) {
    const uploaders = folders.get(parent)!.get(name);
    if (!uploaders) continue;

    const { key } = uploaders[0]!;
    const inner = found.find((other) => other.key !== key)?.key;
    found.unshift({ uploaders, key, parent, typed: keyOfName(tag), inner });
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
  // The others hold other people's work: either a whole export, or an upload with friends' files.
  // An export has most of the class inside it, and an upload has most of the class beside it.
  for (const [key, occurrences] of byKey) {
    const inside = distinct(occurrences.map(({ inner, typed }) => inner ?? typed)).length;
    if (occurrences.some(({ parent }) => (clearByParent.get(parent)?.length ?? 0) >= inside))
      uploads.add(key);
  }
  return byFile.map((occurrences) => occurrences.find(({ key }) => uploads.has(key))?.uploaders ?? []);
}
