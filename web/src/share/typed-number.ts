/** Reads a number as people type it, with `crate/src/exercise/number.rs`. The core must be loaded on this thread. */
import { number_in, reading_of } from '../engine/pkg/raft_playground.js';

export const numberIn = (typed: string): number | null => number_in(typed) ?? null;

/** Says how an ambiguous number such as "1,165" is read. Null for any other text. */
export const readingOf = (typed: string): string | null => reading_of(typed) ?? null;
