/**
 * Joins the uploads that belong together by the teacher's word or by their own evidence. A class list then joins the
 * submitters who prove the same row.
 */
import { isZipName } from '../../../files/decoded';
import { isForOtherAssignment, type AssignmentName } from '../../../share/assignment-id';
import type { Placed } from '../../results';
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

export interface Submitter<File extends Placed = Placed> {
  key: string;
  uploads: Upload<File>[];
  uploader: Uploader | undefined;
  /** The different names in the files. */
  typed: string[];
  files: File[];
  /** The first upload's. */
  path: string;
  /** Outside a platform's download: the name of a folder or file that names rows of the class list. */
  folder: string | undefined;
  ownFolder: string | undefined;
  /** The teacher's latest word on these uploads. */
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

/** A platform gives each student one account. Moodle numbers them anew for each assignment, and so for each download. */
export function areTwoAccounts(one: Upload | Submitter, other: Upload | Submitter): boolean {
  if (!one.uploader || !other.uploader || one.uploader.id === other.uploader.id) return false;
  return downloadsOf(one).some((download) => downloadsOf(other).includes(download));
}

export function submittersOf<File extends Placed>(
  uploads: readonly Upload<File>[],
  matches: ReadonlyMap<Upload, MatchMark>,
  index: ListIndex | undefined,
  graded: readonly AssignmentName[],
): Submitter<File>[] {
  const folderIn = ({ uploader, segments, typed }: Upload) =>
    uploader ? undefined : index?.folderIn(segments, typed[0]!);

  const accounts = uploads.filter(({ uploader }) => uploader);
  const others = uploads.filter(({ uploader }) => !uploader);
  const { withId, rest } = index ? { withId: [], rest: others } : byTypedId(others);

  const byName = groupsOf(rest, (upload) => JSON.stringify([keyOfName(upload.typed[0]!), folderIn(upload)]));
  const sameName = byName.flatMap(byOwnFolder);
  const byEvidence = sameName
    .flatMap(withCopiesApart)
    .flatMap((all) => (index ? byProfile(all) : byProfileOrAnswers(all, graded)));

  // A late upload follows the match of the earlier ones. Without a profile, it may be a listed namesake's instead.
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

const filesOf = (uploads: readonly Upload[]): Placed[] => uploads.flatMap(({ files }) => files);

/** A shorter number counts teams or weeks. */
const TYPED_ID = /\d{3}|@/;

/** One ID beside two different names is a typing mistake, so those uploads go by their whole text. */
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

/** Where each student has a folder, it tells a copy of a classmate's file from the original. */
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

/** Takes uploads with one name. Without a profile, only the single files of one folder stay together. */
function byProfile<One extends Upload>(uploads: readonly One[]): One[][] {
  const groups = groupsOf(uploads, ({ files: [first] }) => first!.profile ?? `in ${folderOf(first!)}`);
  return groups.flatMap((group) => {
    const files = filesOf(group);
    return files[0]!.profile || !repeatsTask(files) ? [group] : group.map((upload) => [upload]);
  });
}

/** Takes uploads with one name. Another week's upload raises no doubt about this week's. */
function byProfileOrAnswers<One extends Upload>(uploads: One[], graded: readonly AssignmentName[]): One[][] {
  const isGraded = (file: Placed): boolean => graded.length === 0 || !isForOtherAssignment(file, graded);
  const answers = currentAnswersIn(filesOf(uploads)).filter(isGraded);

  const profiles = new Set(answers.map(({ profile }) => profile));
  const lacksProfile = profiles.delete(undefined);
  const mayBeSeveral = profiles.size > 1 || (lacksProfile && areAtOdds(answers));
  return mayBeSeveral ? byProfile(uploads) : [uploads];
}

/** Whether these answers may be two students'. */
export function areAtOdds(answers: readonly Placed[]): boolean {
  return groupsOf(answers, ({ made_for }) => made_for?.identity).some((files) => {
    const byTask = groupsOf(files, ({ exercise }) => exercise);
    if (byTask.some(haveDifferentAnswers)) return true;

    // A student's zip has all of her answers so far, so her last one has every task of her earlier ones.
    const zipped = files.filter((file) => file.made_for && isZipName(folderOf(file)));
    const countTasks = (some: readonly Placed[]): number => new Set(some.map((one) => one.exercise)).size;
    const zips = groupsOf(zipped, folderOf);
    return zips.length > 1 && zips.every((zip) => countTasks(zip) < countTasks(zipped));
  });
}

/** Takes files for one task. An answer that one of them leaves out differs from nothing. */
function haveDifferentAnswers(files: readonly Placed[]): boolean {
  const given = files.flatMap(({ items, part_scores, kind, digest, sequence, score }): unknown[][] => {
    if (items) {
      const answered = items.filter((item) => item.kind === 'goal' || item.answer !== '');
      return answered.map(({ id, answer_digest }) => [id, answer_digest]);
    }
    if (kind === 'puzzles' && part_scores)
      return [...part_scores.entries()].filter(([, partScore]) => partScore !== null);
    return [['whole task', digest ?? `${sequence} ${score}`]];
  });
  return groupsOf(given, ([question]) => question).some((all) => all.some(([, one]) => one !== all[0]![1]));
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

const sharedMatch = (matches: readonly MatchMark[]): MatchMark | undefined =>
  new Set(matches.map(personIn)).size === 1 ? matches[0] : undefined;

/** The teacher's matches split groups and join them. With a class list, its rows do the joining for matches to a row. */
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

  return groupsOf(groups.flat(), (upload) => keys.get(upload)).flatMap((group) => {
    const accounts = group.filter(({ uploader }) => uploader);
    const clashes = accounts.some((one) => accounts.some((other) => areTwoAccounts(one, other)));
    return clashes ? group.map((upload) => [upload]) : [group];
  });
}

function addNamesakes(submitters: readonly Submitter[], sameName: readonly Upload[][]): void {
  const byUpload = indexBy(submitters, ({ uploads }) => uploads);

  for (const uploads of sameName) {
    const all = [...new Set(uploads.flatMap((upload) => byUpload.get(upload)!))];
    const namesakes = all.filter(({ uploader }) => !uploader);
    const isSettled = namesakes.length < 2 || namesakes.every(({ match }) => match && personIn(match));
    if (!isSettled) for (const submitter of namesakes) submitter.namesakes = namesakes;
  }
}
