/** What release 1.1 stored in the browsers of a student and a teacher. */
import { readFileSync } from 'node:fs';
import type { Assignment } from '../../src/share/assignment';

export interface Dump {
  localStorage: Record<string, string>;
  programs: object[];
}

export const dumpOf = (who: string): Dump =>
  JSON.parse(readFileSync(new URL(`../stored/browser-of-${who}-1.1.json`, import.meta.url), 'utf8')) as Dump;

export const STUDENT = dumpOf('student');
export const QUIZ = JSON.parse(STUDENT.localStorage['raft-playground.course']!) as Assignment;
