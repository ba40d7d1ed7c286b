/** The button that leads from an activity to the next one. */
import { useEffect, useRef } from 'preact/hooks';
import { Icon } from '../ui/icons';
import type { ActivityKey } from './activity';
import { activityAfter, findActivity } from './catalog';
import { setLastActivity } from './position';

export interface NextTarget {
  label: string;
  address: string;
}

export function nextOnPath(key: ActivityKey): NextTarget {
  const next = activityAfter(key);
  if (!next) return { label: 'Back to the learning path', address: '#learn' };
  return { label: `Next: ${next.title}`, address: next.address };
}

/** Makes Continue lead here. An optional branch leaves the learner's place on the path as it is. */
export function usePathPosition(key: ActivityKey | null): void {
  useEffect(() => {
    if (key && findActivity(key)?.track === 'core') setLastActivity(key);
  }, [key]);
}

interface NextLinkProps {
  to: NextTarget;
  /** Nobody has to finish an activity to move on, but only then is this the main button. */
  isDone: boolean;
  /** Whether it replaces a button, and takes the focus if that had it. */
  takesFocus?: boolean;
  onClick?(): void;
}

export function NextLink({ to, isDone, takesFocus, onClick }: NextLinkProps) {
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (takesFocus && document.activeElement === document.body) link.current?.focus();
  }, []);

  return (
    <a
      ref={link}
      class={`link-button next-activity ${isDone ? 'primary' : ''}`}
      href={to.address}
      onClick={onClick}
    >
      {to.label}
      <Icon name="right" size={14} />
    </a>
  );
}

export function NextOnPath({ after, isDone }: { after: ActivityKey; isDone: boolean }) {
  usePathPosition(after);
  return <NextLink to={nextOnPath(after)} isDone={isDone} />;
}
