/** How a bug or a kept test stands, as a coloured word. */
import { Icon, type IconName } from '../ui/icons';

const BADGES = {
  fails: ['Fails', 'fail'],
  new: ['New', 'fail'],
  'still-fails': ['Still fails', 'fail'],
  fixed: ['Fixed', 'ok'],
  'not-known': ['Unknown', 'warn'],
  checking: ['Checking…', 'wait'],
  unchecked: ['Not checked', 'wait'],
} satisfies Record<string, [string, IconName]>;

export function Badge({ kind }: { kind: keyof typeof BADGES }) {
  const [text, icon] = BADGES[kind];
  return (
    <span class="verdict-badge" data-look={icon}>
      <Icon name={icon} size={12} />
      {text}
    </span>
  );
}
