/** A challenge as a figure of the essay. Nothing that this file imports may need the playground's state or styles. */
import { render } from 'preact';
import { useState } from 'preact/hooks';
import { CHINESE } from '../state/browser/language';
import { Challenge, type ChallengeText } from './figure/challenge';
import './figure/figure.css';
import { ENGLISH, Translation, useWords } from './figure/words';
import { loadCatalog, useModel } from './model';

/** `id` is one of the core's challenges. The rest is plain text in the page's language. */
export type EssayChallenge = ChallengeText & { id: string };

export async function mountChallenge(element: Element, text: EssayChallenge): Promise<void> {
  const isChinese = document.documentElement.lang === CHINESE;
  const words = isChinese ? (await import('./figure/chinese')).CHINESE_WORDS : ENGLISH;
  const announceWin = () => element.dispatchEvent(new Event('level-won', { bubbles: true }));

  element.replaceChildren();
  render(
    <Translation.Provider value={words}>
      <LoadedChallenge text={text} onWon={announceWin} />
    </Translation.Provider>,
    element,
  );
}

function LoadedChallenge({ text, onWon }: { text: EssayChallenge; onWon: () => void }) {
  const words = useWords();
  const [attempt, setAttempt] = useState(0);
  const { output: catalog, error } = useModel(loadCatalog, attempt);
  const challenge = catalog?.challenges.find(({ id }) => id === text.id);
  if (challenge) return <Challenge challenge={challenge} text={text} onWon={onWon} />;
  if (catalog) throw new Error(`there is no challenge "${text.id}"`);
  return (
    <div class="whatif-figure">
      <strong class="whatif-figure-head">{text.title}</strong>
      <p class="whatif-goal">{text.goal}</p>
      <p class="whatif-wait">
        {error ?? words.loading}
        {error && <button onClick={() => setAttempt(attempt + 1)}>{words.retry}</button>}
      </p>
    </div>
  );
}
