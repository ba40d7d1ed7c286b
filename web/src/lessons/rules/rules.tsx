/** The end of the path: the rules that the chapters have added, and what to do next. */
import { addStyles } from '../../add-styles';
import { Card, CardGroup, Intro } from '../../site/cards';
import { DESTINATIONS } from '../../site/destinations';
import { RULE_LINES } from '../../site/rule-lines';
import { chaptersRead } from '../../state/learner/essay';
import { activityToContinue, hasBegunPath } from '../path/path-progress';
import { PathTotals } from '../path/path-totals';
import { LinkedCard } from './linked-card';
import { PaperGuide } from './paper-guide';
import css from './rules.css?inline';

addStyles(css);

const NEXT_STEPS = [DESTINATIONS.play, DESTINATIONS.logPuzzles, DESTINATIONS.write];

export function Rules() {
  const read = chaptersRead();
  const added = RULE_LINES.filter(({ chapter }) => read.includes(chapter)).length;
  const next = activityToContinue();

  const actions = (
    <>
      {next && (
        <a class="link-button primary" href={next.address}>
          {hasBegunPath() ? `Continue: ${next.title}` : 'Start the course'}
        </a>
      )}
      <button onClick={() => print()}>Print</button>
      <a class="link-button" href="#what-if.rules">
        Change a rule
      </a>
    </>
  );

  return (
    <div class="rules-page">
      <Intro title={DESTINATIONS.rules.title} actions={actions}>
        The paper’s Figure 2, in plain words. Each line has the number of the chapter that adds it: you have{' '}
        {added} of {RULE_LINES.length}.
      </Intro>
      {hasBegunPath() && <PathTotals />}
      <LinkedCard />
      <PaperGuide />
      <CardGroup title="What next?">
        {NEXT_STEPS.map((to) => (
          <Card key={to.address} to={to} />
        ))}
      </CardGroup>
    </div>
  );
}
