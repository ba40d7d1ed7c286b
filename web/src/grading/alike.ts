/**
 * Finds submissions that do much the same: the same actions in the same order, whatever their times. Long ones also
 * match if replicas are renamed, or if one action differs or is missing. Many students find the same short solution, so
 * short ones match only if they were made under the same name, as a friend's file is.
 */
import { keyOfName } from './class/names/names';

interface Deeds {
  exercise: string;
  studentName: string;
  /** The actions in words, separated by commas; empty if there are none. */
  sequence: string;
}

/** From this many actions on, a match is unlikely to be chance. */
const LONG = 6;
/** From this many on, a differing action is not searched for: that takes quadratic time. */
const TOO_LONG = 100;

/** For each submission, the index of the first one in its group of similar ones, which may be its own. */
export function firstAlike(all: readonly Deeds[]): number[] {
  const firsts = all.map((_, index) => index);
  const firstOf = (index: number): number => {
    while (firsts[index] !== index) index = firsts[index] = firsts[firsts[index]!]!;
    return index;
  };
  const seen = new Map<string, number>();
  for (const [index, deeds] of all.entries()) {
    for (const trait of traits(deeds)) {
      const [one, other] = [firstOf(index), firstOf(seen.get(trait) ?? index)];
      seen.set(trait, Math.min(one, other));
      firsts[Math.max(one, other)] = Math.min(one, other);
    }
  }
  return firsts.map(firstOf);
}

/** Two submissions are alike if they have one of these in common. */
function traits({ exercise, studentName, sequence }: Deeds): string[] {
  if (sequence === '') return [];
  const deeds = sequence.split(', ');
  if (deeds.length < LONG) return [`${exercise}\n${sequence}\n${keyOfName(studentName)}`];

  const variants = [sequence, renamed(deeds)];
  if (deeds.length < TOO_LONG) {
    variants.push(...deeds.map((_, left) => renamed(deeds.filter((_, nth) => nth !== left))));
  }
  return variants.map((variant) => `${exercise}\n${variant}`);
}

/** Renames the replicas in order of appearance. */
function renamed(deeds: readonly string[]): string {
  const names = new Map<string, string>();
  return deeds.join(', ').replace(/\bS\d+/g, (name) => {
    names.set(name, names.get(name) ?? `R${names.size + 1}`);
    return names.get(name)!;
  });
}
