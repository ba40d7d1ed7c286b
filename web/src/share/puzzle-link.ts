/**
 * A log puzzle as a link: `#puzzle.1.` plus compressed JSON. Links must open forever: see `format.ts`.
 *
 * Drawn logs are stored as text, which the core reads and checks like any other. A generated puzzle is stored as what
 * generates it, so its link does not contain the answer.
 */
import type { PuzzleSpec } from '../engine/pkg/raft_playground';
import type { BadInput } from '../engine/protocol/protocol';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { integerAt, objectAt, readJson, textAt, ValidationError } from './untrusted';

const FORMAT = {
  link: /^#puzzle\.(\d{1,4})\.(.*)$/s,
  version: 1,
  holds: 'log puzzle, which begins with "#puzzle."',
  maxBytes: 8000,
};

const QUESTIONS = ['possible', 'winners', 'safe'] as const;
const TOPICS = [...QUESTIONS, 'play'] as const;
const DIFFICULTIES = ['easy', 'medium', 'hard'] as const;

/** What can be asked about drawn logs, or done with them. */
export type Topic = (typeof TOPICS)[number];

export type SharedPuzzle = { logs: string; topic: Topic } | { practice: PuzzleSpec };

export async function puzzleFragment(shared: SharedPuzzle): Promise<string> {
  return `#puzzle.${FORMAT.version}.${await packed(JSON.stringify(shared))}`;
}

export async function readPuzzleLink(fragment: string): Promise<SharedPuzzle | BadInput> {
  const json = await jsonIn(fragment, FORMAT);
  return typeof json === 'string' ? readJson(json, 'link', FORMAT.maxBytes, sharedAt) : json;
}

function sharedAt(value: unknown, place: string): SharedPuzzle {
  const { logs, topic, practice } = objectAt(value, place);
  if (practice !== undefined) return { practice: specAt(practice, `${place}.practice`) };
  return {
    logs: textAt(logs, `${place}.logs`, FORMAT.maxBytes),
    // A later version may have more topics. The logs still open.
    topic: TOPICS.find((known) => known === topic) ?? 'possible',
  };
}

function specAt(value: unknown, place: string): PuzzleSpec {
  const { version, question, difficulty, seed } = objectAt(value, place);
  return {
    version: integerAt(version, `${place}.version`, 9999),
    question: oneOf(QUESTIONS, question, `${place}.question`),
    difficulty: oneOf(DIFFICULTIES, difficulty, `${place}.difficulty`),
    seed: integerAt(seed, `${place}.seed`, 2 ** 32 - 1),
  };
}

function oneOf<Word extends string>(words: readonly Word[], value: unknown, place: string): Word {
  const found = words.find((word) => word === value);
  if (found === undefined) throw new ValidationError(place, `is not one of ${words.join(', ')}`);
  return found;
}
