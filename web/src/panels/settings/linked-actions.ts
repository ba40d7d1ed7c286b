/** Repeats a link's actions under other rules, and reports those that cannot happen there. */
import { actionText } from '../../engine/words/describe-action';
import type { BadInput } from '../../engine/protocol/protocol';
import { effectsIn } from '../../state/inquiries/action-effects';
import { noteLinkedRun, type LinkedRun } from '../../state/run/linked-run';
import { actions, changes, notifyAboutRun, open, settings } from '../../state/run/run';
import { ms, plural } from '../../ui/format';
import { SETTING_ACTIONS } from './start-over';

export async function openWithActions(text: string, link: LinkedRun): Promise<BadInput | null> {
  // Changes of settings keep their times. From the start, they would make it another run.
  const linked = new Set(link.actions.map((one) => JSON.stringify(one)));
  const ownSettings = actions
    .peek()
    .filter((one) => SETTING_ACTIONS.includes(one.action.do) && !linked.has(JSON.stringify(one)));

  const why = await open(text, { seed: settings.peek()!.seed, actions: [...link.actions, ...ownSettings] });
  if (why) return why;

  // The link's count of events is true only of its own run.
  noteLinkedRun({ ...link, moment: { now: link.moment.now, processed: Infinity } });
  if (link.scenario && link.scenario !== text) await reportChangedActions(link.scenario, text);
  return null;
}

async function reportChangedActions(original: string, switched: string): Promise<void> {
  const recording = changes.peek();
  const before = await effectsIn(original, recording);
  const after = await effectsIn(switched, recording);
  if (!before || !after) return;

  const [first, ...others] = [...before.keys()].filter(
    (nth) => before[nth] !== null && before[nth] !== after[nth],
  );
  if (first === undefined) return;

  const { at, action } = actions.peek()[first]!;
  const problem = after[first] ? 'hits another message' : 'cannot happen';
  const more = others.length > 0 ? ` The switch also changes ${plural(others.length, 'later action')}.` : '';
  notifyAboutRun(`In this run, “${actionText(action, before[first])}” at ${ms(at)} ms ${problem}.${more}`);
}
