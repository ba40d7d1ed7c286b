/** A button with a menu below it, as a native popover. */
import type { ComponentChildren } from 'preact';
import { useId, useRef } from 'preact/hooks';
import { adopt } from '../adopt';
import { Icon, type IconName } from './icons';
import css from './menu.css?inline';
import { notifyAboutMoment } from '../state/run';

adopt(css);

export interface Item {
  text: string;
  shortcut?: string;
  /** For an item that switches something on and off. */
  on?: boolean;
  /** Why it is disabled. */
  not?: string | undefined;
  run(): unknown;
}

type Items = (Item | false)[];

interface MenuProps {
  name: string;
  /** A line separates the groups, which may have titles. Items that do not apply are `false`. */
  groups: (Items | { title: string; items: Items })[];
  look?: string;
  /** Shown instead of the name. */
  icon?: IconName;
  children?: ComponentChildren;
}

/** The width in menu.css, plus a margin. */
const WIDTH = 288;

export function Menu({ name, groups, look = 'quiet', icon, children }: MenuProps) {
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const place = (button: HTMLElement): void => {
    const { left, bottom } = button.getBoundingClientRect();
    box.current!.style.setProperty('--left', `${Math.min(left, innerWidth - WIDTH)}px`);
    box.current!.style.setProperty('--top', `${bottom + 4}px`);
  };
  const filled = groups
    .map((group) => (Array.isArray(group) ? { title: undefined, items: group } : group))
    .map(({ title, items }) => ({ title, items: items.filter((item) => item !== false) }))
    .filter(({ items }) => items.length > 0);
  return (
    <>
      <button
        class={icon ? `${look} square` : look}
        aria-label={icon && name}
        title={icon && name}
        popovertarget={id}
        aria-haspopup="menu"
        onClick={(event) => place(event.currentTarget)}
      >
        {children}
        {icon ? null : name}
        <Icon name={icon ?? 'down'} size={icon ? 18 : 12} />
      </button>
      <div ref={box} id={id} popover="auto" class="menu" role="menu" aria-label={name} onKeyDown={move}>
        {filled.map(({ title, items }, group) => (
          <div key={group} role="group" aria-label={title}>
            {items.map(({ text, shortcut, on, not, run }, nth) => (
              <button
                key={nth}
                class="quiet"
                role={on === undefined ? 'menuitem' : 'menuitemcheckbox'}
                aria-checked={on}
                aria-disabled={not !== undefined}
                title={not}
                autofocus={group + nth === 0}
                onClick={() => {
                  box.current!.hidePopover();
                  if (not) notifyAboutMoment(not);
                  else run();
                }}
              >
                <Icon name="ok" size={14} />
                {text}
                {shortcut ? <kbd aria-hidden="true">{shortcut}</kbd> : null}
              </button>
            ))}
          </div>
        ))}
      </div>
    </>
  );
}

function move(event: KeyboardEvent): void {
  const menu = event.currentTarget as HTMLElement;
  if (event.key === 'Tab') menu.hidePopover();
  const items = [...menu.querySelectorAll('button')];
  const here = items.findIndex((item) => item === document.activeElement);
  const to = { ArrowDown: here + 1, ArrowUp: here - 1, Home: 0, End: -1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  items.at(to % items.length)?.focus();
}
