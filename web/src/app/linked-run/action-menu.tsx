/** Lists what a link's program did. The stage shows only the result, and the history only requests and some faults. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { actionText } from '../../engine/words/describe-action';
import type { ActionEffect } from '../../engine/protocol/find-protocol';
import { isSeen, showBottomPanel } from '../../panels/layout/open-panels';
import { effectsIn } from '../../state/inquiries/action-effects';
import { actions, changes, scenarioText, hasOwnMachine } from '../../state/run/run';
import { ms, plural } from '../../ui/format';
import { Menu } from '../../ui/menu';

const MAX_LISTED = 100;

interface Props {
  goToAction: (at: number) => void;
  goToLink: () => void;
}

export function ActionMenu({ goToAction, goToLink }: Props) {
  const all = actions.value;
  const messages = useMessages();
  if (all.length === 0) return null;

  const first = Math.max(all.length - MAX_LISTED, 0);
  const items = all.slice(first).map(({ at, action }, nth) => ({
    text: `${ms(at)} ms: ${actionText(action, messages[first + nth])}`,
    run: () => goToAction(at),
  }));
  const list = first > 0 ? { title: `The last ${MAX_LISTED}`, items } : items;
  const link = { text: 'Go to the link’s moment', run: goToLink };
  const answers = !isSeen('history') && {
    text: hasOwnMachine.value ? 'Show the answers in a table' : 'Show the answers in the history',
    run: () => showBottomPanel('history'),
  };

  return <Menu name={`List ${plural(all.length, 'action')}`} look="" groups={[list, [link, answers]]} />;
}

/** The search for messages gives up after this many of the worker's time slices. A link may name an action a day ahead. */
const MAX_SLICES = 500;

/** For each action, the message that it hits. Only a second run can tell. */
function useMessages(): ActionEffect[] {
  const found = useSignal({ recording: -1, effects: [] as ActionEffect[] });
  const recording = changes.value;

  useEffect(() => {
    const text = scenarioText.peek();
    if (text === null || !actions.peek().some(({ action }) => 'message' in action)) return;

    void effectsIn(text, recording, MAX_SLICES).then((effects) => {
      if (effects) found.value = { recording, effects };
    });
  }, [recording]);

  return found.value.recording === recording ? found.value.effects : [];
}
