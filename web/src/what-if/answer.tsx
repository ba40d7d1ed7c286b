/** What the search finds for a change: a run that loses data, a run that gets stuck, or nothing. */
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { WhatIfAnswer, WhatIfGame, WhatIfVerdict, WhatIfWarning } from '../engine/pkg/raft_playground';
import { importOrNotify } from '../state/browser/parts';
import { onAnotherStudent } from '../state/learner/student';
import { Segments } from '../ui/fields';
import { Icon } from '../ui/icons';
import { Player } from './figure/player';
import { Waits } from './figure/stall';
import { FreeGame } from './free-game';
import { goTo } from './place';
import { longer, MAX_EFFORT, SearchStatus, useSearch } from './search';
import { SIZES, Sizes } from './sizes';
import { choiceOf } from './verdicts';

/** By change, so that coming back from the stage or the rules repeats no search and loses no moves. */
const answers = new Map<string, { answer: WhatIfAnswer; effort: number }>();
const attempts = new Map<string, WhatIfGame>();

onAnotherStudent(() => attempts.clear());

interface Props {
  change: string;
  /** A gallery question's answer. The learner gets it at once, while the search looks for a run. */
  known?: WhatIfVerdict;
  feedback?: ComponentChildren;
}

export function Answer({ change, known, feedback }: Props) {
  const search = useSearch();
  const [found, setFound] = useState(answers.get(change));
  const [part, setPart] = useState<'answer' | 'game'>('answer');
  const [size, setSize] = useState<number>();

  async function find(effort: number): Promise<void> {
    const answer = await search.start(change, effort, (early) => {
      setFound({ answer: early, effort });
      // A size that finishes later must not replace the run that is playing.
      setSize((chosen) => chosen ?? early.game?.replicas);
    });
    if (!answer) return;
    answers.set(change, { answer, effort });
    setFound({ answer, effort });
  }

  useEffect(() => {
    if (!found) void find(1);
  }, []);

  if (!found) {
    return (
      <>
        {known && (
          <div class="whatif-verdict" role="status">
            <h4 data-tone={choiceOf(known).tone}>Our answer: {choiceOf(known).label}</h4>
            {feedback}
          </div>
        )}
        <div class="whatif-panel whatif-wait">
          <SearchStatus search={search} />
          {search.failure && <button onClick={() => void find(1)}>Search again</button>}
        </div>
      </>
    );
  }

  const { answer, effort } = found;
  const { tone, icon } = choiceOf(answer.verdict);
  const shown = answer.sizes.find(({ replicas }) => replicas === size) ?? answer;
  const { game, run } = shown;
  const replicas = shown.replicas ?? game?.replicas;
  const isComplete = answer.sizes.length === SIZES.length;
  // A cluster that gets stuck may also lose data, in a run that has not been tried yet.
  const canSearchLonger = shown.verdict !== 'unsafe' && effort < MAX_EFFORT && !search.progress;

  function choose(chosen: number): void {
    setSize(chosen);
    setPart('answer');
  }

  return (
    <>
      <div class="whatif-verdict" role="status">
        <h4 data-tone={tone}>
          {answer.run && <Icon name={icon} size={22} />}
          {answer.headline}
        </h4>
        {feedback}
        <Warnings warnings={answer.warnings} />
      </div>
      <Sizes answers={answer.sizes} chosen={replicas} isSearching={!!search.progress} choose={choose} />
      <p aria-live="polite">{[shown.text, ...shown.dependsOn].join(' ')}</p>
      <div class="whatif-actions whatif-parts">
        <Segments<typeof part>
          label="Show"
          value={part}
          options={[
            ['answer', run ? 'Watch the run' : 'Assumptions'],
            ['game', 'Break it yourself'],
          ]}
          set={setPart}
        />
        {canSearchLonger && <button onClick={() => void find(longer(effort))}>Search longer</button>}
        {game && part === 'answer' && (
          <button onClick={() => void openOnStage(game)}>Open on the stage</button>
        )}
      </div>
      {isComplete && <SearchStatus search={search} />}
      {part === 'game' ? (
        <OwnAttempt change={change} replicas={replicas ?? 3} />
      ) : (
        <Evidence key={JSON.stringify(game)} answer={shown} />
      )}
      {/* Below the run, which would otherwise jump when the other sizes finish. */}
      {!isComplete && <SearchStatus search={search} />}
    </>
  );
}

function Warnings({ warnings }: { warnings: WhatIfWarning[] }) {
  if (warnings.length === 0) return null;
  return (
    <div class="whatif-callout whatif-warnings" data-tone="warn">
      {warnings.map(({ text, suggestion }) => (
        <p>
          {text}{' '}
          {suggestion !== undefined && (
            <button onClick={() => goTo({ view: 'answer', change: suggestion })}>Ask it that way</button>
          )}
        </p>
      ))}
    </div>
  );
}

async function openOnStage(game: WhatIfGame): Promise<void> {
  await (await importOrNotify(() => import('./on-stage')))?.showOnStage(game);
}

function Evidence({ answer: { game, run, waits, assumptions, invariants } }: { answer: WhatIfAnswer }) {
  const broken = invariants.map(({ name, statement }) => `${name}: ${statement}`);
  if (!game || !run) {
    return (
      <div class="whatif-panel">
        {broken.length > 0 && (
          <>
            <h4>Invariants that break</h4>
            <List items={broken} />
          </>
        )}
        <h4>What the search assumes</h4>
        <List items={assumptions} />
      </div>
    );
  }
  return (
    <>
      <div class="whatif-figure">
        <Player game={game} run={run} playFrom={0} stuck={waits.length > 0 && <Waits waits={waits} />} />
      </div>
      <details>
        <summary>The run as text</summary>
        <ol>
          {run.steps.map(({ caption, differences }) => (
            <li>
              {caption} <b>{differences.map(({ text }) => text).join(' ')}</b>
            </li>
          ))}
        </ol>
        {waits.length > 0 && <Waits waits={waits} />}
      </details>
      {broken.length > 0 && (
        <details>
          <summary>Invariants that break in this run</summary>
          <List items={broken} />
        </details>
      )}
      <details>
        <summary>What the search assumes</summary>
        <List items={assumptions} />
      </details>
    </>
  );
}

function List({ items }: { items: string[] }) {
  return (
    <ul>
      {items.map((item) => (
        <li>{item}</li>
      ))}
    </ul>
  );
}

export function OwnAttempt({ change, replicas }: { change: string; replicas: number }) {
  const [game, setGame] = useState<WhatIfGame>(attempts.get(change) ?? { change, replicas, moves: [] });
  const onChange = (changed: WhatIfGame): void => {
    attempts.set(change, changed);
    setGame(changed);
  };
  return <FreeGame game={game} onChange={onChange} hasHelp />;
}
