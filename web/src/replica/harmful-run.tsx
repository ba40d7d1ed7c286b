/** A run from her answer to lost data or two leaders, or the same moves after Raft's answer. */
import { useEffect, useRef } from 'preact/hooks';
import { replicaName } from '../engine/protocol/packed';
import type { ReplicaCase, ReplicaConsequence } from '../engine/pkg/raft_playground';
import { filled } from '../ui/filled';
import { StepCaption } from '../what-if/figure/captions';
import { longestLog, type WhatIfMoment } from '../what-if/figure/moment';
import { Picture } from '../what-if/figure/picture';
import { usePlayback } from '../what-if/figure/player';
import { useWords } from '../what-if/figure/words';
import { answerText } from './answer';
import type { Judged } from './model';
import { storyOf } from './story';
import { useReplicaWords, type Words } from './words';

interface Props {
  harm: Extract<ReplicaConsequence, { kind: 'harm' }>;
  judged: Judged;
  showsRaft: boolean;
}

/** On a phone. */
const COLUMNS_IN_VIEW = 3;

export function HarmfulRun({ harm: { run, withRaft, setup }, judged, showsRaft }: Props) {
  const given = judged.practice.case;
  const answer = showsRaft ? judged.verdict.raft : judged.answer;
  const figureWords = useWords();
  const words = useReplicaWords();
  const { consequence } = words;
  const shown = showsRaft ? withRaft : run;
  const { position, moment, controls, onKeyDown } = usePlayback(shown, setup, undefined, consequence.replay);

  // Long logs scroll, and the lost entry must be in view.
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!run.loss || run.loss.index <= COLUMNS_IN_VIEW) return;
    const scene = root.current!.querySelector('.whatif-scene')!;
    scene.scrollLeft = ((scene.scrollWidth - scene.clientWidth) * run.loss.index) / longestLog(run);
  }, []);

  // The controls stay in view, but the caption of the step that they lead to may be below the screen's edge.
  const caption = useRef<HTMLDivElement>(null);

  const hasLogs = longestLog(run) > 0;
  const stepNumber = position - setup;
  const label = filled(figureWords.player.step, { number: stepNumber });
  const answerStep = { name: replicaName(given.me), answer: answerText(given, answer, words) };

  return (
    <div ref={root} class="whatif-player" data-logs={hasLogs} tabIndex={-1} onKeyDown={onKeyDown}>
      <strong>{showsRaft ? consequence.withRaft : consequence.title}</strong>
      {showsRaft ? (
        <p class="replica-outcome" data-tone="ok">
          <strong>{consequence.prevented}</strong>
        </p>
      ) : (
        <p class="replica-outcome" data-tone="bad">
          <strong>{run.loss ? consequence.loss : consequence.twoLeaders}</strong>{' '}
          {storyOf(judged, { run, setup }, words).join(' ')}
        </p>
      )}
      <Picture
        run={shown}
        position={position}
        setup={setup}
        hasLogs={hasLogs}
        badge={{ replica: given.me, text: words.self.you }}
      />
      <div class="whatif-controls" onClick={() => caption.current!.scrollIntoView({ block: 'nearest' })}>
        {controls}
      </div>
      <div ref={caption} class="whatif-caption" aria-live="polite">
        {stepNumber === 0 && <p>{consequence.start}</p>}
        {stepNumber === 1 && (
          <p>
            <span class="whatif-step-label">{label}</span> {filled(consequence.answerStep, answerStep)}{' '}
            {appliedText(moment, given, words)}
          </p>
        )}
        {stepNumber > 1 && <StepCaption moment={moment} label={label} />}
      </div>
    </div>
  );
}

/** The entries that her answer makes her apply. Before chapter 6, she did not see the leaderCommit that allows it. */
function appliedText(
  { before, state }: WhatIfMoment,
  given: ReplicaCase,
  { consequence, comma }: Words,
): string {
  const { log, applied } = state.replicas[given.me]!;
  const entries = log.slice(before.replicas[given.me]!.applied, applied);
  if (entries.length === 0) return '';

  const applies = filled(consequence.applies, { commands: entries.map(({ text }) => text).join(comma) });
  return given.commitIndex === undefined ? `${consequence.unseenCommit} ${applies}` : applies;
}
