/** Presenter mode: a minimal set of controls for showing Raft to an audience. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { presenting, startPresenting, stopPresenting } from '../../state/places/presenting';
import { closePanel, shown, view, hideFrontPanel } from '../layout/open-panels';
import { focusRequestField } from '../layout/request-field';
import { act, playback, speed, notifyAboutMoment, playControls } from '../../state/run/run';
import { jumpTo } from '../../state/run/moment';
import { speedName } from '../../state/run/play-controls';
import { hasLeftStory } from '../../state/controls/story';
import { toNextStep, turnCaption } from '../../state/controls/tour';
import { captions } from '../../state/controls/captions';
import { addStyles } from '../../add-styles';
import { closeDialog, openDialog } from '../../ui/dialogs';
import { Icon } from '../../ui/icons';
import { Buttons, Clock } from '../timeline/play-controls';
import { turnGuide } from './guide';
import { PresenterHead } from './head';
import css from './presenter.css?inline';
import { neighbouringSpeed } from '../../state/run/preferences';

addStyles(css);

export function togglePresenter(): void {
  if (presenting.value) leavePresenter();
  else present();
}

function present(): void {
  closeDialog();
  hideFrontPanel();
  startPresenting();
  // Full screen is optional: some browsers refuse it, and iPhones lack the API.
  const page: Partial<HTMLElement> = document.documentElement;
  page.requestFullscreen?.().catch(() => undefined);
  document.addEventListener('fullscreenchange', onFullScreen);
}

export function leavePresenter(): void {
  document.removeEventListener('fullscreenchange', onFullScreen);
  stopPresenting();
  if (document.fullscreenElement) void document.exitFullscreen();
}

/** Esc leaves full screen without the page seeing the key. */
function onFullScreen(): void {
  if (!document.fullscreenElement) leavePresenter();
}

/** Goes on in the lesson, or plays to the scenario's next action or caption. */
export async function nextStep(): Promise<void> {
  const turning = turnGuide(1);
  if (turning) await turning;
  else if (!(await toNextStep())) notifyAboutMoment('Nothing more is scripted after this moment.');
}

/** Clickers send PageDown and PageUp. This listens first, since the logs would scroll with them. */
function followClicker(): () => void {
  const onKey = (e: KeyboardEvent): void => {
    if (e.key !== 'PageDown' && e.key !== 'PageUp') return;
    if (e.ctrlKey || e.metaKey || e.altKey || openDialog.peek()) return;
    e.preventDefault();
    e.stopPropagation();
    if (e.repeat) return;

    const direction = e.key === 'PageDown' ? 1 : -1;
    if (turnGuide(direction) !== null) return;

    if (captions.value.length > 0 || hasLeftStory.value) void turnCaption(direction);
    else void (direction > 0 ? nextStep() : jumpTo(true));
  };
  addEventListener('keydown', onKey, true);
  return () => removeEventListener('keydown', onKey, true);
}

function toggleClient(): void {
  if (shown.value.includes('client')) closePanel('client');
  else focusRequestField({});
}

const faster = (direction: 1 | -1) => () =>
  playControls.choose(neighbouringSpeed(playControls.speed.value, direction));

export function PresenterBar({ tools }: { tools: ComponentChildren }) {
  useLayoutEffect(followClicker, []);
  return (
    <>
      <PresenterHead>{tools}</PresenterHead>
      <Controls />
    </>
  );
}

function Controls() {
  return (
    <footer class="presenter" aria-label="Presenter" data-region tabIndex={-1}>
      <Clock />
      <div class="presenter-group">
        <Buttons />
        <button
          title="Play to the next scripted action, caption or lesson step (N); press again to jump there"
          onClick={() => void nextStep()}
        >
          Next
        </button>
      </div>
      <div class="presenter-group" role="group" aria-label="Speed">
        <button class="square" aria-label="Slower" title="Slower (−)" onClick={faster(-1)}>
          −
        </button>
        <span class="presenter-speed">
          {playControls.isGuided.value && !playback.value ? 'Guided' : `${speedName(speed.value)}×`}
        </span>
        <button class="square" aria-label="Faster" title="Faster (+)" onClick={faster(1)}>
          +
        </button>
      </div>
      <div class="presenter-group" role="group" aria-label="Election timers">
        <button
          title="Fire all election timers at once, which splits the vote if there is no leader (A)"
          onClick={() => void act({ do: 'align_timers' })}
        >
          Align timers
        </button>
        <button
          title="Fire the election timers one by one (E)"
          onClick={() => void act({ do: 'spread_timers' })}
        >
          Spread timers
        </button>
      </div>
      <button aria-expanded={view.value === 'client'} title="Put or get a key (P)" onClick={toggleClient}>
        Client
      </button>
      <button class="quiet presenter-exit" title="Leave presenter mode (Z or Esc)" onClick={leavePresenter}>
        <Icon name="close" />
        Exit
      </button>
    </footer>
  );
}
