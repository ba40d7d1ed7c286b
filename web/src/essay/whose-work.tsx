/** Says above each chapter whose work it shows, because a bookmark leads here without passing Learn. */
import { render } from 'preact';
import { shownNameOf } from '../lessons/answers/names';
import { student } from '../state/learner/student';
import { filled, WORDS } from './words';

function WhoseWork() {
  const name = shownNameOf(student.value);
  return (
    <>
      <span>{name === '' ? WORDS.course.noName : filled(WORDS.course.workingAs, { name })}</span> ·
      <a href="index.html#learn">{WORDS.course.someoneElse}</a>
    </>
  );
}

export function mountWhoseWork(): void {
  for (const chapter of document.querySelectorAll('main > section:has(.chapter-end)')) {
    const line = Object.assign(document.createElement('p'), { className: 'whose-work' });
    chapter.prepend(line);
    render(<WhoseWork />, line);
  }
}
