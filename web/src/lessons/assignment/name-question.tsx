/** Beside every name field: asks what a new name means, and says if an earlier name has answers of its own. */
import { adopt } from '../../adopt';
import { course } from '../../panels/course';
import { studentName } from '../../state/learner/student';
import { otherNamesIn } from '../answers/other-names';
import { acceptName, addStudent, mayBeAnotherPerson, pendingName } from '../answers/people';
import { isSameTag } from '../answers/task';
import css from './name-question.css?inline';

adopt(css);

interface Props {
  /** The ID of the name field, which takes the focus when the buttons go. */
  field: string;
  correct?: (name: string) => unknown;
}

const reveal = (box: HTMLElement | null): void => box?.scrollIntoView({ block: 'nearest' });

const namesBeside = (name: string): string[] => (course.value ? otherNamesIn(course.value, name) : []);

export function NameQuestion({ field, correct = acceptName }: Props) {
  const name = pendingName.value;
  const current = studentName.value;

  function choice(label: string, act: () => unknown) {
    const press = (): void => {
      document.getElementById(field)?.focus();
      act();
    };
    return (
      <button key={label} type="button" onClick={press}>
        {label}
      </button>
    );
  }

  if (name === null) {
    const names = namesBeside(current);
    if (names.length === 0) return null;

    const listed = names.map((earlier) => `“${earlier}”`).join(' and ');
    return (
      <div class="name-question" role="status">
        <p>{`Some tasks are different for each name. For those tasks, the answers given as ${listed} are not in this submission.`}</p>
        {names.map((earlier) => choice(`Go back to “${earlier}”`, () => correct(earlier)))}
      </div>
    );
  }

  const keep = choice(`Keep “${current}”`, () => (pendingName.value = null));
  if (!mayBeAnotherPerson(name)) {
    return (
      <div key="run" class="name-question" role="alert">
        <p>{`Changing your name starts a different run. Your work in this one only counts under “${current}”.`}</p>
        {keep}
        {choice('Start another run', () => correct(name))}
      </div>
    );
  }

  const changesQuestions = namesBeside(name).some((other) => isSameTag(other, current));
  return (
    <div key="person" ref={reveal} class="name-question" role="alert">
      <p>
        <b>
          {name === ''
            ? 'Is another person starting?'
            : `Is “${name}” another person, or a correction of “${current}”?`}
        </b>
        {` Another person starts empty, and the work of “${current}” stays as it is.`}
        {name === ''
          ? ''
          : ' A correction keeps that work, except for tasks that are different for each name.'}
        {name !== '' && changesQuestions ? ' You would have to answer those again.' : ''}
      </p>
      {choice('Another person', () => addStudent(name))}
      {name === '' ? null : choice('Correct my name', () => correct(name))}
      {keep}
    </div>
  );
}
