/** The levels, the closing puzzles, and the cases of "You are the replica". Their code loads when one comes into view. */
import { chapterNumber } from '../state/learner/essay';
import { CHINESE } from '../state/browser/language';
import type { EssayChallenge } from '../what-if/mount-challenge';
import { loadFailure } from './words';

export function watchChallenge(figure: Element): void {
  const text = JSON.parse(figure.querySelector('script')!.textContent) as EssayChallenge;

  loadInView(figure, async (place) => {
    const { mountChallenge } = await import('../what-if/mount-challenge');
    await mountChallenge(place, text);
  });
}

export function watchCases(figure: Element): void {
  const chapter = chapterNumber(figure.closest('section')!.id);
  const language = document.documentElement.lang === CHINESE ? CHINESE : 'en';

  loadInView(figure, async (place) => {
    const { mountChapterCases } = await import('../replica/mount');
    await mountChapterCases(place, { chapter, language });
  });
}

export function watchPuzzle(figure: Element): void {
  loadInView(figure, async (place) => {
    const { mountClosingPuzzle } = await import('./closing-puzzle');
    mountClosingPuzzle(place, figure.closest('section')!.id);
  });
}

function loadInView(figure: Element, mount: (place: Element) => Promise<void>): void {
  const place = figure.querySelector('.on-screen')!;
  const showFailure = () => place.querySelector('[role="status"]')?.replaceChildren(loadFailure());

  const views = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      views.disconnect();
      mount(place).catch(showFailure);
    },
    { rootMargin: '0px 0px 600px' },
  );
  views.observe(figure);
}
