/** What the stage shows in a bundled tour. */
import type { StageChoice } from '../../stage/labels/layers';
import { scenarios } from '../../state/run/scenario-list';

/** The paper's Figure 7 is about the logs alone, and gives its leader no letter. */
const FIGURE_7: StageChoice = {
  layers: ['votes', 'repair'],
  majorities: false,
  letters: ['', '(a)', '(b)', '(c)', '(d)', '(e)', '(f)'],
};

export function choiceOfTour(title: string, text: string): StageChoice {
  const bundled = scenarios.find((one) => one.title === title);
  if (!bundled) return {};
  if (bundled.id === 'figure-7') return FIGURE_7;

  const speaksOfNextIndex = bundled.chapter === 'The log' || text.includes('nextIndex');
  return { nextIndex: speaksOfNextIndex ? undefined : false, matchIndex: /"text":.*matchIndex/.test(text) };
}
