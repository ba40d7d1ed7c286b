/** The guide's order of preference. */
import { expect, test } from 'vitest';
import { choosePlaying, mustWait, type Progress } from '../../../src/stage/guide/step-choice';
import type { NarrationStep } from '../../../src/stage/steps/step';

const NOW = 100;

const step = (id: string, at: number, more: Partial<NarrationStep> = {}): NarrationStep => ({
  id,
  at,
  what: id,
  ...more,
});

const summary = step('summary', -Infinity);
const over = step('current', 50);
const traveling = step('current', 50, { goesOn: true });
const newer = step('newer', 60);
const older = step('older', 40, { goesOn: true });
const decisive = step('decisive', NOW, { isDecisive: true });

test.for<[string, NarrationStep, Progress, NarrationStep[], chosen: string, waits: boolean]>([
  ['an unread step stays', over, 'unread', [newer, over], 'current', false],
  ['a decisive step waits for an unread one', over, 'unread', [decisive, over], 'current', true],
  ['a step that is no longer true never stays', over, 'unread', [newer], 'summary', true],
  ['a step that goes on beats an older one', traveling, 'read', [traveling, older], 'current', false],
  ['a newer step beats one that goes on', traveling, 'read', [newer, traveling], 'newer', false],
  ['a step that is read bridges a short gap', over, 'read', [over], 'current', false],
  ['otherwise the summary bridges it', over, 'read', [], 'summary', false],
  ['the summary follows a settled step', over, 'settled', [over], 'summary', false],
  ['an unread summary delays a step', summary, 'unread', [newer], 'summary', true],
  ['a summary that is read does not', summary, 'read', [newer], 'newer', false],
  ['a quiet step is not told', summary, 'settled', [{ ...newer, isQuiet: true }], 'summary', false],
  ['a decisive step is not told late', summary, 'settled', [{ ...decisive, at: 90 }], 'summary', false],
])('%s', ([, current, progress, steps, chosen, waits]) => {
  const reader = { current, progress, told: new Set([current.id]), oldest: 50 };
  const choices = { frame: { now: NOW }, steps, summary };

  expect(choosePlaying(reader, choices)?.id).toBe(chosen);
  expect(mustWait(reader, choices)).toBe(waits);
});
