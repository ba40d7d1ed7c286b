/** What the functions that find a problem are given, and what they return. */
import type { Advice, ProblemCause } from '../advice/advice';
import type { End, Scene } from './end';
import type { Fact } from '../facts/facts';
import { RECENT, type Member } from './members-at-end';
import { sorted, span } from '../facts/words';

export interface Case extends Scene {
  end: End;
  /** The members that seek a leader in vain. */
  seekers: Member[];
}

/** A problem as a finder returns it, before its advice is looked up and its lines are quoted. */
export interface Found {
  cause: ProblemCause;
  severity?: 'error' | 'warning';
  members: string[];
  why: string;
  evidence: (Fact | undefined)[];
  missing?: string | undefined;
  /** In place of the cause's usual advice. */
  help?: Advice | undefined;
  lastResort?: Advice | undefined;
  /** The lines may be of no consequence now, so other causes are still looked for. */
  isDoubtful?: boolean;
}

export const writers = (lines: readonly Fact[]) => sorted(lines.map(({ self }) => self));
export const peers = (lines: readonly Fact[]) => sorted(lines.flatMap(({ peer }) => peer ?? []));
export const lastOfEach = (lines: readonly Fact[]) => [
  ...new Map(lines.map((line) => [line.self, line])).values(),
];
export const failuresOf = (members: readonly Member[]) =>
  members.flatMap(({ failures }) => [...failures.values()].map(({ clearest }) => clearest));

/** A sentence that says that the problem may be over, if all `lines` are long before their log's end. Otherwise empty. */
export function ageOf({ members }: Scene, lines: readonly Fact[]): string {
  const ages = lines.map(({ self, at }) => members.find(({ name }) => name === self)!.last!.at - at);
  const age = Math.min(...ages);
  return age > RECENT && age < Infinity
    ? ` The last such line is ${span(age)} before the end, so this may be over.`
    : '';
}
