import { fnv } from '../files/fnv';

/** A short hash of a text. Nobody gains from forging it. */
export const digest = (text: string): string => fnv(text).toString(16);
