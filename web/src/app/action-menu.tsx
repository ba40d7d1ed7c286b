/** Lists what a link's program did. The stage shows only the result, and the history only requests and some faults. */
import type { Action } from '../engine/protocol';
import { casText } from '../engine/request-words';
import { actionWords } from '../panels/timeline/scale';
import { isSeen, showBottomPanel } from '../panels/view';
import { goTo } from '../state/moment';
import { actions } from '../state/run';
import { ms, plural } from '../ui/format';
import { Menu } from '../ui/menu';

const MAX_LISTED = 100;
const MAX_TEXT_LENGTH = 120;

export function ActionMenu() {
  const all = actions.value;
  if (all.length === 0) return null;

  const items = all.slice(-MAX_LISTED).map(({ at, action }) => ({
    text: `${ms(at)} ms: ${actionText(action)}`,
    run: () => goTo(at),
  }));
  const list = all.length > MAX_LISTED ? { title: `The last ${MAX_LISTED}`, items } : items;
  const answers = !isSeen('history') && {
    text: 'Show the answers in the history',
    run: () => showBottomPanel('history'),
  };

  return <Menu name={`List ${plural(all.length, 'action')}`} look="" groups={[list, [answers]]} />;
}

const shorten = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;

/** Says what was asked for. The cluster may have refused it. */
export function actionText(action: Action): string {
  if (action.do === 'request') {
    const target = action.to && action.to !== 'leader' ? ` to ${action.to}` : '';
    return `${action.client} sends “${requestText(action)}”${target}`;
  }
  if (action.do === 'transfer') return `transfer the leadership to ${action.replica}`;
  if (action.do === 'time_out') return `force an election timeout at ${action.replica}`;
  if (action.do === 'partition') return actionWords(action);

  // The other actions read well in the words of a scenario file.
  const { do: name, ...fields } = action;
  const details = Object.entries(fields).map(([field, value]) => {
    const text = JSON.stringify(value).replaceAll('"', '');
    return field === 'replica' ? text : `${field} ${text}`;
  });
  return shorten(`${name.replaceAll('_', ' ')} ${details.join(', ')}`.trim());
}

function requestText({ op, key, value, expect }: Extract<Action, { do: 'request' }>): string {
  if (op === 'compare_and_set') return casText({ key, value, expected: expect }, shorten);
  return shorten(op === 'put' ? `put ${key}=${value || '""'}` : `${op} ${key}`);
}
