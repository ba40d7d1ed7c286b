/** A question that counts for its chapter. It takes one answer, and then offers to ask again until it is earned. */
import { effect } from '@preact/signals';
import { choicesToShow } from '../state/learner/essay';
import { isAnswerShown, showAnswer } from './mount';
import { WORDS } from './words';

interface CountedQuestion {
  id: string;
  record(isRight: boolean): void;
  /** Why it is not earned yet, or undefined if it is. */
  lack(): string | undefined;
}

export function mountCountedQuestion(question: Element, { id, record, lack }: CountedQuestion): void {
  const row = question.querySelector('.choices')!;
  const choices = [...row.querySelectorAll('button')];

  const note = Object.assign(document.createElement('p'), { className: 'question-lack' });
  const again = Object.assign(document.createElement('button'), { textContent: WORDS.course.askAgain });
  again.className = 'primary ask-again';
  question.querySelector('[aria-live]')!.append(note);
  question.append(again);

  const label = Object.assign(document.createElement('span'), { textContent: ` · ${WORDS.course.counts}` });
  question.querySelector('.label')!.append(label);

  function update(): void {
    const lacking = lack();
    question.classList.toggle('unmet', lacking !== undefined);
    note.textContent = lacking ?? '';

    const isAnswered = isAnswerShown(question);
    for (const choice of choices) choice.setAttribute('aria-disabled', String(isAnswered));

    // Moving a button would take its focus away.
    const order = choicesToShow(id, choices);
    if (!isAnswered && order[0] !== row.firstElementChild) row.append(...order);
  }

  for (const choice of choices) {
    choice.addEventListener('click', () => {
      if (isAnswerShown(question)) return;
      showAnswer(question, true, choice);
      record(choice.hasAttribute('data-right'));
    });
  }

  function askAgain(): void {
    showAnswer(question, false);
    update();
    question.querySelector<HTMLElement>('.ask')!.focus({ preventScroll: true });
  }

  question.querySelector<HTMLElement>('.ask')!.tabIndex = -1;
  again.addEventListener('click', askAgain);
  effect(update);
}
