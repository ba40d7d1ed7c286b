/** The verdicts, as someone predicts them. */
import type { WhatIfVerdict } from '../engine/pkg/raft_playground';
import { VERDICT_LABELS } from '../share/single-question';
import type { IconName } from '../ui/icons';

interface Choice {
  verdict: WhatIfVerdict;
  label: string;
  meaning: string;
  tone: 'bad' | 'warn' | 'plain';
  icon: IconName;
}

/** The worst comes first. */
export const CHOICES: readonly Choice[] = [
  {
    verdict: 'unsafe',
    label: VERDICT_LABELS.unsafe,
    meaning: 'Two different commands can be applied at the same index.',
    tone: 'bad',
    icon: 'warn',
  },
  {
    verdict: 'stalls',
    label: VERDICT_LABELS.stalls,
    meaning: 'No data is lost, but a replica stops applying commands.',
    tone: 'warn',
    icon: 'pause',
  },
  {
    verdict: 'fragile',
    label: VERDICT_LABELS.fragile,
    meaning: 'No data is lost, but a majority is no longer enough.',
    tone: 'warn',
    icon: 'wait',
  },
  {
    verdict: 'nothing found',
    label: VERDICT_LABELS['nothing found'],
    meaning: 'It keeps its data and keeps committing, though it may be slower.',
    tone: 'plain',
    icon: 'play',
  },
];

export const choiceOf = (verdict: WhatIfVerdict): Choice => CHOICES.find((one) => one.verdict === verdict)!;
