/** Marks in a file, and in the browser's storage. There, all kinds have the same fields, and leave some empty. */
import type { BadInput } from '../../engine/protocol/protocol';
import { readFile, type FileExtras } from '../../share/format';
import { integerAt, objectAt, textAt, ValidationError } from '../../share/untrusted';
import { isOverride, MAX_ID_LENGTH, questionOf, WHOLE_TASK, type Mark } from './marks';

export const MARKS_FILE = { name: 'raft_playground_marks', version: 4, holds: 'marks', maxBytes: 20_000_000 };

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
    ...(isOverride(mark) && { scope: 'student', uploader: mark.uploader, namesake: mark.namesake }),
    share: mark.share,
    ...(mark.kind === 'item' && { kept: mark.kept }),
    comment: mark.comment,
    at: mark.at,
  };
}

/** One mark per line. */
export function marksFileOf(marks: readonly Mark[]): string {
  const lines = marks.map((mark) => JSON.stringify(fieldsOfMark(mark)));
  return `{"${MARKS_FILE.name}":${MARKS_FILE.version},"${MARKS_FILE.holds}":[\n${lines.join(',\n')}\n]}\n`;
}

export function readMarksFile(text: string): Mark[] | BadInput {
  const read = readFile<{ marks: Mark[] } & FileExtras>(text, MARKS_FILE, (list, place) => {
    if (!Array.isArray(list)) throw new ValidationError(place, 'is missing or not a list');
    return { marks: list.map((value, nth) => markAt(value, `${place}[${nth}]`)) };
  });
  return 'place' in read ? read : read.marks;
}

export const isShare = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= 1;

/** Throws a `ValidationError`. */
export function markAt(value: unknown, place: string): Mark {
  const fields = objectAt(value, place);
  const text = (key: string, most = MAX_ID_LENGTH): string => textAt(fields[key], `${place}.${key}`, most);
  const optionalText = (key: string) => (fields[key] === undefined ? undefined : text(key));

  const { share, scope } = fields;
  if (share !== null && !isShare(share)) {
    throw new ValidationError(`${place}.share`, 'is not a number from 0 to 1');
  }

  const at = integerAt(fields['at'], `${place}.at`, Number.MAX_SAFE_INTEGER);
  if (scope === 'match') {
    if (!Array.isArray(fields['ids'])) throw new ValidationError(`${place}.ids`, 'is missing or not a list');

    const ids = fields['ids'].map((id, nth) => textAt(id, `${place}.ids[${nth}]`, MAX_ID_LENGTH));
    const team = optionalText('team');
    const to = { name: text('name'), ids, place: text('place'), ...(team !== undefined && { team }) };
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
  if (scope === undefined) return { kind: 'written', ...mark, name, question, digest };
  if (scope === 'class') return { kind: 'accepted', ...mark, question, digest };

  const override = {
    ...mark,
    name,
    uploader,
    ...(fields['namesake'] === true && { namesake: true as const }),
  };
  if (question !== WHOLE_TASK) return { kind: 'item', ...override, question, digest, kept };
  return digest === '' ? { kind: 'missing', ...override } : { kind: 'task', ...override, digest };
}
