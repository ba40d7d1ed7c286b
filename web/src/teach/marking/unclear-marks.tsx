/** Rows of "Check before you publish": the marks that wait until the teacher says whose they are. */
import { dateOfMark } from '../../grading/class/class-table/decisions';
import { shownPoints } from '../../grading/class/marks/items';
import { keyOfMark, type OwnMark } from '../../grading/class/marks/marks';
import { withOwner, type UnclearMark } from '../../grading/class/marks/owners';
import { count } from '../../ui/format';
import { classTable } from '../submissions/class-table-state';
import { replaceMark } from '../submissions/stored-marks';

export function UnclearMarks() {
  const all = classTable.value.unclearMarks;
  if (all.length === 0) return null;

  return (
    <>
      <h3>Whose is this? ({count(all.length)})</h3>
      <ul>
        {all.map((unclear) => (
          <Question key={keyOfMark(unclear.mark)} unclear={unclear} />
        ))}
      </ul>
    </>
  );
}

function Question({ unclear }: { unclear: UnclearMark }) {
  const { mark, students } = unclear;
  const effect = mark.kind === 'written' ? 'The comment waits' : 'The total waits';

  return (
    <li class="unclear-mark">
      On {dateOfMark(mark)}, you gave <b>{mark.name}</b> {givenIn(mark)}.{' '}
      {mark.comment ? `You wrote: “${mark.comment}” ` : ''}
      {effect} until you choose the student:{' '}
      {students.map((student) => (
        <button key={student.key} class="go" onClick={() => replaceMark(withOwner(unclear, student))}>
          {student.label}
        </button>
      ))}
      <button class="go" onClick={() => replaceMark(withOwner(unclear, null))}>
        Somebody else
      </button>
    </li>
  );
}

/** Such as "2 of 4 for question 1 of “Elections”". */
function givenIn(mark: OwnMark): string {
  const { columns, files } = classTable.value;
  const { title = mark.task, points = 1 } = columns.find(({ id }) => id === mark.task) ?? {};
  const outOf = (maxPoints: number): string =>
    mark.share === null ? 'a mark' : `${shownPoints(mark.share * maxPoints)} of ${maxPoints}`;

  if (mark.kind === 'missing') return `${outOf(points)} for the missing “${title}”`;
  if (mark.kind === 'task') return `${outOf(points)} for “${title}”`;

  const items = files.find((file) => file.exercise === mark.task && file.items)?.items ?? [];
  const nth = items.findIndex(({ id }) => id === mark.question);
  return `${outOf(items[nth]?.points ?? 1)} for question ${nth + 1} of “${title}”`;
}
