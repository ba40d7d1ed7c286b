/** The right end of the header: the search, the manual and the page's own settings. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { version } from '../../../package.json';
import { shown } from '../../panels/layout/open-panels';
import { room } from '../../state/browser/screen-size';
import { isGuided } from '../../state/places/activity-card';
import { startSearch } from '../../site/search-box';
import { SEARCH_HINT } from '../../site/sections';
import { leaveActivity } from '../../state/learner/learning';
import { chooseTheme, theme, type Theme } from '../../state/browser/theme';
import { closeDialog, openPlace, showDialog } from '../../ui/dialogs';
import { ManualLink } from '../../ui/manual-link';
import { manualAddress } from '../../ui/manual-topics';
import { Menu } from '../../ui/menu';
import { playStory } from '../start/opening';
import { toolGroups, viewGroups } from '../stage-area/run-bar';

const NEXT_THEME: Record<Theme, Theme> = { system: 'light', light: 'dark', dark: 'system' };

async function playIntroduction(): Promise<void> {
  closeDialog();
  await leaveActivity();
  await playStory();
}

export function HeaderTools() {
  const search = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => startSearch(search.current!, 'playground'), []);

  const isPhone = room.value === 'phone';
  const items = [
    isPhone && { text: 'Help', run: () => open(manualAddress('home'), '_blank', 'noopener') },
    { text: 'Play the introduction', run: playIntroduction },
    { text: `Theme: ${theme.value}`, run: () => chooseTheme(NEXT_THEME[theme.value]) },
    !isPhone && { text: 'Keyboard shortcuts', shortcut: '?', run: () => showDialog('help') },
    { text: 'About and license', run: () => open(manualAddress('about'), '_blank', 'noopener') },
  ];

  // On a phone, a task or a panel takes the room of the run's bar.
  const lacksRunBar = isPhone && !openPlace.value && (isGuided.value || shown.value.length > 0);
  const runGroups = lacksRunBar ? [...viewGroups(true), ...toolGroups(true)] : [];

  return (
    <>
      <div ref={search} class="site-search" role="search">
        <input
          type="search"
          aria-label="Search the site"
          placeholder={SEARCH_HINT}
          autoComplete="off"
          spellcheck={false}
        />
      </div>
      <div class="site-tools">
        {isPhone ? null : <ManualLink topic="home" text="Help" />}
        <Menu
          name="More"
          icon="more"
          groups={[...runGroups, { title: `This page (version ${version})`, items }]}
        />
      </div>
    </>
  );
}
