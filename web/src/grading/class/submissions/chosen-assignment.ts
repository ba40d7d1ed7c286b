/**
 * Separates the files of the assignment that is being graded from those of other assignments. The page and the command
 * line do this first, so nothing that forms students, totals or feedback can see another week's work.
 *
 * A download is a platform's export, or any other zip with several students' work. It stays or is set aside as a whole,
 * so a student who uploaded the wrong file keeps her row. All other files are "loose".
 */
import { isZipName } from '../../../files/decoded';
import { isForOtherAssignment, type AssignmentName } from '../../../share/assignment-id';
import type { Result } from '../../results';
import { indexBy } from '../names/index-by';
import { keyOfName } from '../names/names';
import { uploadersOf, type Uploader } from './uploaders';
import { folderOf, pathsAround, typedIn } from './uploads';

export interface Separated {
  results: readonly Result[];
  /** The files that are no submissions, such as a PDF. */
  skipped: readonly Result[];
  /** The results that do not count. */
  aside: readonly Result[];
}

/**
 * Sets nothing aside unless exactly one assignment is graded. `dropOf` tells apart two downloads with the same path:
 * Canvas calls every one "submissions.zip".
 */
export function forChosenAssignment(
  results: readonly Result[],
  skipped: readonly Result[],
  graded: readonly AssignmentName[] = [],
  dropOf: (file: Result) => unknown = () => '',
): Separated {
  const isOther = (file: Result): boolean => isForOtherAssignment(file, graded);
  if (graded.length !== 1 || !results.some(isOther)) return { results, skipped, aside: [] };

  const isChosen = (file: Result): boolean => isAnswerTo(graded[0]!, file);
  const placed = withPlaces([...results, ...skipped]);
  const loose = placed.filter(({ download }) => download === undefined);
  const downloads = [
    ...indexBy(placed, ({ file, download }) =>
      download === undefined ? [] : [JSON.stringify([download, dropOf(file)])],
    ).values(),
  ].flatMap((folder) => downloadsIn(folder, isChosen, isOther));

  const hasChosen = (some: readonly Placed[]): boolean => some.some(({ file }) => isChosen(file));
  const hasOther = (some: readonly Placed[]): boolean => some.some(({ file }) => isOther(file));

  const sendersIn = (some: readonly Placed[]) => [...indexBy(some, ({ sender }) => [sender]).values()];
  const countWithChosen = (some: readonly Placed[]): number => sendersIn(some).filter(hasChosen).length;

  // Next week's download may hold one student's file for this week, and is still next week's.
  const mostlyOther = downloads.filter((download) => {
    const withOnlyOther = sendersIn(download).filter((own) => hasOther(own) && !hasChosen(own));
    return withOnlyOther.length > countWithChosen(download);
  });

  // But if it has at least half of this week's work, the teacher means it.
  const elsewhere = countWithChosen([loose, ...downloads.filter((one) => !mostlyOther.includes(one))].flat());
  const otherDownloads = mostlyOther.filter(
    (download) => !hasChosen(download) || countWithChosen(download) < elsewhere,
  );

  // A damaged file names no assignment, so it goes with the student's other files in its zip or folder.
  const bundles = [...indexBy(loose, ({ bundle }) => [bundle]).values()];
  const otherBundles = bundles.filter((bundle) => hasOther(bundle) && !hasChosen(bundle));
  const otherSingles = loose.filter(({ file }) => isOther(file) && !isZipName(folderOf(file)));

  const aside = new Set([...otherDownloads, ...otherBundles, otherSingles].flat().map(({ file }) => file));
  return {
    results: results.filter((file) => !aside.has(file)),
    skipped: skipped.filter((file) => !aside.has(file)),
    aside: results.filter((file) => aside.has(file)),
  };
}

/**
 * Splits a folder into which several weeks' downloads were unpacked. One student may send two weeks' files, but if most
 * of the class seems to have done so, the other week's uploads are a download of their own.
 */
function downloadsIn(
  folder: Placed[],
  isChosen: (file: Result) => boolean,
  isOther: (file: Result) => boolean,
): Placed[][] {
  const uploads = [...indexBy(folder, ({ sender, bundle }) => [`${sender} ${bundle}`]).values()];
  const hasChosen = (upload: Placed[]): boolean => upload.some(({ file }) => isChosen(file));
  const chosen = uploads.filter(hasChosen).flat();
  const others = uploads.filter((upload) => !hasChosen(upload)).flat();
  const accounts = new Set(chosen.map(({ sender }) => sender));
  const authors = new Set(chosen.map(authorOf));

  const byWeek = indexBy(others, ({ file }) => (isOther(file) ? [file.made_for!.identity] : []));
  const weeks = [...byWeek.values()].filter((week) => {
    const again = week.filter((one) => authors.has(authorOf(one)));
    const count = new Set(again.map(authorOf)).size;

    // Moodle gives a student another number in each download.
    const hasSecondAccount = again.some(({ file, sender }) => file.profile && !accounts.has(sender));
    return count >= accounts.size / 2 && (count > 1 || hasSecondAccount);
  });

  // A damaged file or a PDF goes with the rest of its account's files.
  const split = weeks.map((week) => {
    const senders = new Set(week.map(({ sender }) => sender).filter((sender) => !accounts.has(sender)));
    return [...week, ...others.filter(({ file, sender }) => !file.made_for && senders.has(sender))];
  });
  const moved = new Set(split.flat());
  return [folder.filter((one) => !moved.has(one)), ...split];
}

const authorOf = ({ file }: Placed): string => `${keyOfName(file.studentName)} ${file.profile}`;

/** The zips and files that are for the graded assignment, but were set aside with another assignment's download. */
export function misplacedIn({ aside }: Separated, graded: readonly AssignmentName[] = []): string[] {
  const files = aside.filter((file) => isAnswerTo(graded[0]!, file));
  return [...new Set(files.map((file) => (isZipName(folderOf(file)) ? folderOf(file) : file.file)))];
}

/** A file from an early release names no assignment, so its task decides. */
const isAnswerTo = (assignment: AssignmentName, file: Result): boolean =>
  file.made_for ? !isForOtherAssignment(file, [assignment]) : assignment.tasks.includes(file.exercise);

interface Placed {
  file: Result;
  /** Undefined for a loose file. */
  download: string | undefined;
  /** The account, or else the typed name. */
  sender: string;
  /** The zip or folder that directly holds the file, if it has only one student's work. Otherwise the file's path. */
  bundle: string;
}

function withPlaces(files: readonly Result[]): Placed[] {
  const uploaders = uploadersOf(files);
  const byFolder = indexBy(files, ({ file }) => pathsAround(file));
  const countsOfNames = new Map(Array.from(byFolder, ([folder, own]) => [folder, typedIn(own).length]));
  const isClassZip = (path: string): boolean => isZipName(path) && countsOfNames.get(path)! > 1;

  return files.map((file, nth) => {
    const [uploader] = uploaders[nth]!;
    return {
      file,
      download: uploader ? downloadOf(uploader) : pathsAround(file.file).findLast(isClassZip),
      sender: uploader?.key ?? keyOfName(file.studentName),
      bundle: countsOfNames.get(folderOf(file)) === 1 ? folderOf(file) : file.file,
    };
  });
}

/** Blackboard's key begins with the assignment's title, which separates two downloads that were unpacked together. */
function downloadOf({ platform, download, key, id }: Uploader): string {
  const title = platform === 'Blackboard' ? key.slice(0, -id.length) : '';
  return `${download}/${title}`;
}
