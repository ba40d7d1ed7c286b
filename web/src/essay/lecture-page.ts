/** The lecture's page: one slide at a time, with the keys of the playground's presenter mode. */
import { loadEngine } from './engine';
import { prepare } from './figure-view';
import { isAnswerShown, mountFigure, mountQuestion, showAnswer } from './mount';
import type { Player } from './player';
import { readStorage, SHORTCUTS_OFF_KEY } from '../state/browser/storage';

/** Each method returns false if the slide has nothing more to show, or to take back. */
interface Clicks {
  forward(): boolean;
  back(): boolean;
  /** Pauses what plays. */
  pause?(): boolean;
  step?: Player['step'];
}

function questionClicks(question: Element): Clicks {
  mountQuestion(question);
  const turn = (isShown: boolean): boolean => {
    if (isAnswerShown(question) === isShown) return false;
    showAnswer(question, isShown);
    return true;
  };
  return { forward: () => turn(true), back: () => turn(false) };
}

/** A click does what the figure's main button does, so the class predicts where a reader would. */
function figureClicks(slide: Element, player: Player): Clicks {
  return {
    forward() {
      if (!player.take.value) {
        // The figure reports a failure itself. Until then, the slide must not be skipped.
        void prepare(player).catch(() => undefined);
        return slide.querySelector('.figure-wait button') === null;
      }
      return player.forward();
    },
    back() {
      const isAtFork = player.isAtStop.value && player.done.value <= player.fork;
      if (!player.figure.harm || player.variant.value === 'off' || !isAtFork) return player.back();
      player.choose('off');
      player.goToStop(-1);
      return true;
    },
    step: (direction) => player.step(direction),
    pause() {
      const wasPlaying = player.target.value !== null;
      player.pause();
      return wasPlaying;
    },
  };
}

function clicksOf(slide: Element): Clicks {
  const figure = slide.querySelector('figure.simulation');
  if (figure) return figureClicks(slide, mountFigure(figure));
  const question = slide.querySelector('.question');
  return question ? questionClicks(question) : { forward: () => false, back: () => false };
}

function toggleFullScreen(): void {
  // Full screen is optional: some browsers refuse it, and iPhones lack the API.
  const page: Partial<HTMLElement> = document.documentElement;
  if (document.fullscreenElement) void document.exitFullscreen();
  else page.requestFullscreen?.().catch(() => undefined);
}

export function startLecture(): void {
  const slides = [...document.querySelectorAll<HTMLElement>('.slide')];
  const clicks = slides.map(clicksOf);
  const numbers = slides.map(({ dataset }) => dataset['number']!);
  let current = 0;

  const show = (nth: number): void => {
    current = Math.max(0, Math.min(nth, slides.length - 1));
    for (const [at, slide] of slides.entries()) slide.hidden = at !== current;
    document.querySelector('.slide-number')!.textContent = `${numbers[current]!} / ${numbers.at(-1)!}`;
    history.replaceState(null, '', `#${numbers[current]!}`);
  };
  const showLinked = () => show(numbers.indexOf(location.hash.slice(1)));
  const forward = (): void => {
    if (!clicks[current]!.forward()) show(current + 1);
  };
  const back = (): void => {
    if (!clicks[current]!.back()) show(current - 1);
  };
  const playOrPause = (): void => {
    if (!clicks[current]!.pause?.()) forward();
  };

  const keys: Record<string, () => void> = {
    pagedown: forward,
    n: forward,
    arrowright: forward,
    pageup: back,
    arrowleft: back,
    arrowdown: () => show(current + 1),
    arrowup: () => show(current - 1),
    ' ': playOrPause,
    '.': () => clicks[current]!.step?.('forward'),
    ',': () => clicks[current]!.step?.('back'),
    z: toggleFullScreen,
  };
  addEventListener('keydown', (event) => {
    const key = event.key.toLowerCase();
    const run = keys[key];
    if (!run || event.ctrlKey || event.metaKey || event.altKey) return;
    if (/^[a-z.,]$/.test(key) && readStorage(SHORTCUTS_OFF_KEY) !== null) return;
    if (event.target instanceof Element && event.target.closest('.site-search')) return;
    // A focused button keeps Space, and the slider keeps the arrows.
    if (key === ' ' && event.target instanceof HTMLButtonElement) return;
    if (key.startsWith('arrow') && event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    if (!event.repeat) run();
  });
  document.querySelector('#previous')!.addEventListener('click', back);
  document.querySelector('#next')!.addEventListener('click', forward);
  document.querySelector('#full-screen')!.addEventListener('click', toggleFullScreen);
  // The address holds the slide's number, which this link must not replace.
  document.querySelector('.skip')!.addEventListener('click', (event) => {
    event.preventDefault();
    document.querySelector('main')!.focus();
  });
  addEventListener('hashchange', showLinked);
  showLinked();
  // A class should not wait for a download. If this fails, each figure tries again and reports it.
  loadEngine().catch(() => undefined);
}
