/** Exercises that the teacher shared by their own link or file. The browser keeps them, so that it can grade them. */
import { readWork, workKeys, writeWork } from '../../state/browser/saved-work';

const PREFIX = 'raft-playground.linked-exercise ';

/** Their texts, by id. */
export function linkedExercises(): Map<string, string> {
  const keys = workKeys().filter((key) => key.startsWith(PREFIX));
  return new Map(keys.map((key) => [key.slice(PREFIX.length), readWork(key) ?? '']));
}

export function rememberLinked(id: string, text: string): void {
  writeWork(`${PREFIX}${id}`, text, { asksBeforeClosing: false });
}
