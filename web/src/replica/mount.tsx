/** A chapter's closing cases in the essay. Nothing that this file imports may need the playground's state or styles. */
import { render } from 'preact';
import { CHINESE, type Language } from '../state/browser/language';
import { Translation } from '../what-if/figure/words';
import { ideasOf } from './branches';
import './essay-styles';
import { SeriesCard } from './series-card';
import { ReplicaTranslation } from './words';

interface ChapterCases {
  /** Counted from 1. */
  chapter: number;
  language: Language;
}

export async function mountChapterCases(
  element: Element,
  { chapter, language }: ChapterCases,
): Promise<void> {
  const announce = () => element.dispatchEvent(new Event('answered', { bubbles: true }));
  let card = <SeriesCard chapter={chapter} ideas={ideasOf(chapter)} isEndless={false} onAnswer={announce} />;

  if (language === CHINESE) {
    const { FIGURE_WORDS, REPLICA_WORDS } = await import('./chinese');
    card = (
      <Translation.Provider value={FIGURE_WORDS}>
        <ReplicaTranslation.Provider value={REPLICA_WORDS}>{card}</ReplicaTranslation.Provider>
      </Translation.Provider>
    );
  }

  element.replaceChildren();
  render(card, element);
}
