/** A link from a panel to its page of the manual. It opens a new tab, so that the run goes on. */
import { addStyles } from '../add-styles';
import { embedded } from '../state/browser/storage';
import { Icon } from './icons';
import css from './manual-link.css?inline';
import { manualAddress, type ManualTopic } from './manual-topics';

addStyles(css);

/** Without a `text` it is a question mark, for the head of a panel. */
export function ManualLink({ topic, text }: { topic: ManualTopic; text?: string }) {
  if (embedded) return null;
  return (
    <a
      class={text ? 'manual-link' : 'manual-link square'}
      href={manualAddress(topic)}
      target="_blank"
      title="Open the manual in a new tab"
    >
      {text ?? <Icon name="help" />}
    </a>
  );
}
