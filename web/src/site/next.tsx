/** The button that leads from an activity to the next one. */
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { isFocusFree } from '../ui/focus';
import { Icon } from '../ui/icons';
import type { ActivityKey } from './activity';
import { nextAfter } from './next-target';
import css from './next.css?inline';

addStyles(css);

interface NextLinkProps {
  after: ActivityKey;
  /** Nobody has to finish an activity to move on, but only then does this button stand out. */
  isDone: boolean;
  /** Whether it replaces a button, and takes the focus if that had it. */
  takesFocus?: boolean;
  onClick?: (() => void) | undefined;
}

export function NextLink({ after, isDone, takesFocus, onClick }: NextLinkProps) {
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (takesFocus && isFocusFree()) link.current?.focus();
  }, []);

  const { label, address } = nextAfter(after);
  return (
    <a
      ref={link}
      class={`link-button next-activity ${isDone ? 'primary' : ''}`}
      href={address}
      onClick={onClick}
    >
      <span>{label}</span>
      <Icon name="right" size={14} />
    </a>
  );
}
