/** A button with a menu below it, as a native popover. */
import type { ComponentChildren, ComponentType } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { Icon, type IconName } from './icons';
import css from './menu.css?inline';
import { notifyAboutMoment } from '../state/run/run';
import { useId } from './use-id';

addStyles(css);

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

export interface MenuFormProps {
  close(): void;
}

interface MenuProps {
  name: string;
  /** A line separates the groups, which may have titles. Items that do not apply are `false`. */
  groups: (Items | { title: string; items: Items })[];
  look?: string;
  /** Shown instead of the name. */
  icon?: IconName;
  /** Fields above the items. They are first rendered when the menu opens, and make it a small dialog. */
  Form?: ComponentType<MenuFormProps> | undefined;
  /** What is switched on in the form, such as “20/s”. */
  status?: string | undefined;
  children?: ComponentChildren;
}

/** The widths in menu.css, plus a margin. */
const WIDTH = 288;
const WIDTH_WITH_FORM = 328;

export function Menu({ name, groups, look = 'quiet', icon, Form, status, children }: MenuProps) {
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const [wasOpened, setWasOpened] = useState(false);
  const close = (): void => box.current?.hidePopover();

  const place = (button: HTMLElement): void => {
    const rightmost = Math.max(0, innerWidth - (Form ? WIDTH_WITH_FORM : WIDTH));
    const { left, bottom } = button.getBoundingClientRect();
    box.current!.style.setProperty('--left', `${Math.min(left, rightmost)}px`);
    box.current!.style.setProperty('--top', `${bottom + 4}px`);
    setWasOpened(true);
  };

  const closeIfLeft = ({ relatedTarget }: FocusEvent): void => {
    if (!(relatedTarget instanceof Element) || relatedTarget.getAttribute('popovertarget') === id) return;
    // A click on plain text in the form focuses the form itself.
    if (!box.current!.contains(relatedTarget)) close();
  };

  const behavior = Form
    ? ({ role: 'dialog', tabIndex: -1, onFocusOut: closeIfLeft } as const)
    : ({ role: 'menu', onKeyDown: move } as const);

  const filled = groups
    .map((group) => (Array.isArray(group) ? { title: undefined, items: group } : group))
    .map(({ title, items }) => ({ title, items: items.filter((item) => item !== false) }))
    .filter(({ items }) => items.length > 0);
  return (
    <>
      <button
        class={icon ? `${look} square` : look}
        aria-label={icon || status ? name : undefined}
        title={icon ? name : status}
        data-active={status !== undefined || undefined}
        popovertarget={id}
        aria-haspopup={behavior.role}
        onClick={(event) => place(event.currentTarget)}
      >
        {children}
        {icon ? null : name}
        {status && <span class="menu-status">{status}</span>}
        <Icon name={icon ?? 'down'} size={icon ? 18 : 12} />
      </button>
      <div ref={box} id={id} popover="auto" class="menu" aria-label={name} {...behavior}>
        {Form && wasOpened && <Form close={close} />}
        {filled.map(({ title, items }, group) => (
          <div key={group} role="group" aria-label={title}>
            {items.map(({ text, shortcut, on, not, run }, nth) => (
              <button
                key={nth}
                class="quiet"
                role={Form ? undefined : itemRole(on)}
                aria-checked={on}
                aria-disabled={not !== undefined}
                title={not}
                autofocus={!Form && group + nth === 0}
                onClick={() => {
                  close();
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

const itemRole = (on: boolean | undefined) => (on === undefined ? 'menuitem' : 'menuitemcheckbox');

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
