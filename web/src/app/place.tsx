/** The frame of a place: a page under the header, shown instead of the stage. Its content loads on demand. */
import type { ComponentType } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { adopt } from '../adopt';
import { DESTINATIONS } from '../site/destinations';
import { SECTIONS } from '../site/sections';
import { transport } from '../state/run';
import { PLACES, type PlaceName } from '../ui/dialogs';
import { ManualLink } from '../ui/manual-link';
import type { ManualTopic } from '../ui/manual-topics';
import { Notices } from '../ui/notices';
import { onDemand } from '../ui/on-demand';
import css from './place.css?inline';

adopt(css);

const CONTENTS: Record<PlaceName, ComponentType> = {
  lessons: onDemand(() => import('../lessons/learn').then((m) => m.Learn)),
  challenges: onDemand(() => import('../lessons/challenges').then((m) => m.Challenges)),
  debug: onDemand(() => import('./debug').then((m) => m.Debug)),
  teach: onDemand(() => import('../teach/teach').then((m) => m.Teach)),
  gallery: onDemand(() => import('../panels/gallery/gallery').then((m) => m.Gallery)),
  grader: onDemand(() => import('../panels/grader/grader').then((m) => m.Grader)),
  puzzles: onDemand(() => import('../puzzles/puzzles').then((m) => m.Puzzles)),
  'what-if': onDemand(() => import('../what-if/what-if').then((m) => m.WhatIf)),
};

/** The tools have a title bar, which links to the manual. The other places open with an introduction. */
const HELP_TOPICS: Partial<Record<PlaceName, ManualTopic>> = {
  teach: 'teaching',
  gallery: 'scenarios',
  grader: 'tests',
  puzzles: 'puzzles',
  'what-if': 'whatIf',
};

/** Challenges is a long list, which people return to after each challenge. */
let challengesScroll = 0;

export function Place({ name }: { name: PlaceName }) {
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => transport.suspend(), []);
  useLayoutEffect(() => {
    const place = root.current!;
    const opener = document.activeElement;
    // With `:has(.site-place)` instead, any change in the page would restyle all of it.
    const { classList } = place.closest('#app')!;
    classList.add('has-place');
    if (!place.contains(opener)) place.focus();

    return () => {
      classList.remove('has-place');
      // The next place, or an activity's card, may take the focus first.
      queueMicrotask(() => {
        if (opener instanceof HTMLElement && document.activeElement === document.body) opener.focus();
      });
    };
  }, []);
  useLayoutEffect(() => {
    if (name !== 'challenges') return undefined;
    const place = root.current!;
    place.scrollTop = challengesScroll;
    return () => void (challengesScroll = place.scrollTop);
  }, []);

  const Content = CONTENTS[name];
  const help = HELP_TOPICS[name];
  return (
    <main class="site-place" aria-label={PLACES[name].title} data-place={name}>
      <div ref={root} class="place-body" data-region tabIndex={-1}>
        {help && <TitleBar name={name} help={help} />}
        <Content />
      </div>
      <Notices inDialog />
    </main>
  );
}

function TitleBar({ name, help }: { name: PlaceName; help: ManualTopic }) {
  const { title, section } = PLACES[name];
  return (
    <div class="place-head">
      {section !== name && (
        <a class="place-parent" href={`#${section}`} aria-label={`Back to ${SECTIONS[section]}`}>
          {SECTIONS[section]}
        </a>
      )}
      <h2>{title}</h2>
      {name === 'teach' && (
        <a class="manual-link" href={DESTINATIONS.lecture.address}>
          {DESTINATIONS.lecture.title}
        </a>
      )}
      <ManualLink topic={help} />
    </div>
  );
}
