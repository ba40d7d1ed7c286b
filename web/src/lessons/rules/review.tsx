/** Asks again what the learner has missed or skipped in the chapters that they have read. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { QUESTIONS, type ChapterQuestion } from '../../../build/site/questions';
import { addressOf } from '../../site/activity';
import { CORE } from '../../site/catalog';
import { chaptersRead, isAnsweredRight, recordAnswer } from '../../state/essay';
import { preferredLanguage, storedPageLanguage } from '../../state/language';
import { plural } from '../../ui/format';
import { isMet, requirementsOf, storeMark, type Requirement } from '../path/chapter-progress';
import { placeOf } from '../path/path-progress';
import { choicesToShow } from './choices';

/** The language in which the essay asked them. */
const language = storedPageLanguage() ?? preferredLanguage(navigator.languages);

const openQuestions = (): ChapterQuestion[] =>
  QUESTIONS[language].filter(({ id, chapter }) => chaptersRead().includes(chapter) && !isAnsweredRight(id));

export function Review() {
  // A question stays while its explanation shows. If it isn't earned yet, it then goes to the end.
  const [queue, setQueue] = useState(openQuestions);
  const [round, setRound] = useState(0);
  const [question, ...later] = queue;

  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (round > 0) heading.current?.focus();
  }, [round]);

  function goOn(asked: ChapterQuestion): void {
    setQueue([...later, asked].filter(({ id }) => !isAnsweredRight(id)));
    setRound(round + 1);
  }

  const chapters = CORE.filter(({ id }) => chaptersRead().includes(id));
  const unmet = chapters.flatMap(requirementsOf).filter((one) => one.kind !== 'questions' && !isMet(one));
  if (!question && round === 0 && unmet.length === 0) return null;

  return (
    <section class="rules-review" aria-label="Review">
      <h3 ref={heading} tabIndex={-1}>
        {question ? `${plural(queue.length, 'question')} left` : 'No questions left'}
      </h3>
      {question && <Question key={round} question={question} goOn={() => goOn(question)} />}
      <Links label="“You are the replica” left to finish:" kind="cases" unmet={unmet} />
      <Links label="Puzzles left to solve:" kind="puzzle" unmet={unmet} />
      <Links label="Levels left to win:" kind="level" unmet={unmet} />
    </section>
  );
}

function Links({ label, kind, unmet }: { label: string; kind: Requirement['kind']; unmet: Requirement[] }) {
  const places = unmet.filter((one) => one.kind === kind).map(placeOf);
  if (places.length === 0) return null;

  return (
    <p class="rules-levels">
      <span>{label}</span>
      {places.map(({ address, title }) => (
        <a key={address} href={address}>
          {title}
        </a>
      ))}
    </p>
  );
}

/** The build has made this HTML from the essay. */
const EssayText = ({ html }: { html: string }) => (
  <span lang={language} dangerouslySetInnerHTML={{ __html: html }} />
);

function Question({ question, goOn }: { question: ChapterQuestion; goOn(): void }) {
  const { id, chapter, ask, why } = question;
  const [choices] = useState(() => choicesToShow(question));
  const [chosen, setChosen] = useState<(typeof choices)[number]>();

  function choose(choice: (typeof choices)[number]): void {
    if (chosen) return;
    setChosen(choice);
    for (const tasks of CORE) storeMark(tasks);
    recordAnswer(id, choice.isRight);
  }

  return (
    <>
      <p class="rules-ask">
        <EssayText html={ask} />
      </p>
      <div class="rules-choices" role="group" aria-label="Your answer">
        {choices.map((choice) => (
          <button
            key={choice.html}
            aria-pressed={choice === chosen}
            data-right={chosen && choice.isRight}
            onClick={() => choose(choice)}
          >
            <EssayText html={choice.html} />
          </button>
        ))}
      </div>
      <div role="status">
        {chosen && (
          <p>
            <b>{chosen.isRight ? 'That’s right.' : 'Not quite.'}</b> <EssayText html={why} />{' '}
            <a href={addressOf('read', chapter)}>Read the chapter again</a>
          </p>
        )}
        {chosen?.isRight && !isAnsweredRight(id) && (
          <p>You missed this question before, so it will return.</p>
        )}
      </div>
      {chosen && (
        <button class="primary" onClick={goOn}>
          Continue
        </button>
      )}
    </>
  );
}
