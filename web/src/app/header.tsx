/** The header's buttons and menus. */
import { version } from '../../package.json';
import { openDialog, type DialogName } from '../ui/dialogs';
import {
  splitBottomPanel,
  toggleBottomPanel,
  bottomPanels,
  isSeen,
  room,
  shown,
  timeTools,
  togglePanel,
  type BottomPanel,
  type View,
  toggleSettings,
} from '../panels/view';
import { Icon } from '../ui/icons';
import { ManualLink } from '../ui/manual-link';
import { manualAddress } from '../ui/manual-topics';
import { Menu, type Item } from '../ui/menu';
import { title } from '../panels/open-text';
import { openPuzzles, openStageLogs } from '../puzzles/open';
import { ESSAY_LINK, LECTURE_LINK } from '../state/essay';
import { redo, undo } from '../state/moment';
import { fetched } from '../state/parts';
import { can, restart } from '../state/run';
import { theme, type Theme } from '../state/theme';
import { playStory } from './opening';
import { explainMarks } from '../panels/timeline/line';

const NEXT: Record<Theme, Theme> = { system: 'light', light: 'dark', dark: 'system' };

const opens = (name: DialogName) => () => (openDialog.value = openDialog.value === name ? null : name);
// The column's content loads first, or it would open blank and then change its width.
const programs = () =>
  fetched(() => import('../program/workbench/workbench').then(() => import('../program/open')));
export const write = async () => (await programs())?.openProgram();
const debug = async () => (await programs())?.openOwn();
export const readLogs = async () => (await fetched(() => import('../panels/sources/open')))?.openLogsPanel();
const findFault = async () => (await fetched(() => import('../search/scenario-panel')))?.findInScenario();
export const explore = async () => (await fetched(() => import('../search/explore-panel')))?.openExplorer();
const present = async () => (await fetched(() => import('../panels/presenter/presenter')))?.togglePresenter();

const panel = (text: string, which: View): Item => ({
  text,
  on: shown.value.includes(which),
  run: () => togglePanel(which),
});
const bottomPanelItem = (text: string, which: BottomPanel, shortcut: string): Item => ({
  text,
  shortcut,
  on: isSeen(which),
  run: () => toggleBottomPanel(which),
});

export function Navigation() {
  const phone = room.value === 'phone';
  const words: (Item | false)[] = [
    { text: 'Learn', run: opens('lessons') },
    { text: 'Write', run: write },
    can('share') && { text: 'Share', run: opens('share') },
  ];
  const views = [
    // A phone has tabs for these.
    phone ? [] : [panel('Details', 'inspector'), panel('Events', 'events'), panel('Client', 'client')],
    [
      bottomPanelItem('Diagram', 'diagram', '0'),
      bottomPanelItem('History', 'history', 'Y'),
      can('act') && bottomPanelItem('Branches', 'branches', 'B'),
      bottomPanelItem('Find', 'find', 'F'),
      !phone && {
        text: 'Two side by side',
        shortcut: ';',
        on: bottomPanels.value.length > 1,
        run: splitBottomPanel,
      },
    ],
    [
      { text: 'Time tools', on: timeTools.value, run: () => (timeTools.value = !timeTools.value) },
      { text: 'Timeline legend', run: explainMarks },
    ],
  ];
  const more = [
    [{ text: 'What if? Change a rule', run: opens('what-if') }],
    {
      title: 'This run',
      items: [
        can('act') && { text: 'Undo', shortcut: 'U', run: undo },
        can('act') && { text: 'Redo', shortcut: 'K', run: redo },
        { text: 'Start the run over', shortcut: 'R', run: restart },
        can('tune') && { text: 'Settings', shortcut: 'S', run: toggleSettings },
      ],
    },
    {
      title: 'Your own Raft',
      items: [
        { text: 'Debug your program', run: debug },
        { text: 'Read server logs', run: readLogs },
      ],
    },
    {
      title: 'The built-in Raft',
      items: [
        can('tune') && { text: 'Try random schedules', run: findFault },
        can('tune') && { text: 'Try every schedule', run: explore },
        { text: 'Course tests on our Raft', shortcut: 'V', run: opens('grader') },
      ],
    },
    {
      title: 'Logs',
      items: [
        { text: 'Log puzzles', run: openPuzzles },
        { text: 'Ask about these logs', run: openStageLogs },
      ],
    },
    {
      title: 'Teach',
      items: [
        { text: 'Present', shortcut: 'Z', run: present },
        { text: 'Ready-made lecture', run: () => location.assign(LECTURE_LINK) },
        { text: 'For teachers', run: opens('teach') },
      ],
    },
    {
      title: `This page (version ${version})`,
      items: [
        { text: 'Read “Raft from scratch”', run: () => location.assign(ESSAY_LINK) },
        { text: 'Play the introduction', run: playStory },
        { text: `Theme: ${theme.value}`, run: () => (theme.value = NEXT[theme.value]) },
        !phone && { text: 'Keyboard shortcuts', shortcut: '?', run: opens('help') },
      ],
    },
  ];
  const help = { text: 'Help', run: () => open(manualAddress('home'), '_blank', 'noopener') };
  return (
    <>
      <button class="quiet menu-button" title="Open a scenario or a file (O)" onClick={opens('gallery')}>
        <span class="unseen">Scenario: </span>
        <span class="title">{title}</span>
        <Icon name="down" size={12} />
      </button>
      {(phone ? words.slice(0, 1) : words).map(
        (word) =>
          word && (
            <button key={word.text} class="quiet" onClick={() => word.run()}>
              {word.text}
            </button>
          ),
      )}
      {phone ? null : <Menu name="View" groups={views} />}
      <Menu name="More" groups={phone ? [[...words.slice(1), help], ...views, ...more] : more} />
      {phone ? null : <ManualLink topic="home" text="Help" />}
    </>
  );
}
