/** Steps, losses and hints in words: the core's own, or a translation's. */
import { replicaName } from '../../engine/protocol/packed';
import type {
  WhatIfDifference,
  WhatIfHint,
  WhatIfLoss,
  WhatIfNearMiss,
} from '../../engine/pkg/raft_playground';
import type { WhatIfObstacle, WhatIfRun, WhatIfState, WhatIfStep } from '../../engine/pkg/raft_playground';
import { filled } from '../../ui/filled';
import type { WhatIfMoment } from './moment';
import { useWords, type Words } from './words';

type Captions = NonNullable<Words['captions']>;

/** What happened in the step that led to a moment, and what Raft would have done instead. */
export function StepCaption({ moment: { step, before }, label }: { moment: WhatIfMoment; label: string }) {
  const { captions, clients, player } = useWords();
  if (!step) return null;
  const differences = new Set(step.differences.map((one) => differenceText(one, captions)));
  return (
    <>
      <p>
        <span class="whatif-step-label">{label}</span>{' '}
        {captions ? translatedStep(step, before, captions) : step.caption}
        {step.clients?.events.map((event) => ` ${clientText(clients.events[event.kind], event)}`)}
      </p>
      {differences.size > 0 && (
        <p class="whatif-callout" data-tone="warn">
          <strong>{player.differs}</strong> {[...differences].join(' ')}
        </p>
      )}
    </>
  );
}

function differenceText({ line, replica, text }: WhatIfDifference, captions: Captions | undefined): string {
  const byLine: Record<string, string> = captions?.differences ?? {};
  const translated = byLine[line];
  return translated ? filled(translated, { name: replicaName(replica) }) : text;
}

export function translatedStep(step: WhatIfStep, before: WhatIfState, captions: Captions): string {
  if (step.skipped) return captions.skipped;
  const sentences = translatedMove(step, captions);
  for (const [replica, { name, role, commitIndex }] of step.state.replicas.entries()) {
    const earlier = before.replicas[replica]!;
    if (role !== earlier.role && role !== 'candidate') {
      sentences.push(filled(role === 'leader' ? captions.elected : captions.deposed, { name }));
    }
    if (commitIndex > earlier.commitIndex) {
      sentences.push(filled(captions.commits, { name, index: commitIndex }));
    }
  }
  return sentences.join('');
}

function translatedMove({ move, message, grounds, state }: WhatIfStep, captions: Captions): string[] {
  if ('replica' in move) {
    const { name, term, log } = state.replicas[move.replica]!;
    return [filled(captions[move.type], { name, term, command: log.at(-1)?.text ?? '' })];
  }
  if (move.type === 'drop' || !message) return [captions.drop];

  const isVote = message.name === 'RequestVote';
  const request = isVote || message.entries.length > 0 ? captions[message.name] : captions.heartbeat;
  const templates = [move.type === 'send' ? request : captions.deliver];
  if (message.accepted) templates.push(isVote ? captions.granted : captions.accepted);
  if (message.accepted === false) templates.push(captions.rejected);
  if (move.fate !== 'deliver') templates.push(captions[move.fate]);

  const names = { from: replicaName(message.from), to: replicaName(message.to) };
  const reasons = grounds.map((ground) => filled(captions.grounds[ground.kind], { ...names, ...ground }));
  return templates.map((template) => filled(template, { ...names, reason: reasons.join(captions.and) }));
}

export function lossText({ index, first, second, text }: WhatIfLoss, { captions }: Words): string {
  if (!captions) return text;
  return filled(captions.loss, {
    index,
    first: replicaName(first.replica),
    firstCommand: first.command,
    second: replicaName(second.replica),
    secondCommand: second.command,
  });
}

export function winText({ win, loss }: WhatIfRun, words: Words): string {
  if (!win || win.kind === 'loss') return loss ? lossText(loss, words) : '';

  const template = words.wins[win.kind];
  const name = replicaName(win.replica);
  if (win.kind === 'two-leaders')
    return filled(template, { name, rival: replicaName(win.rival), term: win.term });
  return filled(template, { name, older: win.older, newer: win.newer });
}

export function nearMissText(miss: WhatIfNearMiss, { nearMisses }: Words): string {
  const name = 'replica' in miss ? replicaName(miss.replica) : '';
  return filled(nearMisses[miss.kind], { ...miss, name });
}

export function clientText(template: string, facts: { replica?: number; value?: number }): string {
  const { replica = 0, value = 0 } = facts;
  return filled(template, { name: replicaName(replica), value });
}

export function obstacleText({ kind, command, text }: WhatIfObstacle, { captions }: Words): string {
  return captions ? filled(captions.obstacles[kind], { command }) : text;
}

export function hintText({ text, undo, moves }: WhatIfHint, { captions }: Words): string {
  if (!captions) return text;
  if (undo > 0) return filled(captions.hintUndo, { count: undo });
  return filled(captions.hint, { count: moves.length });
}
