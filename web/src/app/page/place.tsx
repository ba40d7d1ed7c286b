/** The frame of a place: a page under the header, shown instead of the stage. Its content loads on demand. */
import type { ComponentType } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { SECTIONS } from '../../site/sections';
import { importOrNotify } from '../../state/browser/parts';
import { beginLearning } from '../../state/learner/learning';
import { playControls } from '../../state/run/run';
import { PLACES, placeTitle, type PlaceName } from '../../ui/dialogs';
import { Loading } from '../../ui/loading';
import { ManualLink } from '../../ui/manual-link';
import type { ManualTopic } from '../../ui/manual-topics';
import { Notices } from '../../ui/notices';
import { onDemand } from '../../ui/on-demand';
import css from './place.css?inline';

addStyles(css);

/** A place's heading takes the focus, so that a screen reader says where the link has led. */
function focusHeading(place: HTMLElement): void {
  const heading = place.querySelector('h2');
  heading?.setAttribute('tabindex', '-1');
  (heading ?? place).focus({ preventScroll: true });
}

/** Most headings arrive with the content. Until then, the empty place holds the focus. */
function content(load: () => Promise<ComponentType>): ComponentType {
  const loadWithFocus = async () => {
    const Content = await load();
    return function Loaded() {
      useLayoutEffect(() => {
        const focused = document.activeElement;
        if (focused instanceof HTMLElement && focused.matches('.place-body')) focusHeading(focused);
      }, []);
      return <Content />;
    };
  };
  return onDemand(loadWithFocus, importOrNotify, Loading);
}

const CONTENTS: Record<PlaceName, ComponentType> = {
  lessons: content(() => import('../../lessons/path/learn').then((m) => m.Learn)),
  rules: content(() => import('../../lessons/rules/rules').then((m) => m.Rules)),
  practice: content(() => import('../../lessons/path/all-practice').then((m) => m.AllPractice)),
  debug: content(() => import('./debug').then((m) => m.Debug)),
  teach: content(() => import('../../teach/teach').then((m) => m.Teach)),
  gallery: content(() => import('../../panels/gallery/gallery').then((m) => m.Gallery)),
  grader: content(() => import('../../panels/grader/grader').then((m) => m.Grader)),
  puzzles: content(() => import('../../puzzles/puzzles').then((m) => m.Puzzles)),
  replica: content(() => import('../../replica/practice').then((m) => m.ReplicaPractice)),
  'what-if': content(() => import('../../what-if/what-if').then((m) => m.WhatIf)),
};

/** The tools have a title bar, which links to the manual. The other places open with an introduction. */
const HELP_TOPICS: Partial<Record<PlaceName, ManualTopic>> = {
  teach: 'teaching',
  gallery: 'scenarios',
  grader: 'tests',
  puzzles: 'puzzles',
  replica: 'replica',
  'what-if': 'whatIf',
};

/** "All practice" is a long list, which people return to after each activity. */
let practiceScroll = 0;

export function Place({ name }: { name: PlaceName }) {
  const root = useRef<HTMLDivElement>(null);
  // Read before the content's effects run, since they may move the focus.
  const opener = useRef(document.activeElement).current;
  useLayoutEffect(() => playControls.suspend(), []);

  useLayoutEffect(() => {
    const place = root.current!;
    // With `:has(.site-place)` instead, any change in the page would restyle all of it.
    const { classList } = place.closest('#app')!;
    classList.add('has-place');
    if (!place.contains(document.activeElement)) focusHeading(place);

    return () => {
      classList.remove('has-place');
      // The next place, or an activity's card, may take the focus first.
      queueMicrotask(() => {
        if (opener instanceof HTMLElement && document.activeElement === document.body) opener.focus();
      });
    };
  }, []);

  useLayoutEffect(() => {
    if (name !== 'practice') return undefined;
    const place = root.current!;
    place.scrollTop = practiceScroll;
    return () => void (practiceScroll = place.scrollTop);
  }, []);

  useEffect(() => {
    // Teachers preview their exercises in the students' UI.
    if (name === 'lessons' || name === 'teach') beginLearning();
  }, []);

  const Content = CONTENTS[name];
  const help = HELP_TOPICS[name];
  return (
    <main class="site-place" aria-label={placeTitle.value ?? PLACES[name].title} data-place={name}>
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
  const parent =
    section === 'learn'
      ? { title: PLACES.practice.title, address: '#challenges' }
      : { title: SECTIONS[section], address: `#${section}` };

  return (
    <div class="place-head">
      {section !== name && (
        <a class="place-parent" href={parent.address} aria-label={`Back to ${parent.title}`}>
          {parent.title}
        </a>
      )}
      <h2>{placeTitle.value ?? title}</h2>
      <ManualLink topic={help} />
    </div>
  );
}
