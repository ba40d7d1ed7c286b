/** Refuses the actions that the current exercise does not allow. */
import { computed, effect, signal } from '@preact/signals';
import type { Action } from '../../engine/protocol/protocol';
import { guardActions, keepSecret, type Guard } from '../../state/run/limits';
import { forbidOffers } from '../../state/controls/offers';
import { actions, changes, frame } from '../../state/run/run';
import { ms } from '../../ui/format';
import { ACTIONS } from './actions';
import { exercise, notifyAboutExercise, type CurrentExercise } from '../state/current';
import { inquire } from './examiner';
import { timed } from './watch-progress';
import { actsOnRun, kindOf } from './kinds/all';
import { allowsPractice, awaitsName, nameFirst } from './owner';
import { startOf } from './scenario';
import { isOnStage, stage } from './stage';

// Guard the run as soon as it opens: actions taken before the card renders count too.
effect(() => {
  const at = isOnStage.value ? exercise.value : null;
  guardActions(at && guardOf(at));
  forbidOffers(at && { action: refusalsIn(at), kinds: (...kinds) => refusalOfKinds(at, kinds) });
  if (at && kindOf(at).hasSecretScenario) keepSecret(stage.value);
});

/** Performs an action only if the exercise allows it. */
const guardOf =
  (at: CurrentExercise): Guard =>
  async (action, does) => {
    const refused = await refusalOf(at, action);
    if (refused === null) return does();
    notifyAboutExercise(refused, 'bad');
    return { type: 'refused', why: { place: 'action', message: refused } };
  };

/** Asks the judge about actions before anyone tries them. An answer stays until the next one is in, so nothing flickers. */
function refusalsIn(at: CurrentExercise): (action: Action) => string | undefined {
  const situation = computed(() => {
    const now = frame.value?.now ?? 0;
    const done = actions.value.filter((action) => action.at <= now).length;
    return [changes.value, done, now < startOf(at), now / 1000 >= (at.budget?.timeMs ?? Infinity)].join();
  });
  const askedIn = new Map<string, string>();
  const reasons = signal<Record<string, string | null>>({});
  return (action) => {
    const [key, now] = [JSON.stringify(action), situation.value];
    if (askedIn.get(key) !== now) {
      askedIn.set(key, now);
      void refusalOf(at, action).then((reason) => (reasons.value = { ...reasons.peek(), [key]: reason }));
    }
    return reasons.value[key] ?? undefined;
  };
}

function refusalOfKinds(at: CurrentExercise, kinds: readonly string[]): string | undefined {
  if (awaitsName(at)) return nameFirst(at);
  const isAllowed = actsOnRun(at) && at.allowed?.some((permit) => kinds.includes(permit.do));
  return isAllowed ? undefined : `"${at.title}" does not allow this.`;
}

/** Why the judge would refuse an action now. Later actions do not count, because this one replaces them. */
async function refusalOf(at: CurrentExercise, action: Action): Promise<string | null> {
  const { title, budget } = at;
  if (awaitsName(at)) return nameFirst(at);
  if (!actsOnRun(at)) return `"${title}" does not allow actions on the run.`;
  if (!Object.hasOwn(ACTIONS, action.do)) return `"${title}" does not allow this.`;
  const now = frame.peek()?.now ?? 0;
  if (now < startOf(at)) return `"${title}" starts at ${ms(startOf(at))} ms. You can act from then on.`;

  // If an event has just happened, the action runs a microsecond later.
  const then = now + 1;
  // In practice, earlier actions use nothing up.
  const before = allowsPractice(at) ? [] : actions.peek().filter((done) => done.at <= now);
  const reply = await inquire({
    ask: 'permit',
    ...at.of,
    actions: timed([...before, { at: then, action }], then),
  });
  if (reply === null) return 'The page could not check whether this is allowed. Try again.';
  // The engine reports invalid actions itself.
  if ('refused' in reply || reply.answer === null) return null;
  const { allowed, overBudget } = reply.answer;
  const isLate = then / 1000 > (budget?.timeMs ?? Infinity);
  const instead = isLate ? ' Go back on the timeline.' : ' Undo an action to try another.';
  return `"${title}" does not allow this. Allowed: ${allowed.replaceAll('_', ' ')}.${overBudget ? instead : ''}`;
}
