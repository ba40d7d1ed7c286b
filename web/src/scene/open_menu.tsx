/** The small menu beside a replica or a link: what to do with it, and what to ask about it. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import { adopt } from '../adopt';
import { REPLICA, ROLE, type Action, type Frame, type Question } from '../engine/protocol';
import { act, frame } from '../state/run';
import { question } from '../state/selection';
import { clamp, replicaName, zoomOf } from './geometry';
import { target, type Target } from './tool';
import css from './open_menu.css?inline';

adopt(css);

interface Item {
  text: string;
  does: Action | Question;
}

export function OpenMenu({ at }: { at: Target }) {
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const menu = root.current!;
    const before = document.activeElement;
    menu.showPopover();
    const [box, zoom] = [menu.getBoundingClientRect(), zoomOf(menu)];
    menu.style.left = `${clamp(at.x, 8, innerWidth - box.width - 8) / zoom}px`;
    menu.style.top = `${clamp(at.y, 8, innerHeight - box.height - 8) / zoom}px`;
    menu.querySelector('button')?.focus();
    // Do not leave this to the browser: after a long press, it would close the menu as soon as the finger is lifted.
    const pressed = (event: PointerEvent): void => {
      if (event.target instanceof Node && !menu.contains(event.target)) target.value = null;
    };
    // After a resize the menu would be beside something else.
    const resized = (): void => void (target.value = null);
    document.addEventListener('pointerdown', pressed, true);
    window.addEventListener('resize', resized);
    return () => {
      document.removeEventListener('pointerdown', pressed, true);
      window.removeEventListener('resize', resized);
      if (document.activeElement === document.body || menu.contains(document.activeElement)) refocus(before);
    };
  }, [at]);
  const now = frame.peek();
  const title = at.kind === 'replica' ? at.name : at.ends.map(replicaName).join(' – ');
  const items = now ? (at.kind === 'replica' ? forReplica(now, at.name) : forLink(now, at.ends)) : [];
  return (
    <div ref={root} class="scene-menu" popover="manual">
      <p class="scene-menu-title" aria-hidden="true">
        {title}
      </p>
      <div role="menu" aria-label={title} onKeyDown={moveInMenu}>
        {items.map(({ text, does }) => (
          <button
            key={text}
            type="button"
            role="menuitem"
            tabIndex={-1}
            onClick={() => {
              target.value = null;
              if ('do' in does) void act(does);
              else question.value = does;
            }}
          >
            {text}
          </button>
        ))}
      </div>
    </div>
  );
}

function refocus(element: Element | null): void {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
}

function forReplica(now: Frame, name: string): Item[] {
  const index = Number(name.slice(1)) - 1;
  const up = now.replicas[index * REPLICA.STRIDE + REPLICA.UP] === 1;
  const links = linksOf(now, index);
  const cut = links.filter(([a, b]) => isCut(now, a, b));
  const leads = up && now.replicas[index * REPLICA.STRIDE + REPLICA.ROLE] === ROLE.LEADER;
  const power: Item[] = [
    up
      ? { text: 'Crash', does: { do: 'crash', replica: name } }
      : { text: 'Restart', does: { do: 'restart', replica: name } },
  ];
  if (up && !leads) {
    power.push({ text: 'Time out now', does: { do: 'time_out', replica: name } });
    power.push({ text: 'Make it leader', does: { do: 'transfer', replica: name } });
  }
  if (cut.length < links.length) power.push({ text: 'Isolate', does: { do: 'isolate', replica: name } });
  if (cut.length > 0) power.push({ text: 'Heal its links', does: { do: 'heal', links: cut.map(named) } });
  return [
    ...power,
    { text: 'Waits for what?', does: { about: 'replica', replica: name } },
    { text: 'How did it vote?', does: { about: 'vote', voter: name } },
    { text: 'Why did it stand?', does: { about: 'election', replica: name } },
  ];
}

function forLink(now: Frame, [a, b]: [number, number]): Item[] {
  const items: Item[] = [];
  const open = (
    [
      [a, b],
      [b, a],
    ] as [number, number][]
  ).filter(([from, to]) => !isCut(now, from, to));
  if (open.length === 2)
    items.push({ text: 'Cut both directions', does: { do: 'cut', links: open.map(named) } });
  for (const link of open) {
    const [from, to] = named(link);
    items.push({ text: `Cut ${from} → ${to}`, does: { do: 'cut', links: [[from, to]] } });
  }
  if (open.length < 2)
    items.push({ text: 'Heal', does: { do: 'heal', links: [named([a, b]), named([b, a])] } });
  return items;
}

const named = ([from, to]: [number, number]): [string, string] => [replicaName(from), replicaName(to)];

const isCut = (now: Frame, from: number, to: number): boolean => (((now.cuts[from] ?? 0) >>> to) & 1) === 1;

function linksOf(now: Frame, index: number): [number, number][] {
  const count = now.replicas.length / REPLICA.STRIDE;
  const others = Array.from({ length: count }, (_, i) => i).filter((other) => other !== index);
  return others.flatMap((other): [number, number][] => [
    [index, other],
    [other, index],
  ]);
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
  if (event.key === 'Escape') target.value = null;
  if (event.key === 'Tab' || event.key === 'Escape') event.preventDefault();
  if (to === undefined) return;
  event.preventDefault();
  items[(to + items.length) % items.length]?.focus();
}
