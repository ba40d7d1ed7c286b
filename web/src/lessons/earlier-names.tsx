/** Beside a name field: says that answers are stored under another name, and offers that name. */
import { adopt } from '../adopt';
import { course } from '../panels/course';
import { otherNamesIn } from './answers/other-names';
import { tag } from './current';
import css from './earlier-names.css?inline';

adopt(css);

export function EarlierNames({ use = (name) => (tag.value = name) }: { use?: (name: string) => unknown }) {
  const names = course.value ? otherNamesIn(course.value, tag.value) : [];
  if (names.length === 0) return null;
  return (
    <div class="earlier-names" role="status">
      <p>
        Some tasks depend on your name, so the answers given as{' '}
        {names.map((name) => `“${name}”`).join(' and ')} are not in this submission.
      </p>
      {names.map((name) => (
        <button key={name} type="button" onClick={() => use(name)}>{`Go back to “${name}”`}</button>
      ))}
    </div>
  );
}
