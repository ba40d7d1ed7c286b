/** Records which chapters the reader has seen and which questions they got right, and shows it in the contents. */
import { effect } from '@preact/signals';
import { hasMark, storeMark } from '../lessons/path/chapter-progress';
import { setLastActivity } from '../site/position';
import { CHAPTERS, chaptersRead, markChapterRead, recordAnswer } from '../state/essay';
import { mountQuestion } from './mount';
import type { Player } from './player';

export function trackProgress(players: Map<Element, Player>): void {
  for (const { id } of CHAPTERS) trackChapter(document.getElementById(id)!, players);
  trackScrolling();
}

function trackChapter(chapter: Element, players: Map<Element, Player>): void {
  const questions = [...chapter.querySelectorAll('[data-question]')];
  const idOf = (question: Element): string => question.getAttribute('data-question')!;
  const levels = [...chapter.querySelectorAll(':scope > figure.challenge')];
  const tasks = {
    id: chapter.id,
    levels: levels.map(({ id }) => ({ id: id.replace('challenge-', '') })),
    questions: questions.map(idOf),
  };

  for (const question of questions) {
    const id = idOf(question);
    const player = players.get(question);
    if (player) {
      // A figure is in the middle of its chapter, so a guess does not finish that.
      player.wasRight.subscribe((isRight) => {
        if (isRight !== null) recordAnswer(id, isRight);
      });
      continue;
    }

    mountQuestion(question, (isRight) => {
      recordAnswer(id, isRight);
      markChapterRead(chapter.id);
    });
  }

  for (const link of chapter.querySelectorAll('.chapter-end a, .chapter-practice a')) {
    link.addEventListener('click', () => markChapterRead(chapter.id));
  }

  function updateProgress(): void {
    storeMark(tasks);
    const isRead = chaptersRead().includes(chapter.id);

    const listed = document.querySelector(`.contents a[href="#${chapter.id}"]`)!;
    listed.classList.toggle('read', isRead);
    listed.classList.toggle('right', hasMark(tasks));
    chapter.querySelector('.next-activity')!.classList.toggle('primary', isRead);
  }

  effect(updateProgress);
  chapter.addEventListener('level-won', updateProgress);
  chapter.addEventListener('ideas-learned', () => markChapterRead(chapter.id));
}

/** The current chapter is the one in the middle of the screen. Going on to the next one finishes it. */
function trackScrolling(): void {
  const links = document.querySelectorAll<HTMLAnchorElement>('.contents a');
  let current: Element | undefined;

  const observer = new IntersectionObserver(
    (entries) => {
      const entered = entries.findLast(({ isIntersecting }) => isIntersecting)?.target;
      if (!entered) return;

      if (current?.nextElementSibling === entered) markChapterRead(current.id);
      current = entered;
      setLastActivity(`read ${entered.id}`);
      for (const link of links) link.ariaCurrent = link.hash === `#${entered.id}` ? 'location' : null;
    },
    { rootMargin: '-50% 0px -49% 0px' },
  );
  for (const chapter of document.querySelectorAll('main > section')) observer.observe(chapter);
}
