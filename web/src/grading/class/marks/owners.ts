/**
 * Finds the student whom each mark is for. A mark is a manual grading decision, such as the points for a written
 * answer. It records the marked upload, with its account, typed name and profile (a random ID from the student's
 * browser). If that upload is no longer among the files, the other evidence decides, or else the teacher is asked.
 */
import { readyHomeworkNamed } from '../../ready-homework';
import type { ComparedResult } from '../../results';
import { indexBy, lookUp } from '../names/index-by';
import { answerId, assignmentOf, keyOfAnswer, taskId, type Mark, type Marks, type OwnMark } from './marks';
import { keyOfName } from '../names/names';
import { isSamePerson, personIn } from '../students/hand-matches';
import { sharedWorkOf } from '../students/other-names';
import type { Class, UngradedStudent } from '../students/students';
import { profileOf, withoutPath } from '../submissions/uploads';

type Student = UngradedStudent<ComparedResult>;

export interface UnclearMark {
  mark: OwnMark;
  /** Everybody whom it may be for. */
  students: Student[];
  /** Those among them who have no later mark of their own for this answer. */
  waiting: Student[];
}

export interface MarkOwners {
  /** Each student's latest mark for each answer, by `keyOfAnswer`. */
  byStudent: Map<Student, Map<string, Mark>>;
  unclear: UnclearMark[];
}

/** The date of the first answer in a file's submission. Undefined without dates, or if this mark's age does not matter. */
export type StartedAt = (file: ComparedResult, mark: Mark) => number | undefined;

/** About one semester. */
const MAX_AGE_MS = 120 * 24 * 60 * 60 * 1000;

const uploadsOf = ({ submitters }: Student) => submitters.flatMap(({ uploads }) => uploads);

const uploadKeysOf = (student: Student): string[] => uploadsOf(student).flatMap(({ keys }) => keys);

const keyOfAuthor = (assignment: string, name: string): string => `${assignment} ${keyOfName(name)}`;

export function ownersOf(marks: Marks, theClass: Class<ComparedResult>, startedAt?: StartedAt): MarkOwners {
  const own = [...marks.values()].filter((mark) => mark.kind !== 'match' && mark.kind !== 'accepted');
  const byStudent = new Map(theClass.students.map((one) => [one, new Map<string, Mark>()]));
  if (own.length === 0) return { byStudent, unclear: [] };

  const byKey = indexBy(theClass.students, uploadKeysOf);
  const find = ownerFinder(own, theClass, byKey, startedAt);
  const doubts: Omit<UnclearMark, 'waiting'>[] = [];
  for (const mark of own.toSorted((one, other) => one.at - other.at)) {
    const { students, isSure } = find(mark);
    if (!isSure && students.length > 0 && isWorthAsking(mark)) doubts.push({ mark, students });

    if (isSure) for (const student of students) byStudent.get(student)!.set(keyOfAnswer(mark), mark);
    if (mark.kind !== 'written') continue;

    // The same text earns the same points, so every possible owner gets them. Only a sure owner gets the comment.
    for (const student of [...students, ...lookUp(byKey, mark.notFor ?? [])]) {
      const known = byStudent.get(student)!;
      if (!known.has(keyOfAnswer(mark))) known.set(keyOfAnswer(mark), { ...mark, comment: '' });
    }
  }

  const unclear = doubts.map(({ mark, students }) => {
    const hasLater = (student: Student) =>
      (byStudent.get(student)!.get(keyOfAnswer(mark))?.at ?? 0) > mark.at;
    return { mark, students, waiting: students.filter((student) => !hasLater(student)) };
  });
  return { byStudent, unclear: unclear.filter(({ waiting }) => waiting.length > 0) };
}

/** Whether the mark's owner matters. A written answer's points apply anyway, so only its comment needs an owner. */
function isWorthAsking(mark: OwnMark): boolean {
  if (mark.kind === 'written') return mark.comment !== '';
  return mark.share !== null || (mark.kind === 'item' && mark.kept !== undefined);
}

/** Whether the student gave the marked answer. For a mark on a missing task, whether she lacks that task too. */
function hasAnswer({ files }: Student, mark: OwnMark): boolean {
  const forTask = files.filter(({ exercise }) => exercise === mark.task);
  if (mark.kind === 'missing') return forTask.length === 0;

  const ids = forTask.flatMap((file) => [
    taskId(file),
    ...(file.items ?? []).map((one) => answerId(file, one)),
  ]);
  return ids.some((id) => keyOfAnswer(id) === keyOfAnswer(mark));
}

/** Whether the teacher has said that the mark is not this student's. */
const isExcluded = (student: Student, { notFor = [] }: OwnMark): boolean =>
  uploadKeysOf(student).some((key) => notFor.includes(key));

interface Owners {
  students: Student[];
  isSure: boolean;
}

/** Returns a function that finds a mark's owners. `byKey` lists the students by the keys of their uploads. */
function ownerFinder(
  marks: readonly OwnMark[],
  { students, matchOf, hasListedNamesake }: Class<ComparedResult>,
  byKey: ReadonlyMap<string, Student[]>,
  startedAt?: StartedAt,
) {
  const byWork = indexBy(students, ({ files }) => sharedWorkOf(files));
  const byName = indexBy(students, ({ files }) =>
    files.map((one) => keyOfAuthor(assignmentOf(one), one.studentName)),
  );
  const marksByName = indexBy(marks, ({ assignment, name }) => [keyOfAuthor(assignment, name)]);

  function areOneStudentOrTeam(some: readonly Student[]): boolean {
    return some[0]?.files.some((file) => some.every(({ files }) => files.includes(file))) ?? false;
  }

  /** Adds the owner's teammates. Copies of one Canvas attachment share a written answer's mark, but no override. */
  function withTeam(owners: readonly Student[], key: string, mark: OwnMark): Student[] {
    const files = uploadsOf(owners[0]!).flatMap((upload) => (upload.keys.includes(key) ? upload.files : []));
    return lookUp(byWork, mark.kind === 'written' ? sharedWorkOf(files) : files);
  }

  /** A ready homework is the same every year. Points for a missing task must not reach a student who repeats it. */
  function isFromAnotherYear(mark: OwnMark, student: Student): boolean {
    const isConfirmed = uploadKeysOf(student).some((key) => key === mark.givenTo);
    if (mark.kind !== 'missing' || isConfirmed) return false;

    const ready = student.files.filter(({ made_for }) => made_for && readyHomeworkNamed(made_for));
    const dates = ready.flatMap((file) => startedAt?.(file, mark) ?? []);
    return dates.length > 0 && dates.every((date) => date - mark.at > MAX_AGE_MS);
  }

  /** For each of the student's matches, whether it names the same person as the marked upload's match. */
  function compareMatches(mark: OwnMark, student: Student): (boolean | undefined)[] {
    const marked = matchOf(mark.upload);
    if (!marked || personIn(marked) === undefined) return [];

    const matches = uploadKeysOf(student).flatMap((key) => matchOf(key) ?? []);
    return matches.filter(personIn).map((match) => isSamePerson(marked, match));
  }

  /** Whether the name alone shows that the mark is for this student, who is the only one left with that name. */
  function isNameEnough(mark: OwnMark, student: Student): boolean {
    // Up to version 4, a mark named no upload. Other marks may still show that two accounts have this name.
    const { upload } = mark;
    if (upload === undefined) {
      const sameName = marksByName.get(keyOfAuthor(mark.assignment, mark.name))!;
      return !mark.uploader || sameName.every(({ uploader }) => !uploader || uploader === mark.uploader);
    }

    // The mark's account or profile would have identified this student, so she may only share the name.
    if (mark.uploader || (mark.profile && student.files.some(({ profile }) => profile))) return false;
    if (compareMatches(mark, student).length > 0) return false;
    if (student.entry) return !hasListedNamesake(mark.name);
    return uploadKeysOf(student).some((key) => withoutPath(key) === withoutPath(upload));
  }

  function byEvidence(mark: OwnMark): Owners {
    // The strongest evidence is an upload that the teacher chose for the mark, the marked upload, or its account.
    for (const key of [mark.givenTo, mark.upload, mark.uploader].filter((one) => one !== undefined)) {
      const owners = byKey.get(key) ?? [];
      if (areOneStudentOrTeam(owners)) return { students: withTeam(owners, key, mark), isSure: true };
    }

    // None of those is here. Take the students with the mark's name, except those whom other evidence rules out.
    const verdictsOn = (student: Student) => compareMatches(mark, student);
    const isRuledOut = (student: Student): boolean =>
      isExcluded(student, mark) ||
      (mark.uploader !== undefined && student.submitters.some(({ uploader }) => uploader)) ||
      (verdictsOn(student).includes(false) && !verdictsOn(student).includes(true));
    const named = lookUp(byName, [keyOfAuthor(mark.assignment, mark.name)]).filter((one) => !isRuledOut(one));

    // Among them, the teacher's match or the same profile is proof.
    const proven = named.filter(
      (student) =>
        verdictsOn(student).includes(true) ||
        (mark.profile !== undefined && student.files.some((file) => profileOf(file) === mark.profile)),
    );
    if (areOneStudentOrTeam(proven)) return { students: proven, isSure: true };

    // Only the name is left. If that is not enough, ask the teacher about the students who gave this answer.
    const withAnswer = named.filter((student) => hasAnswer(student, mark));
    const fitting = mark.upload === undefined && withAnswer.length > 0 ? withAnswer : named;
    if (areOneStudentOrTeam(fitting) && isNameEnough(mark, fitting[0]!))
      return { students: fitting, isSure: true };
    return { students: withAnswer, isSure: false };
  }

  return (mark: OwnMark): Owners => {
    const found = byEvidence(mark);
    if (!found.students.some((student) => isFromAnotherYear(mark, student))) return found;

    const possible = found.students.filter((one) => hasAnswer(one, mark) && !isExcluded(one, mark));
    return { students: possible, isSure: false };
  };
}

/** The mark with the teacher's answer to "Whose is this?". Null is none of these students. */
export function withOwner({ mark, students }: UnclearMark, owner: Student | null): OwnMark {
  const others = students.filter((student) => student !== owner);
  const notFor = [...(mark.notFor ?? []), ...others.flatMap(uploadKeysOf)];

  // Adding 1 to `at` makes this mark win over its older copy, which a marks file may still have.
  return { ...mark, givenTo: owner ? uploadKeysOf(owner)[0] : undefined, notFor, at: mark.at + 1 };
}
