/** The row above the stage: the run's name, and the tools that work on this run. */
import { openPlace, toggleDialog, type DialogName } from '../../ui/dialogs';
import { showsChart } from '../../panels/timeline/chart/on-screen';
import { Icon } from '../../ui/icons';
import { onDemand } from '../../ui/on-demand';
import { Menu, type Item } from '../../ui/menu';
import { openCompare } from '../../panels/compare/load';
import { title } from '../../state/run/open-text';
import { openStageLogs } from '../../puzzles/draw/open';
import { mayHaveProgress } from '../../site/returning-learner';
import { markersItem, tableItem, ViewSwitch } from '../../stage/view/view-switch';
import { redo, undo } from '../../state/run/moment';
import { importOrNotify } from '../../state/browser/parts';
import { can } from '../../state/run/run';
import { startOver } from '../../panels/settings/start-over';
import { canShowChart, toggleChart } from '../../panels/timeline/chart/fold';
import { explainMarks } from '../../panels/timeline/line';
import {
  splitBottomPanel,
  toggleBottomPanel,
  bottomPanels,
  isSeen,
  shown,
  togglePanel,
  type BottomPanel,
  type View,
  historyName,
} from '../../panels/layout/open-panels';
import { timeTools, toggleTimeTools } from '../../panels/layout/time-tools';
import { workbench } from '../../panels/layout/workbench';
import { room } from '../../state/browser/screen-size';
import { isGuided } from '../../state/places/activity-card';
import { inStory } from '../../state/places/introduction';
import { toggleSettings } from '../../state/places/settings-sheet';

const ContinueLink = onDemand(() => import('../../lessons/path/continue-link').then((m) => m.ContinueLink));

const opens = (name: DialogName) => () => toggleDialog(name);
const search = async () =>
  (await importOrNotify(() => import('../../search/failure-search')))?.openSearch('random');
const askAboutThis = async () =>
  (await importOrNotify(() => import('../../teach/question-editor/open')))?.askAboutThis();
const present = async () =>
  (await importOrNotify(() => import('../../panels/presenter/presenter')))?.togglePresenter();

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

export function viewGroups(phone: boolean) {
  const sidePanels = [panel('Details', 'inspector'), panel('Events', 'events'), panel('Client', 'client')];

  return [
    {
      title: 'Cluster',
      items: [phone && tableItem(), markersItem(), { text: 'State as a table', run: opens('state') }],
    },
    {
      title: 'Panels',
      items: [
        // A phone has tabs for these.
        ...(phone ? [] : sidePanels),
        bottomPanelItem('Message diagram', 'diagram', '0'),
        bottomPanelItem(historyName.value, 'history', 'Y'),
        can('act') && bottomPanelItem('Branches of this run', 'branches', 'B'),
        bottomPanelItem('Find a moment', 'find', 'F'),
        !phone && {
          text: 'Two side by side',
          shortcut: ';',
          on: bottomPanels.value.length > 1,
          run: splitBottomPanel,
        },
      ],
    },
    {
      title: 'Timeline',
      items: [
        canShowChart.value &&
          !inStory.value && { text: 'What clients see', on: showsChart.value, run: toggleChart },
        { text: 'More timeline buttons', on: timeTools.value, run: toggleTimeTools },
        { text: 'Timeline legend', run: explainMarks },
      ],
    },
  ];
}

export function toolGroups(phone: boolean) {
  return [
    {
      title: 'This run',
      items: [
        can('act') && { text: 'Undo', shortcut: 'U', run: undo },
        can('act') && { text: 'Redo', shortcut: 'K', run: redo },
        { text: 'Start the run over', shortcut: 'R', run: startOver },
        can('tune') && { text: 'Settings', shortcut: 'S', run: toggleSettings },
      ],
    },
    {
      title: 'Analyze',
      items: [
        can('tune') && { text: 'Compare many runs', run: openCompare },
        can('tune') && { text: 'Search for a failure', run: search },
        { text: 'Open these logs as a puzzle', run: openStageLogs },
      ],
    },
    {
      title: 'Show to others',
      items: [
        phone && can('share') && { text: 'Share', run: opens('share') },
        can('tune') && { text: 'Write questions for students', run: askAboutThis },
        { text: 'Present', shortcut: 'Z', run: present },
      ],
    },
  ];
}

export function RunBar() {
  const phone = room.value === 'phone';
  const isFreePlay = !isGuided.value && !workbench.value && !openPlace.value;
  const views = viewGroups(phone);
  const tools = toolGroups(phone);

  return (
    <>
      <button class="quiet menu-button" title="Open a scenario or a file (O)" onClick={opens('gallery')}>
        <span class="unseen">Scenario: </span>
        <span class="title">{title}</span>
        <Icon name="down" size={12} />
      </button>
      {isFreePlay && mayHaveProgress() && <ContinueLink />}
      <ViewSwitch />
      {!phone && isFreePlay && can('tune') && (
        <button
          class="quiet"
          title="Repeat this run over many seeds, and vary a setting"
          onClick={() => void openCompare()}
        >
          Compare
        </button>
      )}
      {!phone && can('share') && (
        <button class="quiet" onClick={opens('share')}>
          Share
        </button>
      )}
      {phone ? null : <Menu name="View" groups={views} />}
      <Menu name="Tools" groups={phone ? [...views, ...tools] : tools} />
    </>
  );
}
