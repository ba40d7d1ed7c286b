/** The language that the student writes Raft in. Learn and the workbench both ask for it. */
import type { Language } from '../../files/program';
import { writeStorage, readStorage, CODING_LANGUAGE_KEY } from '../browser/storage';
import { movePageLanguage } from '../browser/language';

export const LANGUAGES: [Language, string][] = [
  ['python', 'Python'],
  ['javascript', 'JavaScript'],
];

export function storedCodingLanguage(): Language | undefined {
  const stored = readStorage(CODING_LANGUAGE_KEY);
  return LANGUAGES.find(([language]) => language === stored)?.[0];
}

export function storeCodingLanguage(language: Language): void {
  movePageLanguage();
  writeStorage(CODING_LANGUAGE_KEY, language);
}
