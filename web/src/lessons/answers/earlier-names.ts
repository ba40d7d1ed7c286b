/**
 * The other names under which a student has given answers. Those answers stay hers.
 *
 * The names are stored with spaces between them, as in "corrected=ann+le elsewhere=annie". Each is encoded as one
 * word, so that opening a progress file can merge two lists word by word.
 */
import { readWork, writeWork } from '../../state/browser/saved-work';
import { learnerKey } from '../../state/learner/student';
import { normalizeName } from './task';

/** She has corrected the name, or has it in another browser. */
type Kind = 'corrected' | 'elsewhere';

const parseNames = (words = ''): URLSearchParams => new URLSearchParams(words.replaceAll(' ', '&'));

export const storedNamesOf = (id: string): string => readWork(learnerKey('earlier-names', id)) ?? '';

export const isCorrectedIn = (words: string | undefined, name: string): boolean =>
  parseNames(words).getAll('corrected').includes(normalizeName(name));

/** The latest first. */
export const earlierNamesOf = (id: string): string[] => [...parseNames(storedNamesOf(id)).values()].reverse();

export const isEarlierName = (name: string, id: string): boolean =>
  earlierNamesOf(id).includes(normalizeName(name));

export function addEarlierName(kind: Kind, name: string, id: string): void {
  const list = parseNames(storedNamesOf(id));
  if (list.getAll(kind).includes(normalizeName(name))) return;

  list.append(kind, normalizeName(name));
  writeWork(learnerKey('earlier-names', id), list.toString().replaceAll('&', ' '), {
    asksBeforeClosing: false,
  });
}
