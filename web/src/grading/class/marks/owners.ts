/** Finds the student of each mark. If it cannot be sure, the teacher is asked. */
import { readyHomeworkNamed } from '../../ready-homework';
import type { Placed } from '../../results';
import { indexBy, lookUp } from '../names/index-by';
import { answerId, assignmentOf, keyOfAnswer, taskId, type Mark, type Marks, type OwnMark } from './marks';
import { keyOfName } from '../names/names';
import { sharedWorkOf } from '../students/other-names';
import type { Class, Identified } from '../students/students';
import { profileOf, withoutPath } from '../submissions/uploads';

type Student = Identified<Placed>;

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
export type StartedAt = (file: Placed, mark: Mark) => number | undefined;

/** About one semester. */
const MAX_AGE_MS = 120 * 24 * 60 * 60 * 1000;

const uploadsOf = ({ submitters }: Student) => submitters.flatMap(({ uploads }) => uploads);

const uploadKeysOf = (student: Student): string[] => uploadsOf(student).flatMap(({ keys }) => keys);

const keyOfAuthor = (assignment: string, name: string): string => `${assignment} ${keyOfName(name)}`;

export function ownersOf(marks: Marks, theClass: Class<Placed>, startedAt?: StartedAt): MarkOwners {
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

    // An equal text deserves equal points, whoever turns out to own the comment.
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

function isWorthAsking(mark: OwnMark): boolean {
  if (mark.kind === 'written') return mark.comment !== '';
  return mark.share !== null || (mark.kind === 'item' && mark.kept !== undefined);
}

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

function ownerFinder(
  marks: readonly OwnMark[],
  { students, personOf, hasListedNamesake }: Class<Placed>,
  byKey: ReadonlyMap<string, Student[]>,
  startedAt?: StartedAt,
) {
  const byWork = indexBy(students, ({ files }) => sharedWorkOf(files));
  const byName = indexBy(students, ({ files }) =>
    files.map((one) => keyOfAuthor(assignmentOf(one), one.studentName)),
  );
  const marksByName = indexBy(marks, ({ assignment, name }) => [keyOfAuthor(assignment, name)]);

  /** Whether these are one student, or the members of one team. */
  function areOne(some: readonly Student[]): boolean {
    return some[0]?.files.some((file) => some.every(({ files }) => files.includes(file))) ?? false;
  }

  /** Canvas gives each member of a team the same attachment. Its text is marked once, but points can differ. */
  function withTeam(owners: readonly Student[], key: string, mark: OwnMark): Student[] {
    const files = uploadsOf(owners[0]!).flatMap((upload) => (upload.keys.includes(key) ? upload.files : []));
    return lookUp(byWork, mark.kind === 'written' ? sharedWorkOf(files) : files);
  }

  /** A ready homework has the same identity every year, and a student who repeats the course keeps her account. */
  function isFromAnotherYear(mark: OwnMark, student: Student): boolean {
    const isConfirmed = uploadKeysOf(student).some((key) => key === mark.givenTo);
    if (mark.kind !== 'missing' || isConfirmed) return false;

    const ready = student.files.filter(({ made_for }) => made_for && readyHomeworkNamed(made_for));
    const dates = ready.flatMap((file) => startedAt?.(file, mark) ?? []);
    return dates.length > 0 && dates.every((date) => date - mark.at > MAX_AGE_MS);
  }

  /** Takes the only student who has the mark's name. */
  function isNameEnough(mark: OwnMark, student: Student): boolean {
    // Up to version 4, a mark named no upload. Other marks may still show that two accounts have this name.
    const { upload } = mark;
    if (upload === undefined) {
      const sameName = marksByName.get(keyOfAuthor(mark.assignment, mark.name))!;
      return !mark.uploader || sameName.every(({ uploader }) => !uploader || uploader === mark.uploader);
    }

    if (mark.uploader || (mark.profile && student.files.some(({ profile }) => profile))) return false;
    if (student.entry) return !hasListedNamesake(mark.name);
    return uploadKeysOf(student).some((key) => withoutPath(key) === withoutPath(upload));
  }

  function byEvidence(mark: OwnMark): Owners {
    for (const key of [mark.givenTo, mark.upload, mark.uploader].filter((one) => one !== undefined)) {
      const owners = byKey.get(key) ?? [];
      if (areOne(owners)) return { students: withTeam(owners, key, mark), isSure: true };
    }

    // The marked upload is not here, so other evidence has to do. The teacher's own word comes first.
    const person = personOf(mark.upload);
    const peopleIn = (student: Student) => uploadKeysOf(student).flatMap((key) => personOf(key) ?? []);
    const isRuledOut = (student: Student): boolean =>
      isExcluded(student, mark) ||
      (mark.uploader !== undefined && student.submitters.some(({ uploader }) => uploader)) ||
      (person !== undefined && peopleIn(student).length > 0 && !peopleIn(student).includes(person));
    const named = lookUp(byName, [keyOfAuthor(mark.assignment, mark.name)]).filter((one) => !isRuledOut(one));

    const proven = named.filter(
      (student) =>
        (person !== undefined && peopleIn(student).includes(person)) ||
        (mark.profile !== undefined && student.files.some((file) => profileOf(file) === mark.profile)),
    );
    if (areOne(proven)) return { students: proven, isSure: true };

    const withAnswer = named.filter((student) => hasAnswer(student, mark));
    const fitting = mark.upload === undefined && withAnswer.length > 0 ? withAnswer : named;
    if (areOne(fitting) && isNameEnough(mark, fitting[0]!)) return { students: fitting, isSure: true };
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

  // The marks file may still have the mark without this answer, and the later one counts.
  return { ...mark, givenTo: owner ? uploadKeysOf(owner)[0] : undefined, notFor, at: mark.at + 1 };
}
