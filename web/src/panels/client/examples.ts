/** The lines that the request field offers. Each one works in the run on the stage. */
import { isUp, replicaCount, replicaNames, roleOf } from '../../engine/protocol/packed';
import { ROLE } from '../../engine/protocol/protocol';
import { frame, settings } from '../../state/run/run';
import { hasRunControls } from '../../state/controls/run-controls';
import { nextPut } from './quick-request';
import { typed } from '../../engine/words/parse-request';
import { nextClient } from './send-line';

export interface Example {
  line: string;
  does: string;
}

/** A task is about the key of its Put button, and needs a new value each time. */
function examplePair(): { key: string; value?: string } {
  return hasRunControls.value ? { key: 'color', value: 'red' } : nextPut.value;
}

export function examplePut(): string {
  const { key, value = '' } = examplePair();
  return `put ${typed(key)} ${typed(value)}`;
}

/** `ownKey` is the key that the person has used last. */
export function examples(ownKey = examplePair().key): Example[] {
  const key = typed(ownKey);
  const all = [
    { line: examplePut(), does: 'store a value' },
    { line: `get ${key}`, does: 'read it' },
    { line: `delete ${key}`, does: 'remove it' },
    { line: 'cas lock "" me', does: 'take a free lock' },
  ];

  if ((settings.value?.clients ?? 0) > 1 || nextClient() === 'C2')
    all.push({ line: 'C2: cas lock "" you', does: 'as another client' });

  const follower = firstFollower();
  all.push({
    line: `to ${follower ?? 'S1'}: get ${key}`,
    does: follower ? 'ask a follower' : 'ask one replica',
  });
  return all;
}

/** Peeks, so that a playing run does not render the list in every frame. */
function firstFollower(): string | undefined {
  const now = frame.peek();
  if (!now) return undefined;

  return replicaNames(replicaCount(now)).find(
    (_, row) => isUp(now, row) && roleOf(now, row) === ROLE.FOLLOWER,
  );
}
