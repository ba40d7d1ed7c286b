/** Since 2025 the Persister is part of the lab's tester, which the search replaces. A solution may have extended it. */
import { OUR_PERSISTER } from '../../runtimes/go/lab/overlay';
import type { Sources } from '../go/sources';

const DECLARES_PERSISTER = /^(type\s+Persister\b|func\s*\(\w*\s*\*?Persister\))/m;

/** The exported functions, methods and fields. Other names that match do no harm, since nothing selects them. */
const EXPORTED_NAME = /^(?:func\s*(?:\([^)]*\)\s*)?|\s+)([A-Z]\w*)/gm;

const namesIn = (text: string): string[] => [...text.matchAll(EXPORTED_NAME)].map(([, name]) => name!);

/** The tester's files that declare its Persister, if one of the `users` needs something in them that ours lacks. */
export function extendedPersister(tester: Sources, users: readonly string[]): Sources | undefined {
  const files = Object.entries(tester).filter(([, text]) => DECLARES_PERSISTER.test(text));
  const ours = namesIn(OUR_PERSISTER.text);
  const added = files.flatMap(([, text]) => namesIn(text)).filter((name) => !ours.includes(name));

  const isUsed = (name: string): boolean => users.some((text) => new RegExp(`\\.${name}\\b`).test(text));
  return added.some(isUsed) ? Object.fromEntries(files) : undefined;
}
