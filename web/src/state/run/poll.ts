/** Polls the worker while the result is on screen, one request at a time. */
import { effect } from '@preact/signals';
import { playing } from './run';

interface Poll<Query> {
  /** While the run plays, asks at most this often, in ms. */
  pace: number;
  /** The next query; null for none. A change in any signal that it reads triggers another request. */
  query(): Query | null;
  /** Whether this query skips the throttle. */
  urgent?(query: Query): boolean;
  /**
   * Sends the query, and must ignore an answer that comes after `ended`. Returns false if there is no point in
   * asking again until something changes.
   */
  ask(query: Query, ended: () => boolean): Promise<boolean>;
}

/** Returns a function that stops it. */
export function poll<Query>({ pace, query, urgent, ask }: Poll<Query>): () => void {
  let asked = false;
  let over = false;
  let last = -Infinity;
  let later: ReturnType<typeof setTimeout> | undefined;

  const look = (): void => {
    const [wanted, plays] = [query(), playing.value];
    if (wanted === null || asked || over) return;
    const wait = plays && !urgent?.(wanted) ? last + pace - performance.now() : 0;
    if (wait <= 0) void go(wanted);
    else {
      later ??= setTimeout(() => {
        later = undefined;
        look();
      }, wait);
    }
  };

  const go = async (wanted: Query): Promise<void> => {
    asked = true;
    const again = await ask(wanted, () => over);
    asked = false;
    last = performance.now();
    if (again) look();
  };

  const end = effect(look);
  return () => {
    over = true;
    end();
    clearTimeout(later);
  };
}
