/** The context menu of a replica or a link: actions and questions. */

import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { replicaName } from '../../engine/protocol/packed';
import { type Frame } from '../../engine/protocol/protocol';
import { clockOffers, diskOffers, freezeOffer, repairOffers } from '../../state/controls/host-offers';
import { canEditRegions } from '../../state/controls/run-controls';
import { editRegions } from '../../state/places/settings-sheet';
import { frame, shownName } from '../../state/run/run';
import { Icon } from '../../ui/icons';
import { clamp, zoomOf } from '../layout/geometry';
import { closeMenu, type Target } from './tool';
import css from './open-menu.css?inline';
import {
  isCut,
  isOffered,
  linkNames,
  replicaOffers,
  replicaQuestions,
  take,
  whyNot,
  type Offer,
} from '../../state/controls/offers';

addStyles(css);

/** An item that replaces the menu's items with its own. */
interface Submenu {
  text: string;
  offers: Offer[];
}

type Item = Offer | Submenu;

export function OpenMenu({ at }: { at: Target }) {
  const root = useRef<HTMLDivElement>(null);
  const submenu = useSignal<Submenu | null>(null);
  const lastOpened = useRef('');
  useLayoutEffect(() => {
    const menu = root.current!;
    const before = document.activeElement;
    menu.showPopover();
    // Do not leave this to the browser: after a long press, it would close the menu as soon as the finger is lifted.
    const pressed = (event: PointerEvent): void => {
      if (event.target instanceof Node && !menu.contains(event.target)) closeMenu();
    };
    // After a resize the menu would be beside something else.
    window.addEventListener('resize', closeMenu);
    document.addEventListener('pointerdown', pressed, true);
    return () => {
      document.removeEventListener('pointerdown', pressed, true);
      window.removeEventListener('resize', closeMenu);
      if (document.activeElement === document.body || menu.contains(document.activeElement)) refocus(before);
    };
  }, [at]);

  const opened = submenu.value;
  useLayoutEffect(() => {
    const menu = root.current!;
    const [box, zoom] = [menu.getBoundingClientRect(), zoomOf(menu)];
    menu.style.left = `${clamp(at.x, 8, innerWidth - box.width - 8) / zoom}px`;
    menu.style.top = `${clamp(at.y, 8, innerHeight - box.height - 8) / zoom}px`;
    // Leaving a submenu returns to the item that opened it.
    const buttons = [...menu.querySelectorAll('button')];
    (buttons.find(({ dataset }) => dataset['opens'] === lastOpened.current) ?? buttons[0])?.focus();
  }, [at, opened]);

  const now = frame.peek();
  const title =
    at.kind === 'replica'
      ? shownName(at.name)
      : at.ends.map((end) => shownName(replicaName(end))).join(' – ');
  const all = now ? (at.kind === 'replica' ? forReplica(now, at.name) : [forLink(now, at.ends)]) : [];
  const groups = opened ? [opened.offers] : all.map(offeredOf).filter((items) => items.length > 0);

  const open = (item: Submenu): void => {
    lastOpened.current = item.text;
    submenu.value = item;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (opened && ['ArrowLeft', 'Escape'].includes(event.key)) {
      event.preventDefault();
      submenu.value = null;
    } else moveInMenu(event);
  };

  return (
    <div ref={root} class="scene-menu" popover="manual">
      <p class="scene-menu-title" aria-hidden="true">
        {opened ? `${title}: ${opened.text}` : title}
      </p>
      <div role="menu" aria-label={title} onKeyDown={onKeyDown}>
        {groups.map((items) => (
          <div key={items[0]!.text} role="group" aria-label={opened?.text}>
            {items.map((item) =>
              'offers' in item ? (
                <SubmenuItem key={item.text} text={item.text} open={() => open(item)} />
              ) : (
                <OfferItem key={item.text} offer={item} />
              ),
            )}
          </div>
        ))}
        {at.kind === 'link' && canEditRegions.value && <EditLinkItem ends={at.ends} />}
        {opened ? (
          <div role="group">
            <button type="button" role="menuitem" tabIndex={-1} onClick={() => (submenu.value = null)}>
              Back
            </button>
          </div>
        ) : null}
      </div>
    </div>
  );
}

function OfferItem({ offer }: { offer: Offer }) {
  return (
    <button
      aria-disabled={whyNot(offer) !== undefined}
      title={whyNot(offer)}
      type="button"
      role="menuitem"
      tabIndex={-1}
      onClick={() => {
        closeMenu();
        take(offer);
      }}
    >
      {offer.text}
    </button>
  );
}

function EditLinkItem({ ends }: { ends: [number, number] }) {
  const edit = (): void => {
    closeMenu();
    editRegions({ link: linkNames(ends) });
  };

  return (
    <div role="group">
      <button type="button" role="menuitem" tabIndex={-1} onClick={edit}>
        Latency and loss…
      </button>
    </div>
  );
}

function SubmenuItem({ text, open }: { text: string; open(): void }) {
  return (
    <button
      type="button"
      role="menuitem"
      aria-haspopup="menu"
      data-opens={text}
      tabIndex={-1}
      onClick={open}
      onKeyDown={({ key }) => {
        if (key === 'ArrowRight') open();
      }}
    >
      {text}
      <Icon name="right" size={12} />
    </button>
  );
}

/** Leaves out what the run on the stage does not support, and submenus that are empty as a result. */
function offeredOf(items: Item[]): Item[] {
  return items.flatMap((item): Item[] => {
    if (!('offers' in item)) return isOffered(item) ? [item] : [];
    const offers = item.offers.filter(isOffered);
    return offers.length > 0 ? [{ ...item, offers }] : [];
  });
}

function refocus(element: Element | null): void {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
}

function forReplica(now: Frame, name: string): Item[][] {
  const { power, network, timeOut, transfer, compact, tear, heal } = replicaOffers(now, name);
  return [
    repairOffers(now, name),
    [power, freezeOffer(now, name), network, heal],
    [timeOut, transfer],
    [
      { text: 'Clock', offers: clockOffers(name) },
      { text: 'Disk', offers: [compact, tear, ...diskOffers(now, name)] },
    ],
    replicaQuestions(now, name),
  ];
}

function forLink(now: Frame, [a, b]: [number, number]): Offer[] {
  const items: Offer[] = [];
  const open = (
    [
      [a, b],
      [b, a],
    ] as [number, number][]
  ).filter(([from, to]) => !isCut(now, from, to));
  if (open.length === 2)
    items.push({ text: 'Cut both directions', does: { do: 'cut', links: open.map(linkNames) } });
  for (const link of open) {
    const [from, to] = linkNames(link);
    items.push({ text: `Cut ${from} → ${to}`, does: { do: 'cut', links: [[from, to]] } });
  }
  if (open.length < 2)
    items.push({ text: 'Heal', does: { do: 'heal', links: [linkNames([a, b]), linkNames([b, a])] } });
  return items;
}

function moveInMenu(event: KeyboardEvent): void {
  const items = [...(event.currentTarget as HTMLElement).querySelectorAll('button')];
  const here = items.indexOf(document.activeElement as HTMLButtonElement);
  const steps: Record<string, number> = {
    ArrowDown: here + 1,
    ArrowUp: here - 1,
    Home: 0,
    End: items.length - 1,
  };
  const to = steps[event.key];
  if (event.key === 'Escape') closeMenu();
  if (event.key === 'Tab' || event.key === 'Escape') event.preventDefault();
  if (to === undefined) return;
  event.preventDefault();
  items[(to + items.length) % items.length]?.focus();
}
