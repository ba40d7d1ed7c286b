/** What was open at the end of the last visit. `panels/layout/remember.ts` stores it. */
import { embedded, PANELS_KEY, readStorage } from './storage';

const remembered = embedded ? [] : (readStorage(PANELS_KEY)?.split(' ') ?? []);

export const wasOpen = (name: string): boolean => remembered.includes(name);

/** Those of `names` that were open, in the order in which they were opened. */
export const openLastTime = <Name extends string>(names: readonly Name[]): Name[] =>
  remembered.filter((name): name is Name => names.includes(name as Name));
