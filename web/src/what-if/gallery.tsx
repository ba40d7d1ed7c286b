/** The games, and the questions by topic. A card shows no verdict until the learner has predicted one. */
import type { WhatIfChallenge, WhatIfQuestion } from '../engine/pkg/raft_playground';
import type { Activity } from '../site/activity';
import { Card, CardGroup, Intro } from '../site/cards';
import { galleryOf } from '../site/catalog';
import { Icon } from '../ui/icons';
import { Thumbnail } from './figure/picture';
import { replay, useModel, type Catalog } from './model';
import { goTo } from './place';
import { predictionOf } from './predictions';
import { choiceOf } from './verdicts';

const SECTIONS = galleryOf('what-if');

const openEntry = (id: string): void => goTo({ view: 'entry', id });

export function Gallery({ catalog }: { catalog: Catalog }) {
  const gameOf = (activity: Activity) => catalog.challenges.find(({ id }) => id === activity.id);
  const questions = SECTIONS.flatMap(({ activities }) => activities).filter((activity) => !gameOf(activity));
  const next = questions.find(({ id }) => !predictionOf(id)) ?? questions[0]!;

  function cardOf(activity: Activity) {
    const game = gameOf(activity);
    if (game) return <GameCard key={activity.id} activity={activity} game={game} />;

    const question = catalog.questions.find(({ id }) => id === activity.id);
    return (
      <Card key={activity.id} to={activity} open={() => openEntry(activity.id)}>
        {question && predictionOf(question.id) && <Outcome question={question} />}
      </Card>
    );
  }

  const actions = (
    <>
      <button class="primary" onClick={() => openEntry(next.id)}>
        {next === questions[0] ? 'Start with the first question' : 'Continue with the next question'}
      </button>
      <button onClick={() => goTo({ view: 'rules', change: '' })}>Make your own change</button>
    </>
  );

  return (
    <div class="whatif-gallery">
      <Intro title="Change a rule of Raft, and see what breaks" actions={actions}>
        Some changes lose data, some bring the cluster to a halt, and some do no harm at all. Pick a question,
        predict the answer, then watch what happens.
      </Intro>
      {SECTIONS.map(({ heading, activities }) => (
        <CardGroup key={heading} title={heading}>
          {activities.map(cardOf)}
        </CardGroup>
      ))}
    </div>
  );
}

function Outcome({ question }: { question: WhatIfQuestion }) {
  if (question.disputed) return <span class="whatif-outcome">Disputed</span>;

  const { label, tone } = choiceOf(question.verdict);
  const verdict = question.verdict === 'nothing found' ? 'Nothing found' : label;
  const wasRight = predictionOf(question.id) === question.verdict;
  return (
    <span class="whatif-outcome" data-tone={tone}>
      {wasRight ? `${verdict}, as you predicted` : verdict}
      {wasRight && <Icon name="ok" size={14} />}
    </span>
  );
}

function GameCard({ activity, game }: { activity: Activity; game: WhatIfChallenge }) {
  const { change, replicas, setup } = game;
  const run = useModel(replay, { change, replicas, moves: setup }).output;
  const picture = <span class="whatif-thumbnail">{run && <Thumbnail run={run} />}</span>;

  return <Card to={{ ...activity, summary: '' }} picture={picture} open={() => openEntry(activity.id)} />;
}
