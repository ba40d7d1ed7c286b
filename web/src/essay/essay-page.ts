/** The essay's page: figures, questions, and the reader's progress. */
import { isOpenedAnew } from '../state/browser/storage';
import { hasNamedStudent, onAnotherStudent } from '../state/learner/student';
import { watchCases, watchChallenge, watchPuzzle } from './challenges';
import { loadEngine } from './engine';
import { mountFigure } from './mount';
import { trackProgress } from './progress';
import { mountUnsavedWarning } from './unsaved-warning';

export function startEssay(): void {
  const figures = [...document.querySelectorAll('figure.simulation')];
  const players = figures.map(mountFigure);
  for (const figure of document.querySelectorAll('figure.challenge')) watchChallenge(figure);
  for (const figure of document.querySelectorAll('figure.cases')) watchCases(figure);
  for (const figure of document.querySelectorAll('figure.closing-puzzle')) watchPuzzle(figure);
  trackProgress(players);
  mountUnsavedWarning();
  if (hasNamedStudent.peek()) void import('./whose-work').then(({ mountWhoseWork }) => mountWhoseWork());
  // Questions, figures and puzzles still show the last student's answers.
  onAnotherStudent(() => location.reload());
  addEventListener('hashchange', focusTarget);
  addEventListener('hashchange', revealOptionalLevel);
  addEventListener('hashchange', replaceUnknownParagraph);
  replaceUnknownParagraph();
  revealOptionalLevel();

  // The figures have changed the page's height since the browser went to the anchor.
  if (isOpenedAnew()) {
    document.querySelector(':target')?.scrollIntoView();
    focusTarget();
  }

  // Printing needs the engine at once. If this fails, each figure tries again and reports it.
  addEventListener('load', () => void loadEngine().catch(() => undefined));
}

/** An edit renumbers a chapter's paragraphs, so an old link may name one that is gone. It opens the chapter instead. */
function replaceUnknownParagraph(): void {
  const anchor = location.hash.slice(1);
  const chapter = anchor.replace(/-p\d+$/, '');
  if (!document.getElementById(anchor) && document.getElementById(chapter)) location.replace(`#${chapter}`);
}

/** Not every browser opens the optional practice for a link to a level within it. */
function revealOptionalLevel(): void {
  const level = document.getElementById(location.hash.slice(1));
  const practice = level?.closest('details');
  if (!level || !practice || practice.open) return;

  practice.open = true;
  level.scrollIntoView();
}

/** A link has led to a chapter or to one of its requirements, so the keyboard and a screen reader should start there. */
function focusTarget(): void {
  // While the page loads, the browser may not have set `:target` yet.
  const place = document.getElementById(location.hash.slice(1));
  const target = place?.matches('figure, .ask') ? place : place?.querySelector<HTMLElement>(':scope > h2');
  if (!target) return;

  target.tabIndex = -1;
  target.focus({ preventScroll: true });
}
