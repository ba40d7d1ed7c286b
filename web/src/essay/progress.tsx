/** Records the reader's answers, and shows in the contents and at each chapter's end what is left. */
import { effect } from '@preact/signals';
import { render } from 'preact';
import { hasMark, storeMark, unmetIn, type ChapterTasks } from '../lessons/path/chapter-progress';
import type { ChapterTask } from '../site/activity';
import { lastActivity, setLastActivity } from '../site/position';
import { CHAPTERS, markChapterRead, recordAnswer } from '../state/learner/essay';
import { ChapterStatus, lackOf } from './chapter-status';
import { mountCountedQuestion } from './counted-question';
import type { Player } from './player';

export function trackProgress(players: Player[]): void {
  // The page brings its chapters' tasks along, so that this script does not need the catalog.
  const course = CHAPTERS.map(({ id }) => {
    const { dataset } = document.querySelector<HTMLElement>(`#${id} .chapter-end`)!;
    return { id, tasks: JSON.parse(dataset['tasks']!) as ChapterTask[] };
  });

  for (const chapter of course) trackChapter(chapter, course, players);
  trackScrolling();
}

function trackChapter(chapter: ChapterTasks, course: ChapterTasks[], players: Player[]): void {
  const section = document.getElementById(chapter.id)!;
  const key = `read ${chapter.id}` as const;

  function showProgress(): void {
    storeMark(chapter);
    const unmet = unmetIn(chapter);
    const isDone = unmet.length === 0;

    // Only the chapter that was finished last announces the end of the course.
    const endsCourse = isDone && lastActivity() === key && course.every(hasMark);
    render(<ChapterStatus {...{ unmet, endsCourse }} />, section.querySelector('.chapter-status')!);
    document.querySelector(`.contents a[href="#${chapter.id}"]`)!.classList.toggle('right', isDone);
    section.querySelector('.next-activity')!.classList.toggle('primary', isDone);
  }

  function noteAnswer(): void {
    setLastActivity(key);
    markChapterRead(chapter.id);
    showProgress();
  }

  for (const { kind, id } of chapter.tasks!) {
    if (kind !== 'question') continue;

    const record = (isRight: boolean): void => {
      recordAnswer(id, isRight);
      noteAnswer();
    };
    const lack = (): string | undefined => {
      const requirement = unmetIn(chapter).find((one) => one.id === id);
      return requirement && lackOf(requirement);
    };
    mountCountedQuestion(document.getElementById(`question-${id}`)!.parentElement!, { id, record, lack });

    const player = players.find(({ text }) => text.prediction?.id === id);
    player?.guess.subscribe((nth) => {
      if (nth !== null) record(player.text.prediction!.choices[nth]!.isRight);
    });
  }

  for (const link of section.querySelectorAll('.chapter-end > a, .chapter-practice a')) {
    link.addEventListener('click', () => markChapterRead(chapter.id));
  }

  effect(showProgress);
  section.addEventListener('answered', noteAnswer);
  section.addEventListener('level-won', noteAnswer);
}

/** The current chapter is the one in the middle of the screen. Going on to the next one adds its lines to the rules page. */
function trackScrolling(): void {
  const links = document.querySelectorAll<HTMLAnchorElement>('.contents a');
  let current: Element | undefined;

  const observer = new IntersectionObserver(
    (entries) => {
      const entered = entries.findLast(({ isIntersecting }) => isIntersecting)?.target;
      if (!entered) return;

      if (current?.nextElementSibling === entered) markChapterRead(current.id);
      current = entered;
      for (const link of links) link.ariaCurrent = link.hash === `#${entered.id}` ? 'location' : null;
    },
    { rootMargin: '-50% 0px -49% 0px' },
  );
  for (const chapter of document.querySelectorAll('main > section')) observer.observe(chapter);
}
