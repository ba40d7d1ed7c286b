/** What each keyboard shortcut does. The descriptions are in the help dialog, which loads on demand. */
import { replicaName } from '../../engine/protocol/packed';
import { hasCutLinks } from '../../state/controls/broken';
import { redo, stepBack, undo, jumpTo } from '../../state/run/moment';
import { importOrNotify } from '../../state/browser/parts';
import {
  act,
  actionsShown,
  can,
  frame,
  hasOwnMachine,
  playback,
  step,
  toggle,
  playControls,
} from '../../state/run/run';
import { clearSelection, closeAnswer, inspectReplica, question, selected } from '../../state/run/selection';
import { neighbouringSpeed } from '../../state/run/preferences';
import { startCutting, stopCutting, tool } from '../../stage/input/tool';
import {
  closePanel,
  isSeen,
  view,
  splitBottomPanel,
  toggleBottomPanel,
} from '../../panels/layout/open-panels';
import { focusRequestField } from '../../panels/layout/request-field';
import { inStory, endIntroduction } from '../../state/places/introduction';
import { presenting } from '../../state/places/presenting';
import { toggleSettings, closeSettings } from '../../state/places/settings-sheet';
import {
  closeDialog,
  openDialog,
  openPlace,
  showDialog,
  showPlace,
  toggleDialog,
  type DialogName,
} from '../../ui/dialogs';
import type { KeyName } from '../../panels/page/help';
import { startOver } from '../../panels/settings/start-over';
import { copyLink } from '../../panels/share/copy-link';
import { toNextCaption } from '../../state/controls/tour';
import { replicaIndex } from '../../panels/page/cluster-status';
import { replicaOffers, take, type ReplicaOffer } from '../../state/controls/offers';
import { hideBar } from '../stage-area/near';

const presenter = () => importOrNotify(() => import('../../panels/presenter/presenter'));

interface Binding {
  /** Values of `KeyboardEvent.key`. */
  on: string[];
  run(key: string): void;
}

/** The replica focused on the stage, else the selected one. */
function chosenReplica(): string | null {
  const focused = document.activeElement?.closest<SVGElement>('.replica')?.dataset['name'];
  if (focused !== undefined) return focused;
  const pick = selected.peek();
  return pick?.kind === 'replica' ? pick.name : null;
}

function chosenMessage(): number | null {
  const pick = selected.peek();
  return pick?.kind === 'message' ? pick.id : null;
}

function withReplica(which: ReplicaOffer): () => void {
  return () => {
    const [name, now] = [chosenReplica(), frame.peek()];
    if (!name || !now) return;

    // The frame may not show the key before this one yet, such as the restart before a timeout.
    const offer = replicaOffers(now, name)[which];
    if (offer.not) void actionsShown().then(() => take(replicaOffers(frame.peek() ?? now, name)[which]));
    else take(offer);

    // Do not hide the bar while it has the focus.
    if (!document.activeElement?.closest('.near')) hideBar();
  };
}

/** Avoids recording a no-op action when nothing is cut. */
function healAll(): void {
  const now = frame.peek();
  if (now && hasCutLinks(now)) void act({ do: 'heal' });
}

function choose(key: string): void {
  const name = replicaName(Number(key) - 1);
  if (replicaIndex(frame.peek(), name) < 0) return;
  inspectReplica(name);
  // Shortcuts act on the focused replica, so the focus must follow the selection.
  if (document.activeElement?.closest('.replica'))
    document.querySelector<SVGElement>(`.replica[data-name="${name}"]`)?.focus();
}

/** Opens a dialog if the run supports it, or closes it again. */
function opens(name: DialogName, isSupported: boolean): void {
  if (isSupported) toggleDialog(name);
}

/** Esc closes one thing, beginning with what is in front. */
export function leave(): void {
  if (openDialog.value) closeDialog();
  else if (inStory.value) endIntroduction();
  else if (document.querySelector('.sheet')) closeSettings();
  else if (tool.value === 'cut') stopCutting();
  else if (question.value) closeAnswer();
  else if (selected.value) clearSelection();
  else if (view.value) closePanel(view.value);
  else if (presenting.value) void presenter().then((part) => part?.leavePresenter());
}

/** Focuses the next region of the page, as F6 does in many programs. */
export function nextRegion(back: boolean): void {
  const selector = openPlace.peek() ? '.top, .place-body' : '[data-region]';
  const regions = [...document.querySelectorAll<HTMLElement>(selector)];
  // The logs can be a region within the stage.
  const at = regions.findLastIndex((region) => region.contains(document.activeElement));
  const to = at < 0 ? 0 : (at + (back ? -1 : 1) + regions.length) % regions.length;
  regions[to]?.focus();
}

export const BINDINGS: Record<KeyName, Binding> = {
  play: { on: [' '], run: toggle },
  step: { on: ['.', 'ArrowRight'], run: () => void step() },
  stepBack: { on: [',', 'ArrowLeft'], run: () => void stepBack() },
  jump: { on: ['[', ']'], run: (key) => void jumpTo(key === '[') },
  undo: { on: ['u'], run: () => void undo() },
  redo: { on: ['k'], run: () => void redo() },
  speed: {
    on: ['+', '=', '-', '−'],
    run: (key) =>
      playControls.choose(neighbouringSpeed(playControls.speed.value, key === '+' || key === '=' ? 1 : -1)),
  },
  restart: { on: ['r'], run: () => void startOver() },
  nextCaption: { on: ['n'], run: nextCaption },
  choose: { on: Array.from('123456789'), run: choose },
  crash: { on: ['c'], run: withReplica('power') },
  timeOut: { on: ['t'], run: withReplica('timeOut') },
  isolate: { on: ['i'], run: withReplica('network') },
  alignTimers: { on: ['a'], run: () => void act({ do: 'align_timers' }) },
  spreadTimers: { on: ['e'], run: () => void act({ do: 'spread_timers' }) },
  deliver: { on: ['Enter'], run: () => withMessage('deliver') },
  drop: { on: ['d', 'Delete'], run: () => withMessage('drop') },
  cut: { on: ['x'], run: () => (tool.value === 'cut' ? stopCutting() : startCutting()) },
  groups: { on: ['g'], run: () => opens('groups', can('heal')) },
  members: { on: ['m'], run: () => opens('members', can('configure')) },
  heal: { on: ['h'], run: healAll },
  put: { on: ['p'], run: enterRequest },
  history: { on: ['y'], run: () => toggleBottomPanel('history') },
  branches: { on: ['b'], run: () => toggleBottomPanel('branches') },
  diagram: { on: ['0'], run: () => toggleBottomPanel('diagram') },
  split: { on: [';'], run: splitBottomPanel },
  why: { on: ['w'], run: () => void (can('explain') && askOfSelected()) },
  find: { on: ['f'], run: find },
  lessons: { on: ['j'], run: () => showPlace('lessons') },
  grader: { on: ['v'], run: () => showPlace('grader') },

  gallery: { on: ['o', 'q'], run: () => showPlace('gallery') },
  presenter: { on: ['z'], run: () => void presenter().then((part) => part?.togglePresenter()) },
  settings: {
    on: ['s'],
    run: () => {
      if (can('tune')) toggleSettings();
    },
  },
  link: { on: ['l'], run: () => void copyLink() },
  help: { on: ['?'], run: () => showDialog('help') },
  next: { on: ['F6'], run: () => nextRegion(false) },
  leave: { on: ['Escape'], run: leave },
};

/** After a shortcut opens Find, typing does not trigger shortcuts for this long, in real ms. */
const FIND_LOADING_TIME = 2000;

/** When a shortcut last opened Find, if that is still waiting for the focus. */
let findOpenedAt = -Infinity;

export const isFindLoading = (): boolean => performance.now() - findOpenedAt < FIND_LOADING_TIME;

export function stopWaitingForFind(): void {
  findOpenedAt = -Infinity;
}

function find(): void {
  toggleBottomPanel('find');
  if (isSeen('find')) findOpenedAt = performance.now();
}

function enterRequest(): void {
  if (hasOwnMachine.peek()) return;

  // The introduction ends when a panel opens, but it does not notice a key from before it has loaded.
  endIntroduction();

  // The forms for students' programs may have no text field.
  focusRequestField(playback.peek() ? {} : { typed: '' });
}

/** When presenting, the next step may also be a scripted action. */
function nextCaption(): void {
  if (presenting.value) void presenter().then((part) => part?.nextStep());
  else toNextCaption();
}

const askOfSelected = async (): Promise<void> =>
  (await importOrNotify(() => import('../../panels/why/answer')))?.askOfSelected();

function withMessage(what: 'deliver' | 'drop'): void {
  const message = chosenMessage();
  if (message !== null) void act({ do: what, message });
}
