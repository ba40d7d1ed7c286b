/** Brings the figures and questions of a page to life. The build has written their text into the HTML. */
import { render } from 'preact';
import { engine, isEngineLoaded } from './engine';
import { FigurePrint } from './figure-print';
import { FigureView } from './figure-view';
import { isRaft } from './figures/figure';
import { FIGURES } from './figures/figures';
import { Player } from './player';
import { WORDS, type FigureText } from './words';

export function mountFigure(element: Element): Player {
  const text = JSON.parse(element.querySelector('script')!.textContent) as FigureText;
  const player = new Player(FIGURES[text.id]!, text);
  const [screen, paper] = [document.createElement('div'), document.createElement('div')];
  screen.className = 'on-screen';
  paper.className = 'on-paper';
  element.replaceChildren(screen, paper);
  render(<FigureView player={player} isOnSlide={element.closest('.slide') !== null} />, screen);
  addEventListener('beforeprint', () => {
    // Printing cannot wait. Without the engine, a Raft figure prints only its captions.
    if (isEngineLoaded() || !isRaft(player.figure.source)) player.record(engine);
    render(<FigurePrint player={player} />, paper);
  });
  return player;
}

export function mountQuestion(question: Element): void {
  for (const choice of question.querySelectorAll('button')) {
    choice.addEventListener('click', () => showAnswer(question, true, choice));
  }
}

export const isAnswerShown = (question: Element): boolean => question.classList.contains('answered');

/** Shows or hides a question's answer. `chosen` is the reader's own answer, if there is one. */
export function showAnswer(question: Element, isShown: boolean, chosen?: Element): void {
  question.classList.toggle('answered', isShown);
  for (const choice of question.querySelectorAll('.choices button'))
    choice.ariaPressed = String(choice === chosen);
  const verdict = chosen?.hasAttribute('data-right') ? WORDS.right : WORDS.wrong;
  question.querySelector('.verdict')!.textContent = chosen ? `${verdict} ` : '';
}
