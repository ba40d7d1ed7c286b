/** The answers about the drawn logs. Each has a short form that is always visible, and one is expanded. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Topic } from '../../share/puzzle-link';
import { notifyError } from '../../state/browser/notices';
import { askStudentsAbout } from '../../state/places/puzzles';
import { colours } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { drawn, expandTopic, solve, solved, stopSolving, topic, unanswered, type Solved } from './board';
import { GameSetup } from './game-setup';
import {
  chooseCandidate,
  entriesExcept,
  pointsAt,
  shownCandidate,
  stopPointing,
  type DrawnEntry,
} from './marks';
import { namesOf } from '../../share/puzzle-words';
import { marked } from '../figure/picture';
import { QUESTION_TITLES } from '../../share/puzzle-questions';
import { useId } from '../../ui/use-id';
import { Searcher } from '../logs/solver';
import { showRun } from './stage';
import type { PuzzleLimits } from '../logs/types';
import { toneOf, Verdict } from '../figure/verdict';

/** The answers on screen are about an earlier drawing. */
const isOutdated = (): boolean => solved.value?.puzzle !== drawn.value;

export function Answers({ limits }: { limits: PuzzleLimits }) {
  const now = solved.value;
  if (unanswered.value !== null) {
    return (
      <div class="puzzle-card puzzle-waiting">
        <p role="status">{unanswered.value}</p>
        <button onClick={() => void solve()}>Search again</button>
      </div>
    );
  }
  const isSearching = isOutdated();
  const brief = now && briefAnswers(now);
  return (
    <div class="puzzle-answers">
      {now && brief && (
        <div class="puzzle-card" aria-busy={isSearching}>
          <Section id="possible" brief={brief.possible} tone={toneOf(now.answers.occurrence.possible)}>
            <Occurrence {...now} />
          </Section>
          <Section id="winners" brief={brief.winners}>
            <Election {...now} />
          </Section>
          <Section id="safe" brief={brief.safe}>
            <Safety {...now} />
          </Section>
          <Section id="play">
            <GameSetup {...now} limits={limits} />
          </Section>
        </div>
      )}
      {now && <AskStudents {...now} />}
      {isSearching && <SlowSearch stop={stopSolving} />}
      <p class="unseen" role="status">
        {brief && `Can it occur? ${brief.possible}. Who can win? ${brief.winners}. Safe: ${brief.safe}.`}
      </p>
    </div>
  );
}

function AskStudents({ puzzle, answers }: Solved) {
  const { run } = answers.occurrence;
  const ask = (isGoal: boolean) => () => void askStudentsAbout({ puzzle, run, isGoal });

  return (
    <div class="puzzle-row puzzle-ask" inert={isOutdated()}>
      <button onClick={ask(false)}>Ask students about these logs</button>
      {run && <button onClick={ask(true)}>Ask students to reach these logs</button>}
    </div>
  );
}

function briefAnswers({ puzzle, answers }: Solved) {
  const { occurrence, candidates, winners, safety } = answers;
  const undecided = candidates.filter(({ wins }) => wins === null).map(({ replica }) => replica);
  const names = (replicas: number[]) => replicas.map((replica) => puzzle.replicas[replica]!.name).join(', ');
  const lists = [];
  if (winners.length > 0) lists.push(names(winners));
  if (undecided.length > 0) lists.push(`maybe ${names(undecided)}`);
  let safe = occurrence.possible === false ? 'Does not apply' : 'Unknown';
  if (safety?.complete) safe = safety.index === 0 ? 'None' : `Up to index ${safety.index}`;
  else if (safety && safety.index > 0) safe = `At least up to index ${safety.index}`;
  return {
    possible: { yes: 'Yes', no: 'No', unknown: 'Unknown' }[toneOf(occurrence.possible)],
    winners: occurrence.possible === false ? 'Does not apply' : lists.join('; ') || 'Nobody',
    safe,
  };
}

/** Real ms before a search offers a stop button. Most end sooner, and the button would flicker. */
const SLOW_SEARCH_MS = 400;

function SlowSearch({ stop }: { stop: () => void }) {
  const isSlow = useSignal(false);
  useEffect(() => {
    const timer = setTimeout(() => (isSlow.value = true), SLOW_SEARCH_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isSlow.value) return null;
  return (
    <div class="puzzle-searching">
      <span role="status">Searching…</span>
      <button onClick={stop}>Stop</button>
    </div>
  );
}

interface SectionProps {
  id: Topic;
  brief?: string;
  tone?: string;
  children: ComponentChildren;
}

function Section({ id, brief, tone, children }: SectionProps) {
  const isOpen = topic.value === id;
  const bodyId = useId();
  return (
    <section class="puzzle-section">
      <h3>
        <button aria-expanded={isOpen} aria-controls={bodyId} onClick={() => expandTopic(id)}>
          <Icon name={isOpen ? 'down' : 'right'} size={14} />
          {id === 'play' ? 'Repair these logs' : QUESTION_TITLES[id]}{' '}
          {brief && (
            <span class="puzzle-brief" data-tone={tone}>
              {brief}
            </span>
          )}
        </button>
      </h3>
      <div id={bodyId} class="puzzle-section-body" hidden={!isOpen} inert={isOutdated()}>
        {isOpen && children}
      </div>
    </section>
  );
}

function Occurrence({ puzzle, answers }: Solved) {
  const { text, bounds, run } = answers.occurrence;
  return (
    <>
      <p>{text}</p>
      {bounds && <p class="quiet-text">{bounds}</p>}
      {run && (
        <>
          <div class="puzzle-row">
            <button class="primary" onClick={() => void showRun(puzzle, run, 'from the start')}>
              <Icon name="play" size={14} />
              Watch the run
            </button>
            <button onClick={() => void showRun(puzzle, run, 'paused at the logs')}>
              Continue from these logs
            </button>
          </div>
          <ol class="puzzle-story">
            {run.steps.map((step, at) => (
              <li key={at}>{step}</li>
            ))}
          </ol>
        </>
      )}
    </>
  );
}

function Election({ puzzle, answers }: Solved) {
  const shown = shownCandidate(answers);
  const group = useId();
  useEffect(() => stopPointing, []);
  if (shown === undefined) return <p>These logs have no election to show.</p>;
  return (
    <>
      {answers.occurrence.possible === false && (
        <p class="quiet-text">These logs cannot occur. The votes below only compare them.</p>
      )}
      <fieldset class="puzzle-options">
        <legend class="unseen">Candidate</legend>
        {answers.candidates.map(({ replica, wins }) => (
          <label key={replica}>
            <input
              type="radio"
              name={group}
              checked={replica === shown.replica}
              onChange={() => chooseCandidate(replica)}
            />
            <span>
              <Verdict truth={wins} />
              {namesOf(puzzle, [replica])}
              <span class="unseen">
                {' '}
                {{ yes: 'can win', no: 'cannot win', unknown: 'may win' }[toneOf(wins)]}
              </span>
            </span>
          </label>
        ))}
      </fieldset>
      <p aria-live="polite">{shown.text}</p>
      <ul class="puzzle-votes" aria-label="Votes">
        {shown.votes.map(({ voter, granted, text, marks }) => (
          <li key={voter} {...(marks.length > 0 ? pointsAt(marked(marks, 'accent')) : {})}>
            <Verdict truth={granted} />
            {text}
          </li>
        ))}
      </ul>
    </>
  );
}

const overwriter = new Searcher();

function Safety({ puzzle, answers }: Solved) {
  const { safety, occurrence } = answers;
  const isSearching = useSignal(false);
  const stop = (): void => {
    overwriter.cancel();
    isSearching.value = false;
    stopPointing();
  };
  useEffect(() => stop, [puzzle]);
  if (safety === null) {
    return occurrence.possible === false ? (
      <p>These logs cannot occur, so the question has no answer.</p>
    ) : (
      <p>The search gave up, so it is unknown which entries are safe.</p>
    );
  }
  const overwrite = async ({ copies: [copy] }: DrawnEntry): Promise<void> => {
    isSearching.value = true;
    const { replica, index } = copy!;
    const found = await overwriter.search((worker) =>
      worker.call('overwriteEntry', [puzzle, replica, index]),
    );
    if (found === null) return;
    isSearching.value = false;
    if ('refused' in found) notifyError(found.refused);
    else await showRun(puzzle, found.answer, 'from the logs');
  };
  const unsafe = entriesExcept(puzzle, safety.marks);
  const terms = [...new Set(unsafe.map(({ term }) => term))];
  return (
    <>
      <p>{safety.text}</p>
      {safety.bounds && <p class="quiet-text">{safety.bounds}</p>}
      {unsafe.length > 0 && (
        <h4>{safety.complete ? 'Watch' : 'Search for'} a run that overwrites an entry</h4>
      )}
      {terms.map((term) => (
        <div key={term} class="puzzle-row puzzle-entries">
          <span class="puzzle-term" style={colours(term)} aria-hidden="true">
            t{term}
          </span>
          {unsafe
            .filter((entry) => entry.term === term)
            .map((entry) => (
              <button
                key={entry.index}
                aria-label={`Overwrite entry ${entry.index} of term ${term}`}
                onClick={() => void overwrite(entry)}
                {...pointsAt(marked(entry.copies, 'bad'))}
              >
                <Icon name="play" size={11} />
                entry {entry.index}
              </button>
            ))}
        </div>
      ))}
      {isSearching.value && <SlowSearch stop={stop} />}
    </>
  );
}
