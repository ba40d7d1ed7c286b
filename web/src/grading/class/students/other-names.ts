/**
 * Adds a remark where the name typed in a file is not the name of the account that uploaded it. If Bo uploads a file
 * with his classmate Ann's name, his total stays blank until the teacher confirms it. A name that is no classmate's
 * only gets the remark, and a teammate's name is fine.
 */
import type { ComparedResult } from '../../results';
import { indexBy, lookUp } from '../names/index-by';
import {
  fitsName,
  fitsPerson,
  formsOf,
  idsIn,
  isSameName,
  isShortFor,
  keyOfName,
  lettersOf,
  wholeNameOf,
  withoutIds,
  wordsOf,
  type Person,
} from '../names/names';
import type { PlatformName } from '../submissions/platforms';
import { schoolIdsOf } from '../class-list/class-list';
import type { UngradedStudent } from './students';
import type { Submitter } from './submitters';
import { areTeammates, standsForTeam } from './teams';

type Student = UngradedStudent<ComparedResult>;

/** Keys that teammates share: their files, and the attachment that Canvas copies to each member of a team. */
export function sharedWorkOf(files: readonly ComparedResult[]): (ComparedResult | string)[] {
  const onCanvas = files
    .flatMap(({ uploaders }) => uploaders)
    .filter(({ platform }) => platform === 'Canvas');
  return [...files, ...onCanvas.flatMap(({ order }) => (order === undefined ? [] : `attachment ${order}`))];
}

/** Whether a file's name is not that of any of its uploaders. An ID that we don't know proves nothing. */
function isOtherName(typed: string, uploaders: readonly Person[]): boolean {
  const canCompare = wordsOf(withoutIds(typed)).length > 0 && uploaders.some(({ name }) => name !== '');
  return canCompare && !uploaders.some((person) => fitsPerson(typed, person));
}

export function noteOtherNames(students: readonly Student[], platform: PlatformName | null): void {
  /** The student as the class list and the platform know them. */
  function peopleOf({ entry, submitters }: Student): Person[] {
    const listed = entry ? [{ name: entry.name, ids: schoolIdsOf(entry, platform) }] : [];
    return [...listed, ...submitters.flatMap(({ uploader }) => uploader ?? [])];
  }

  const keysOf = (name: string): string[] => [wholeNameOf(name), ...formsOf(name)].filter(Boolean);
  const byName = indexBy(students, (student) => peopleOf(student).flatMap(({ name }) => keysOf(name)));
  const byId = indexBy(students, (student) => peopleOf(student).flatMap(({ ids }) => ids));
  const byTyped = indexBy(students, ({ submitters }) =>
    submitters.flatMap(({ typed }) => typed.map(keyOfName)),
  );
  const byWork = indexBy(students, ({ files }) => sharedWorkOf(files));

  const mayBeCalled = (name: string, student: Student): boolean =>
    peopleOf(student).some((person) => fitsName(name, person.name) || isShortFor(name, person.name));

  /** The students whom a typed text names. A mistyped ID beside the uploader's own name names nobody else. */
  function namedBy(typed: string, team: readonly Student[]): Student[] {
    const name = withoutIds(typed).trim();
    const withId = lookUp(byId, [keyOfName(typed), ...idsIn(typed)]).filter(
      (owner) => name === '' || name === keyOfName(typed) || team.includes(owner) || mayBeCalled(name, owner),
    );
    if (withId.length > 0) return withId;
    if (team.some((member) => mayBeCalled(name, member))) return [];

    const hasName = (owner: Student): boolean =>
      peopleOf(owner).some((person) => isSameName(name, person.name));
    return lookUp(byName, keysOf(name)).filter(hasName);
  }

  /** Checks one name that was typed in the submitter's files. */
  function note(student: Student, submitter: Submitter, typed: string): void {
    const { entry, candidates } = student;
    const team = [...new Set([student, ...lookUp(byWork, sharedWorkOf(student.files))])];
    const named = namedBy(typed, team);

    // Without a column of teams, anybody who has no upload may be in the team that Canvas names.
    const hasUnlistedTeam = entry !== null && !entry.team && standsForTeam(entry, submitter.uploader);
    const isCandidate = (other: Student): boolean =>
      candidates.some(({ entries }) => entries.some((own) => own === other.entry));
    const mayBeInTeam = (other: Student): boolean =>
      team.includes(other) ||
      (entry !== null && other.entry !== null && areTeammates(entry, other.entry)) ||
      (hasUnlistedTeam && other.files.length === 0) ||
      (candidates.length === 1 && isCandidate(other));
    if (named.some(mayBeInTeam)) return;

    // A team's name says nothing about who is in it.
    const isTeamName = ({ name }: Person): boolean => lettersOf(name) === lettersOf(entry?.team ?? '');
    const people = team
      .flatMap(peopleOf)
      .map((person) => (isTeamName(person) ? { ...person, name: '' } : person));
    const otherWithSameText = byTyped.get(keyOfName(typed))!.find((other) => !team.includes(other));
    const remark = (text: string) =>
      student.remarks.push({ kind: 'other name', text: `Uploaded work made under ${text}` });

    if (named.length > 0 && !student.matchedByHand.includes(submitter.key)) {
      const text = `Uploaded work made under another student’s name, “${typed}”. The total stays blank until you confirm it.`;
      student.remarks.push({ kind: 'classmate’s name', text });
      student.withClassmateName.push({ key: submitter.key, name: typed });
    } else if (named.length > 0) {
      remark(`another student’s name, “${typed}”.`);
    } else if (isOtherName(typed, people)) {
      remark(`a different name, “${typed}”.`);
    } else if (otherWithSameText && !people.some((person) => fitsPerson(typed, person))) {
      remark(`the name “${typed}”, as did ${otherWithSameText.name}.`);
    }
  }

  const byTypedName = indexBy(students, ({ submitters }) =>
    submitters.flatMap(({ typed }) => typed.flatMap((one) => [keyOfName(one), wholeNameOf(withoutIds(one))])),
  );
  const byEarlierName = indexBy(students, ({ files }) =>
    files.flatMap(({ generated_for: earlier }) => (earlier === undefined ? [] : keyOfName(earlier))),
  );

  /** Checks a name that the student has corrected. A classmate with that name gets the same tasks. */
  function noteEarlierName(student: Student, submitter: Submitter, earlier: string): void {
    const keys = idsIn(earlier).length > 0 ? [keyOfName(earlier)] : keysOf(earlier);
    const team = lookUp(byWork, sharedWorkOf(student.files));
    const isOwnRow = (other: Student): boolean =>
      student.candidates.length === 1 && student.candidates[0]!.entries.some((own) => own === other.entry);

    // The classmate may have corrected that name too, so that it is nobody's now.
    const hadName = lookUp(byEarlierName, [keyOfName(earlier)]);
    const classmates = [...lookUp(byName, keys), ...lookUp(byTypedName, keys), ...hadName].filter(
      (other) => !team.includes(other) && !isOwnRow(other),
    );
    if (classmates.length === 0) return;

    const text = `Answered tasks that were generated for another student’s name, “${earlier}”.`;
    if (student.matchedByHand.includes(submitter.key)) {
      student.remarks.push({ kind: 'other name', text });
      return;
    }
    student.remarks.push({
      kind: 'classmate’s name',
      text: `${text} The total stays blank until you confirm it.`,
    });
    student.withClassmateName.push({ key: submitter.key, name: earlier });
  }

  for (const student of students) {
    for (const submitter of student.submitters) {
      if (submitter.uploader) for (const typed of submitter.typed) note(student, submitter, typed);

      const earlierNames = new Set(submitter.files.flatMap(({ generated_for }) => generated_for ?? []));
      for (const earlier of earlierNames) noteEarlierName(student, submitter, earlier);
    }
  }
}
