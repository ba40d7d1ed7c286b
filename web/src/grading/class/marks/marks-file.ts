/** Writes and reads the teacher's marks. A stored mark's kind follows from its `scope` and its empty fields. */
import type { BadInput } from '../../../engine/protocol/protocol';
import { readFile, type FileExtras } from '../../../share/format';
import { listAt, integerAt, objectAt, textAt, ValidationError } from '../../../share/untrusted';
import { MAX_ID_LENGTH } from '../students/hand-matches';
import { isOverride, questionOf, WHOLE_TASK, type Mark, type OwnMark } from './marks';

export const MARKS_FILE = { name: 'raft_playground_marks', version: 5, holds: 'marks', maxBytes: 20_000_000 };

export const MAX_COMMENT_LENGTH = 2_000;

export function fieldsOfMark(mark: Mark): object {
  if (mark.kind === 'match') {
    const { assignment, submitter, to, share, at } = mark;
    return { assignment, scope: 'match', submitter, ...to, share, at };
  }

  return {
    assignment: mark.assignment,
    task: mark.task,
    question: questionOf(mark),
    name: mark.kind === 'accepted' ? '' : mark.name,
    digest: mark.kind === 'missing' ? '' : mark.digest,
    ...(mark.kind === 'accepted' && { scope: 'class' }),
    ...(isOverride(mark) && { scope: 'student' }),
    ...(mark.kind !== 'accepted' && ownerFieldsOf(mark)),
    share: mark.share,
    ...(mark.kind === 'item' && { kept: mark.kept }),
    ...(isOverride(mark) && mark.isCredit && { is_credit: true }),
    comment: mark.comment,
    at: mark.at,
  };
}

function ownerFieldsOf({ upload, uploader, profile, givenTo, notFor }: OwnMark): object {
  return { upload, uploader, profile, given_to: givenTo, not_for: notFor };
}

/** One mark per line. */
export function marksFileOf(marks: readonly Mark[]): string {
  const lines = marks.map((mark) => JSON.stringify(fieldsOfMark(mark)));
  return `{"${MARKS_FILE.name}":${MARKS_FILE.version},"${MARKS_FILE.holds}":[\n${lines.join(',\n')}\n]}\n`;
}

export function readMarksFile(text: string): Mark[] | BadInput {
  const read = readFile<{ marks: Mark[] } & FileExtras>(text, MARKS_FILE, (list, place) => ({
    marks: listAt(list, place, markAt),
  }));
  return 'place' in read ? read : read.marks;
}

export const isShare = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= 1;

/** Throws a `ValidationError`. */
export function markAt(value: unknown, place: string): Mark {
  const fields = objectAt(value, place);
  const text = (key: string, max = MAX_ID_LENGTH): string => textAt(fields[key], `${place}.${key}`, max);
  const optionalText = (key: string) => (fields[key] === undefined ? undefined : text(key));
  const texts = (key: string): string[] =>
    listAt(fields[key], `${place}.${key}`, (one, here) => textAt(one, here, MAX_ID_LENGTH));

  const { share, scope } = fields;
  if (share !== null && !isShare(share)) {
    throw new ValidationError(`${place}.share`, 'is not a number from 0 to 1');
  }

  const at = integerAt(fields['at'], `${place}.at`, Number.MAX_SAFE_INTEGER);
  if (scope === 'match') {
    const [team, student] = [optionalText('team'), optionalText('student')];
    const signs = fields['signs'] === undefined ? undefined : texts('signs');
    const to = { name: text('name'), ids: texts('ids'), place: text('place'), signs, team, student };
    const id = { assignment: text('assignment'), task: '', submitter: text('submitter') };
    return { kind: 'match', ...id, to, share, comment: '', at };
  }

  if (scope !== undefined && scope !== 'student' && scope !== 'class') {
    throw new ValidationError(`${place}.scope`, 'is not "student", "class" or "match"');
  }
  if (scope === 'class' && share !== null && share !== 1) {
    throw new ValidationError(`${place}.share`, 'is not 1 or null: an accepted answer earns all points');
  }

  const ofTask = { assignment: text('assignment'), task: text('task') };
  const [question, name, digest] = [text('question'), text('name'), text('digest')];
  const [uploader, kept] = [optionalText('uploader'), optionalText('kept')];
  const comment = text('comment', MAX_COMMENT_LENGTH);

  const mark = { ...ofTask, share, comment, at };
  if (scope === 'class') return { kind: 'accepted', ...mark, question, digest };

  // Version 4 set `namesake` if a second account had this name. The account then stands in for the upload, so that the
  // mark is never matched by name alone.
  const upload = optionalText('upload') ?? (fields['namesake'] === true ? uploader : undefined);
  const notFor = fields['not_for'] === undefined ? undefined : texts('not_for');
  const owner = {
    upload,
    name,
    uploader,
    profile: optionalText('profile'),
    givenTo: optionalText('given_to'),
    notFor,
  };

  const own = { ...mark, ...owner };
  if (scope === undefined) return { kind: 'written', ...own, question, digest };

  const credit = fields['is_credit'] === true && { isCredit: true };
  if (question !== WHOLE_TASK) return { kind: 'item', ...own, question, digest, kept, ...credit };
  return digest === '' ? { kind: 'missing', ...own } : { kind: 'task', ...own, digest, ...credit };
}
