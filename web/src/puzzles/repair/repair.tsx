/** "Repair these logs" as chapter 5 offers it: on Figure 7's logs, whatever the learner has drawn. */
import { useEffect } from 'preact/hooks';
import { KIND_NAMES } from '../../site/activity';
import { findActivity } from '../../site/catalog';
import { ActivityFrame } from '../../site/frame';
import { usePlaceTitle } from '../../site/place-title';
import { notifyError } from '../../state/browser/notices';
import { Segments } from '../../ui/fields';
import { FIGURE_7 } from '../logs/examples';
import { game, startGame, type Role } from './game';
import { GameView } from './game-view';
import { hasRepairedLogs, recordRepair } from '../practice/progress';
import { readLogs } from '../logs/solver';
import type { PuzzleLimits } from '../logs/types';

export const REPAIR = findActivity('repair figure-7')!;

export async function beginRepair(role: Role): Promise<void> {
  const read = await readLogs(FIGURE_7.lines.join('\n'));
  if ('refused' in read) notifyError(read.refused);
  else await startGame(read.answer, role);
}

export function Repair({ limits }: { limits: PuzzleLimits }) {
  usePlaceTitle(KIND_NAMES.repair);

  const played = game.value;
  const isFinished = played?.turns.at(-1)?.state.done ?? false;
  useEffect(() => {
    if (isFinished) recordRepair();
  }, [isFinished]);
  if (!played) return null;

  const roles = (
    <Segments<Role>
      label="Your role"
      value={played.role}
      options={[
        ['follower', 'Follower'],
        ['leader', 'Leader'],
      ]}
      set={(role) => void beginRepair(role)}
    />
  );

  return (
    <ActivityFrame
      kind="repair"
      id={REPAIR.id}
      class="puzzle-activity puzzle-repair"
      title={REPAIR.title}
      isDone={isFinished || hasRepairedLogs()}
      work={<GameView played={played} limits={limits} tools={roles} />}
    >
      <p class="puzzle-goal">{REPAIR.summary}</p>
    </ActivityFrame>
  );
}
