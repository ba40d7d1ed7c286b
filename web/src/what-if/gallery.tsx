/** The questions by topic, and the challenges. A card shows no verdict until the learner has predicted one. */
import type { ComponentChildren } from 'preact';
import type { WhatIfChallenge, WhatIfQuestion, WhatIfSwitch } from '../engine/pkg/raft_playground';
import { Icon } from '../ui/icons';
import { momentAt } from './figure/moment';
import { Ring } from './figure/ring';
import { replay, useModel, type Catalog } from './model';
import { goTo } from './place';
import { predictionOf } from './predictions';
import { choiceOf } from './verdicts';

type Question = WhatIfQuestion | WhatIfSwitch;

/** The switches have only a question or two on each of their topics, so they share a section. */
const sectionOf = (question: Question): string =>
  'verdict' in question ? question.topic : 'Beyond Figure 2';

/** In the gallery's order. */
function allQuestions({ questions, switches }: Catalog): Question[] {
  const all = [...questions, ...switches];
  const sections = all.map(sectionOf);
  return all.toSorted((a, b) => sections.indexOf(sectionOf(a)) - sections.indexOf(sectionOf(b)));
}

export function Gallery({ catalog }: { catalog: Catalog }) {
  const questions = allQuestions(catalog);
  const sections = [...new Set(questions.map(sectionOf))];
  const next = questions.find(({ id }) => !predictionOf(id)) ?? questions[0]!;
  return (
    <div class="whatif-gallery">
      <div class="whatif-intro">
        <h3 class="whatif-title">Change a rule of Raft, and see what breaks</h3>
        <p>
          Some changes lose data, some bring the cluster to a halt, and some do no harm at all. Pick a
          question, predict the answer, then watch what happens.
        </p>
        <div class="whatif-actions">
          <button class="primary" onClick={() => goTo({ view: 'entry', id: next.id })}>
            {next === questions[0] ? 'Start with the first question' : 'Continue with the next question'}
          </button>
          <button onClick={() => goTo({ view: 'rules', change: '' })}>Make your own change</button>
        </div>
      </div>
      <Section title="Break it yourself">
        {catalog.challenges.map((challenge) => (
          <ChallengeCard key={challenge.id} challenge={challenge} />
        ))}
      </Section>
      {sections.map((section) => (
        <Section key={section} title={section}>
          {questions
            .filter((question) => sectionOf(question) === section)
            .map((question) => (
              <Card key={question.id} id={question.id}>
                <strong>{question.title}</strong>
                <span>{question.question}</span>
                <Outcome question={question} />
              </Card>
            ))}
        </Section>
      ))}
    </div>
  );
}

function Section({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section>
      <h4 class="whatif-label">{title}</h4>
      <div class="whatif-cards">{children}</div>
    </section>
  );
}

function Card({ id, children }: { id: string; children: ComponentChildren }) {
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    goTo({ view: 'entry', id });
  };
  return (
    <a class="whatif-card" href={`#what-if.${id}`} onClick={open}>
      {children}
    </a>
  );
}

function Outcome({ question }: { question: Question }) {
  if (!('verdict' in question)) return <span class="whatif-outcome">{question.topic}</span>;
  const prediction = predictionOf(question.id);
  if (!prediction) return null;
  if (question.disputed) return <span class="whatif-outcome">Disputed</span>;
  const { label, tone } = choiceOf(question.verdict);
  return (
    <span class="whatif-outcome" data-tone={tone}>
      {question.verdict === 'nothing found' ? 'Nothing found' : label}
      {prediction === question.verdict && (
        <>
          , as you predicted <Icon name="ok" size={14} />
        </>
      )}
    </span>
  );
}

function ChallengeCard({
  challenge: { id, title, change, replicas, setup },
}: {
  challenge: WhatIfChallenge;
}) {
  const run = useModel(replay, { change, replicas, moves: setup }).output;
  return (
    <Card id={id}>
      <span class="whatif-thumbnail" aria-hidden="true">
        {run && <Ring moment={momentAt(run, setup.length, setup.length)} />}
      </span>
      <strong>{title}</strong>
    </Card>
  );
}
