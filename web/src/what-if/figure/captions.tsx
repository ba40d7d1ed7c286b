/** Steps, losses and hints in words: the core's own, or a translation's. */
import type { WhatIfDifference, WhatIfHint, WhatIfLoss } from '../../engine/pkg/raft_playground';
import type { WhatIfState, WhatIfStep } from '../../engine/pkg/raft_playground';
import { filled } from '../../ui/filled';
import type { Moment } from './moment';
import { replicaName, useWords, type Words } from './words';

type Captions = NonNullable<Words['captions']>;

/** What happened in the step that led to a moment, and what Raft would have done instead. */
export function StepCaption({ moment: { step, before }, label }: { moment: Moment; label: string }) {
  const { captions, player } = useWords();
  if (!step) return null;
  const differences = new Set(step.differences.map((one) => differenceText(one, captions)));
  return (
    <>
      <p>
        <span class="whatif-step-label">{label}</span>{' '}
        {captions ? translatedStep(step, before, captions) : step.caption}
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

function translatedStep(step: WhatIfStep, before: WhatIfState, captions: Captions): string {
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

function translatedMove({ move, message, state }: WhatIfStep, captions: Captions): string[] {
  if ('replica' in move) {
    const { name, term, log } = state.replicas[move.replica]!;
    return [filled(captions[move.type], { name, term, command: log.at(-1)?.text ?? '' })];
  }
  if (move.type === 'drop' || !message) return [captions.drop];
  const templates = [move.type === 'send' ? captions[message.name] : captions.deliver];
  if (message.accepted !== undefined)
    templates.push(message.accepted ? captions.accepted : captions.rejected);
  if (move.fate !== 'deliver') templates.push(captions[move.fate]);
  const names = { from: replicaName(message.from), to: replicaName(message.to) };
  return templates.map((template) => filled(template, names));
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

export function hintText({ text, undo, moves, obstacle }: WhatIfHint, { captions }: Words): string {
  if (!captions) return text;
  if (moves.length === 0) return captions.noHint;
  if (undo === 0) return captions.hint;

  const reason = obstacle ? filled(captions.obstacles[obstacle.kind], { command: obstacle.command }) : '';
  return reason + filled(captions.hintUndo, { count: undo });
}
