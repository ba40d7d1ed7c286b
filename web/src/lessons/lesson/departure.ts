/** Tells whether the student's run is still the one that a lesson's text describes. */
import { replicaName } from '../../engine/protocol/packed';
import type { Action, Stamped } from '../../engine/protocol/protocol';
import type { Lesson } from './lesson';

type Fields = Record<string, unknown>;

/**
 * `actions`: the student did something that the lesson did not ask for.
 * `values`: they did what it asked, with other keys, values or clients than its text names.
 */
export type Departure = 'actions' | 'values' | null;

/** Compares the student's actions with those that the steps up to `last` ask for. */
export function departureOf(lesson: Lesson, last: number, taken: readonly Stamped[]): Departure {
  const expected: Fields[] = lesson.steps.slice(0, last + 1).flatMap(({ task }) => task.by ?? []);
  const quotesValues = lesson.steps.some(({ text, reveal }) => /`[xy]\b/.test(text + reveal));
  const named = quotesValues ? ['client', 'key', 'value'] : ['client'];
  const { replicas } = JSON.parse(lesson.scenario) as { replicas: number };
  const names = Array.from({ length: replicas }, (_, row) => replicaName(row));

  let departure: Departure = null;
  for (const stamped of taken) {
    const action: Fields = { ...stamped.action };
    const match = expected.findIndex((wanted) => isAlike(wanted, action, names));
    if (match < 0 || stamped.endsScript) return 'actions';
    const [wanted] = expected.splice(match, 1);
    if (named.some((field) => wanted![field] !== action[field])) departure = 'values';
  }
  return departure;
}

function isAlike(wanted: Fields, action: Fields, names: string[]): boolean {
  const cuts = cutsOf(wanted, names);
  if (cuts !== '') return cuts === cutsOf(action, names);
  if (['do', 'replica', 'by', 'op', 'as'].some((field) => wanted[field] !== action[field])) return false;
  return wanted['to'] === action['to'] || asksLeader(wanted) || asksLeader(action);
}

const asksLeader = ({ to = 'leader' }: Fields): boolean => to === 'leader' || to === 'newest leader';

/** The links that an action cuts, as text. The page has several ways to make the same partition. */
function cutsOf(action: object, names: string[]): string {
  const links = names.flatMap((one, nth) => names.slice(0, nth).map((other) => [one, other]));
  return links.filter((ends) => cutsLink(action as Action, ends)).join(' ');
}

function cutsLink(action: Action, ends: string[]): boolean {
  const hasBoth = (group: readonly string[]) => ends.every((end) => group.includes(end));
  if (action.do === 'isolate') return ends.includes(action.replica);
  if (action.do === 'partition') return !action.groups.some(hasBoth);
  return action.do === 'cut' && action.links.some(hasBoth);
}
