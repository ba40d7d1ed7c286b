/** The essay's page: figures, questions, and which chapters were read. */
import { chaptersRead, markChapterRead } from '../state/essay';
import { isOpenedAnew } from '../state/storage';
import { watchChallenge } from './challenges';
import { loadEngine } from './engine';
import { mountFigure, mountQuestion } from './mount';

export function startEssay(): void {
  for (const figure of document.querySelectorAll('figure.simulation')) mountFigure(figure);
  for (const figure of document.querySelectorAll('figure.challenge')) watchChallenge(figure);
  const links = [...document.querySelectorAll<HTMLAnchorElement>('.contents a')];
  const nextLinks = document.querySelectorAll('.next-activity');
  const showRead = (): void => {
    const read = chaptersRead();
    for (const link of links) link.classList.toggle('read', read.includes(link.hash.slice(1)));
    for (const next of nextLinks)
      next.classList.toggle('primary', read.includes(next.closest('section')!.id));
  };
  const markRead = (chapter: Element): void => {
    markChapterRead(chapter.id);
    showRead();
  };
  showRead();

  for (const question of document.querySelectorAll('.question')) {
    mountQuestion(question, () => markRead(question.closest('section')!));
  }

  for (const next of nextLinks) {
    next.addEventListener('click', () => markRead(next.closest('section')!));
  }

  // The current chapter is the one in the middle of the screen. Going on to the next one finishes it.
  let current: Element | undefined;
  const chapters = new IntersectionObserver(
    (entries) => {
      const entered = entries.findLast(({ isIntersecting }) => isIntersecting)?.target;
      if (!entered) return;
      if (current?.nextElementSibling === entered) markRead(current);
      current = entered;
      for (const link of links) link.ariaCurrent = link.hash === `#${entered.id}` ? 'location' : null;
    },
    { rootMargin: '-50% 0px -49% 0px' },
  );
  for (const chapter of document.querySelectorAll('main > section')) chapters.observe(chapter);

  // The figures have changed the page's height since the browser went to the anchor.
  if (isOpenedAnew()) {
    document.querySelector(':target')?.scrollIntoView();
    focusChapter();
  }

  // Printing needs the engine at once. If this fails, each figure tries again and reports it.
  addEventListener('load', () => void loadEngine().catch(() => undefined));
}

/** Next has led to a chapter, so a screen reader should start at its heading. */
function focusChapter(): void {
  const heading = document.querySelector<HTMLElement>('section:target > h2');
  if (!heading) return;

  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
}
