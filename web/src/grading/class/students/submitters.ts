/**
 * Groups uploads into submitters. An upload is all that one account sent, or one zip, folder or file. A submitter is a
 * group of uploads that seem to be from one person. A class list may later join several submitters in one row.
 *
 * The evidence is the teacher's matches, the account, the typed name or ID, the folder, and the profile. A profile is
 * the random ID that a student's browser writes into each of her files.
 */
import { isZipName } from '../../../files/decoded';
import { isForOtherAssignment, type AssignmentName } from '../../../share/assignment-id';
import type { ComparedResult } from '../../results';
import { personIn, type MatchMark } from './hand-matches';
import { indexBy } from '../names/index-by';
import { fitsName, idsIn, keyOfName, withoutIds } from '../names/names';
import { PLATFORMS } from '../submissions/platforms';
import type { ListIndex } from '../class-list/list-index';
import type { Uploader } from '../submissions/uploaders';
import {
  currentAnswersIn,
  folderOf,
  idOfUpload,
  profileOf,
  repeatsTask,
  typedIn,
  type Upload,
} from '../submissions/uploads';

export interface Submitter<File extends ComparedResult = ComparedResult> {
  key: string;
  uploads: Upload<File>[];
  /** The account on a learning platform, if the files came in its download. */
  uploader: Uploader | undefined;
  /** The different names in the files. */
  typed: string[];
  files: File[];
  /** The first upload's. */
  path: string;
  /** Outside a platform's download: the name of a folder or file that names rows of the class list. */
  folder: string | undefined;
  /** Tells this submitter's folder from a classmate's, as in `Upload`. */
  ownFolder: string | undefined;
  /** The teacher's latest decision about whose uploads these are. */
  match: MatchMark | undefined;
  /** Without a class list: all submitters of this name, if only the teacher can tell whether they are one student. */
  namesakes: Submitter<File>[];
}

export function nameOfSubmitter({ uploader, typed }: Submitter): string {
  if (!uploader) return typed[0]!;
  if (uploader.name !== '' && !PLATFORMS[uploader.platform].joinsNames) return uploader.name;
  // Canvas's "leeann" is hard to read by itself.
  const own = typed.find((name) => uploader.name === '' || fitsName(name, uploader.name));
  const account = uploader.name || uploader.id;
  return own === undefined ? account : `${own} (${account})`;
}

const downloadsOf = ({ files }: Pick<Upload, 'files'>): string[] =>
  files.flatMap(({ uploaders }) => uploaders.map(({ download }) => download));

/** Whether these are two people's accounts. Moodle's IDs differ between downloads, so they must share one. */
export function areTwoAccounts(one: Upload | Submitter, other: Upload | Submitter): boolean {
  if (!one.uploader || !other.uploader || one.uploader.id === other.uploader.id) return false;
  return downloadsOf(one).some((download) => downloadsOf(other).includes(download));
}

/** `matches` has the teacher's decisions. `index` searches the class list, and is undefined without one. */
export function submittersOf<File extends ComparedResult>(
  uploads: readonly Upload<File>[],
  matches: ReadonlyMap<Upload, MatchMark>,
  index: ListIndex | undefined,
  graded: readonly AssignmentName[],
): Submitter<File>[] {
  const folderIn = ({ uploader, segments, typed }: Upload) =>
    uploader ? undefined : index?.folderIn(segments, typed[0]!);

  const accounts = uploads.filter(({ uploader }) => uploader);
  const others = uploads.filter(({ uploader }) => !uploader);

  // With a class list, the row joins uploads with the same ID later.
  const { withId, rest } = index ? { withId: [], rest: others } : byTypedId(others);

  // Group the rest by name. Then split each group wherever it may hold two students' work.
  const byName = groupsOf(rest, (upload) => JSON.stringify([keyOfName(upload.typed[0]!), folderIn(upload)]));
  const sameName = byName.flatMap(byOwnFolder);
  const byEvidence = sameName
    .flatMap(withCopiesApart)
    .flatMap((all) => (index ? byProfile(all) : byProfileOrAnswers(all, graded)));

  // An upload that arrives after the teacher matched its group gets the same match. With a class list, it needs a
  // profile for that, or it could be from a listed student with the same name.
  const groups = withAccounts([...withId, ...byEvidence], accounts);
  const decided = new Map(matches);
  for (const group of groups) {
    const match = sharedMatch(group.flatMap((upload) => matches.get(upload) ?? []));
    const following = group.filter((one) => !one.uploader && (!index || one.files[0]!.profile));
    for (const upload of following) if (match && !decided.has(upload)) decided.set(upload, match);
  }

  const submitters = regrouped(groups, decided, index !== undefined).map((own): Submitter<File> => {
    const first = own.find(({ uploader }) => uploader) ?? own[0]!;
    const files = [...new Set(own.flatMap((upload) => upload.files))];
    return {
      key: idOfUpload(first),
      uploads: own,
      uploader: first.uploader,
      typed: typedIn(files),
      files,
      path: first.path,
      folder: folderIn(first),
      ownFolder: first.ownFolder,
      match: decided.get(first),
      namesakes: [],
    };
  });

  if (!index) addNamesakes(submitters, sameName);
  return submitters.sort((one, other) => (one.key < other.key ? -1 : 1));
}

function groupsOf<One>(all: readonly One[], keyOf: (one: One) => unknown): One[][] {
  return [...indexBy(all, (one) => [keyOf(one)]).values()];
}

const filesOf = (uploads: readonly Upload[]): ComparedResult[] => uploads.flatMap(({ files }) => files);

/** An ID has at least three digits in a row, or is an email address. The 5 in "Ann week 5" is no ID. */
const TYPED_ID = /\d{3}|@/;

/** Groups the uploads by the ID in their typed name. "Ann 123" and "Bo 123" stay apart, because one ID is a typo. */
function byTypedId<One extends Upload>(uploads: readonly One[]): { withId: One[][]; rest: One[] } {
  const idOf = ({ typed }: Upload) => idsIn(typed[0]!).find((id) => TYPED_ID.test(id));
  const isOneName = (same: readonly Upload[]): boolean => {
    const names = [...new Set(same.map(({ typed }) => withoutIds(typed[0]!).trim()))].filter(Boolean);
    return names.every((one) => names.every((other) => fitsName(one, other) || fitsName(other, one)));
  };

  const withId = groupsOf(uploads.filter(idOf), idOf).flatMap((same) =>
    isOneName(same) ? [same] : groupsOf(same, ({ typed }) => keyOfName(typed[0]!)),
  );
  return { withId: withId.flatMap(byOwnFolder), rest: uploads.filter((upload) => !idOf(upload)) };
}

/** Splits uploads with one name by their folders, if each has its own. Bo's folder may hold a copy of Ann's file. */
function byOwnFolder<One extends Upload>(uploads: One[]): One[][] {
  const haveFolders = uploads.every(({ ownFolder }) => ownFolder !== undefined);
  return haveFolders ? groupsOf(uploads, ({ ownFolder }) => ownFolder) : [uploads];
}

/** Ann's file in the folders "Ann" and "Bo" may be a copy. In "Ann" and "late", it is not. Only the teacher can tell. */
function withCopiesApart<One extends Upload>(uploads: One[]): One[][] {
  return uploads.every(({ hasFolder }) => hasFolder)
    ? groupsOf(uploads, ({ ownFolder }) => ownFolder)
    : [uploads];
}

/** Splits uploads with one name by profile. Without a profile, those in one folder stay together if no task repeats. */
function byProfile<One extends Upload>(uploads: readonly One[]): One[][] {
  const groups = groupsOf(uploads, ({ files: [first] }) => first!.profile ?? `in ${folderOf(first!)}`);
  return groups.flatMap((group) => {
    const files = filesOf(group);
    return files[0]!.profile || !repeatsTask(files) ? [group] : group.map((upload) => [upload]);
  });
}

/** Keeps uploads with one name together, unless this assignment's profiles or answers suggest several students. */
function byProfileOrAnswers<One extends Upload>(uploads: One[], graded: readonly AssignmentName[]): One[][] {
  const isGraded = (file: ComparedResult): boolean =>
    graded.length === 0 || !isForOtherAssignment(file, graded);
  const answers = currentAnswersIn(filesOf(uploads)).filter(isGraded);

  const profiles = new Set(answers.map(({ profile }) => profile));
  const lacksProfile = profiles.delete(undefined);
  const mayBeSeveral = profiles.size > 1 || (lacksProfile && mayBeFromTwoStudents(answers));
  return mayBeSeveral ? byProfile(uploads) : [uploads];
}

/** True if two answers to one question differ, or if no zip has all the tasks that the zips have together. */
export function mayBeFromTwoStudents(answers: readonly ComparedResult[]): boolean {
  return groupsOf(answers, ({ made_for }) => made_for?.identity).some((files) => {
    const byTask = groupsOf(files, ({ exercise }) => exercise);
    if (byTask.some(haveDifferentAnswers)) return true;

    // A student's zip has all of her answers so far, so her last one has every task of her earlier ones.
    const zipped = files.filter((file) => file.made_for && isZipName(folderOf(file)));
    const countTasks = (some: readonly ComparedResult[]): number =>
      new Set(some.map((one) => one.exercise)).size;
    const zips = groupsOf(zipped, folderOf);
    return zips.length > 1 && zips.every((zip) => countTasks(zip) < countTasks(zipped));
  });
}

/** Whether these files for one task answer any question differently. Unanswered questions are ignored. */
function haveDifferentAnswers(files: readonly ComparedResult[]): boolean {
  // Each element is a pair of a question and its answer.
  const given = files.flatMap(({ items, part_scores, kind, digest, sequence, score }): unknown[][] => {
    if (items) {
      const answered = items.filter((item) => item.kind === 'goal' || item.answer !== '');
      return answered.map(({ id, answer_digest }) => [id, answer_digest]);
    }
    if (kind === 'puzzles' && part_scores)
      return [...part_scores.entries()].filter(([, partScore]) => partScore !== null);
    return [['whole task', digest ?? `${sequence} ${score}`]];
  });

  const byQuestion = groupsOf(given, ([question]) => question);
  return byQuestion.some((pairs) => pairs.some(([, answer]) => answer !== pairs[0]![1]));
}

/** A file that came by email joins the account that has its name and its profile, if only one has. */
function withAccounts<One extends Upload>(groups: readonly One[][], accounts: readonly One[]): One[][] {
  const authorsOf = (uploads: readonly Upload[]): string[] =>
    filesOf(uploads).flatMap((file) =>
      profileOf(file) ? [`${file.profile} ${keyOfName(file.studentName)}`] : [],
    );
  const byAuthor = indexBy(accounts, (account) => authorsOf([account]));

  const ofAccount = new Map(accounts.map((account) => [account, [account]]));
  const apart: One[][] = [];
  for (const group of groups) {
    const [account, ...rivals] = new Set(authorsOf(group).flatMap((author) => byAuthor.get(author) ?? []));
    if (account && rivals.length === 0) ofAccount.get(account)!.push(...group);
    else apart.push(group);
  }
  return [...ofAccount.values(), ...apart];
}

/** The first match, if all of them name the same person. */
const sharedMatch = (matches: readonly MatchMark[]): MatchMark | undefined =>
  new Set(matches.map(personIn)).size === 1 ? matches[0] : undefined;

/** Splits and joins groups by the teacher's matches. With a class list, matches to one row are joined later. */
function regrouped<One extends Upload>(
  groups: readonly One[][],
  matches: ReadonlyMap<Upload, MatchMark>,
  hasList: boolean,
): One[][] {
  const keys = new Map<Upload, string>();
  for (const [nth, group] of groups.entries()) {
    for (const upload of group) {
      const match = matches.get(upload);
      const person = match && personIn(match);
      const joins = person !== undefined && (!hasList || match?.to.student !== undefined);
      keys.set(upload, joins ? person : `group ${nth} ${person} ${match?.share === 0}`);
    }
  }

  // Not even a match can join two accounts from one download.
  return groupsOf(groups.flat(), (upload) => keys.get(upload)).flatMap((group) => {
    const accounts = group.filter(({ uploader }) => uploader);
    const clashes = accounts.some((one) => accounts.some((other) => areTwoAccounts(one, other)));
    return clashes ? group.map((upload) => [upload]) : [group];
  });
}

/** Notes the submitters who share a name, until the teacher has said for each of them whose work it is. */
function addNamesakes(submitters: readonly Submitter[], sameName: readonly Upload[][]): void {
  const byUpload = indexBy(submitters, ({ uploads }) => uploads);

  for (const uploads of sameName) {
    const all = [...new Set(uploads.flatMap((upload) => byUpload.get(upload)!))];
    const namesakes = all.filter(({ uploader }) => !uploader);
    const isSettled = namesakes.length < 2 || namesakes.every(({ match }) => match && personIn(match));
    if (!isSettled) for (const submitter of namesakes) submitter.namesakes = namesakes;
  }
}
