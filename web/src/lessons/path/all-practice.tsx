/** "All practice": every chapter's list, with filters. */
import { kindNameOf, PRACTICE_VERBS, verbOf, type Activity } from '../../site/activity';
import { Card, CardGroup, Intro } from '../../site/cards';
import { CORE, practiceOf, shortestFirst } from '../../site/catalog';
import { DESTINATIONS } from '../../site/destinations';
import { chapterNumber } from '../../state/learner/essay';
import { filterPractice, practiceFilter, type PracticeFilter } from '../../state/places/practice-filter';
import { manualAddress } from '../../ui/manual-topics';
import { ActivityCards, PracticeList } from './practice-list';

const RUST_EXERCISES = {
  title: 'Test a cluster in Rust',
  summary: 'Nine exercises, with cargo test or wasm-pack test.',
  address: manualAddress('rustExercises'),
};

function matching(chapter: Activity, { verb, kindName }: PracticeFilter): Activity[] {
  return practiceOf(chapter.id)
    .filter((activity) => !verb || verbOf(activity) === verb)
    .filter((activity) => !kindName || kindNameOf(activity) === kindName);
}

export function AllPractice() {
  return (
    <>
      <Intro title={DESTINATIONS.practice.title}>{DESTINATIONS.practice.summary}</Intro>
      <Filters />
      {CORE.map((chapter) => (
        <Chapter key={chapter.id} chapter={chapter} />
      ))}
      <CardGroup title="Explore">
        <Card to={DESTINATIONS.gallery} />
        <Card to={DESTINATIONS.experiments} />
        <Card to={DESTINATIONS.realBugs} />
        <Card to={DESTINATIONS.glossary} />
      </CardGroup>
      <CardGroup title="Make your own">
        <Card to={DESTINATIONS.changeRule} />
        <Card to={DESTINATIONS.drawLogs} />
        <Card to={DESTINATIONS.write} />
        <Card to={RUST_EXERCISES} />
      </CardGroup>
    </>
  );
}

/** The kinds appear only under their verb, so that a newcomer chooses among five words. */
function Filters() {
  const { verb, kindName } = practiceFilter.value;
  const kindNames = new Set(CORE.flatMap((chapter) => matching(chapter, { verb })).map(kindNameOf));

  return (
    <>
      <div class="site-filters" role="group" aria-label="What you do">
        {[undefined, ...PRACTICE_VERBS].map((one) => (
          <button key={one} aria-pressed={one === verb} onClick={() => filterPractice({ verb: one })}>
            {one ?? 'All'}
          </button>
        ))}
      </div>
      {verb && kindNames.size > 1 && (
        <div class="site-filters" role="group" aria-label="Kind of practice">
          {[undefined, ...kindNames].map((one) => (
            <button
              key={one}
              class="quiet"
              aria-pressed={one === kindName}
              onClick={() => filterPractice({ verb, kindName: one })}
            >
              {one ?? 'Any kind'}
            </button>
          ))}
        </div>
      )}
    </>
  );
}

function Chapter({ chapter }: { chapter: Activity }) {
  const filter = practiceFilter.value;
  const activities = matching(chapter, filter);
  if (activities.length === 0) return null;

  return (
    <section class="site-group" aria-label={chapter.title}>
      <h3>{`${chapterNumber(chapter.id)} · ${chapter.title}`}</h3>
      {filter.verb ? (
        <ActivityCards activities={shortestFirst(activities)} />
      ) : (
        <PracticeList chapter={chapter} />
      )}
    </section>
  );
}
