import type { Question } from '../../engine/protocol/protocol';
import { can } from '../../state/run/run';
import { askWhy } from '../../state/run/selection';

/** An inline "Why?" link, or a button with its own label. The answer appears in the inspector. */
export function AskWhy({ about, button }: { about: Question; button?: string }) {
  if (!can('explain')) return null;
  return (
    <button class={button ? '' : 'go'} onClick={() => askWhy(about)}>
      {button ?? 'Why?'}
    </button>
  );
}
