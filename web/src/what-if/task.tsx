/** An assignment's "What if?" task: the student's answer, and the teacher's view of a submitted run. */
import type { WhatIfGame, WhatIfResponse, WhatIfTask } from '../engine/pkg/raft_playground';
import { useId } from '../ui/use-id';
import { ChangeDiff } from './diff';
import { Player } from './figure/player';
import { FreeGame } from './free-game';
import { describeTask, replay, useModel } from './model';
import './styles';
import { CHOICES } from './verdicts';

interface Props {
  task: WhatIfTask;
  response: WhatIfResponse;
  onChange(response: WhatIfResponse): void;
}

/** It looks the same whatever the correct verdict is, so it gives nothing away. */
export function TaskAnswer({ task, response, onChange }: Props) {
  const group = useId();
  const { output: view, error } = useModel(describeTask, task);
  if (!view) return <p role="status">{error ?? 'Loading…'}</p>;
  const game = { change: view.change, replicas: response.replicas ?? 3, moves: response.moves ?? [] };
  return (
    <div class="whatif-task">
      <p>{view.question}</p>
      <ChangeDiff change={view.change} />
      <fieldset class="whatif-choices">
        <legend>What is the worst that can happen with 3, 4 or 5 replicas?</legend>
        {CHOICES.map(({ verdict, label, meaning }) => (
          <label key={verdict} class="whatif-choice">
            <input
              type="radio"
              name={group}
              aria-label={label}
              checked={response.verdict === verdict}
              onChange={() => onChange({ ...response, verdict })}
            />
            <strong>{label}</strong>
            <span>{meaning}</span>
          </label>
        ))}
      </fieldset>
      {response.verdict === 'unsafe' && (
        <>
          <p>Now show it. Any run that loses data counts.</p>
          <FreeGame
            game={game}
            onChange={({ replicas, moves }) => onChange({ ...response, replicas, moves })}
            hasHelp={false}
          />
        </>
      )}
    </div>
  );
}

export function SubmittedRun({ game }: { game: WhatIfGame }) {
  const { input, output: run, error } = useModel(replay, game);
  if (!run) return <p role="status">{error ?? 'Loading…'}</p>;
  return (
    <div class="whatif-figure">
      <Player key={JSON.stringify(input)} game={input} run={run} />
    </div>
  );
}
