/** The embedded page: shows the panels that its URL names, sized to its iframe. */
import { useSignalEffect } from '@preact/signals';
import { render } from 'preact';
import { addStyles } from '../add-styles';
import { Toolbar } from '../app/stage-area/toolbar';
import { ViewSwitch } from '../stage/view/view-switch';
import { openDialog } from '../ui/dialogs';
import { onDemand } from '../ui/on-demand';
import { MIN_RING_HEIGHT, minTableHeight } from './min-height';
import { Announcer } from '../panels/page/announcer';
import { SeekProgress } from '../panels/timeline/seek-progress';
import { Notices } from '../ui/notices';
import { PlayControlsBar } from '../panels/timeline/play-controls';
import { ViolationBanner } from '../app/stage-area/commentary';
import { showEmbeddedParts } from '../state/controls/view-choice';
import { StageArea } from '../app/stage-area/stage-area';
import { lastMove, play, type Move } from '../state/run/run';
import { question } from '../state/run/selection';
import { applyTheme, chooseTheme } from '../state/browser/theme';
import css from './embed.css?inline';
import { parametersOf, type Panel, type Parameters } from './parameters';
import { panelNamed } from '../app/page/panels';
import { speakSteps } from '../app/screen-reader/spoken-steps';
import { keepFocus } from '../ui/focus';
import { takeDroppedFiles } from '../site/progress-drop';
import { notify } from '../state/browser/notices';
import { lastDownload } from '../ui/download';
import { submitFormsInSandbox } from '../ui/sandboxed-forms';
import { WholePage } from './whole-page';

addStyles(css);

const Dialogs = onDemand(() => import('../app/page/dialogs').then((m) => m.Dialogs));

/** Beside the stage where there is room, else below it. */
const SIDE = ['inspector', 'events', 'client'] as const;
const BELOW = ['diagram', 'history'] as const;

export function show(root: HTMLElement): void {
  const { panels, theme: asked, wrong } = parametersOf(location.search);
  chooseTheme(asked);
  showEmbeddedParts({ hasStage: panels.includes('stage'), hasLogs: panels.includes('logs') });
  root.classList.add('embed');
  root.dataset['sentence'] = String(panels.includes('sentence'));
  keepFocus();
  speakSteps();
  submitFormsInSandbox();
  // An embed opens no files, and the browser must not leave the page for one.
  takeDroppedFiles(() => undefined);
  lastMove.subscribe(playAfterAction);
  lastDownload.subscribe(offerInNewTab);
  render(<Embed panels={panels} wrong={wrong} />, root);
}

/** A `sandbox` without `allow-downloads` blocks the download silently, but lets the file open in a tab. */
function offerInNewTab(saved: typeof lastDownload.value): void {
  if (saved === null) return;

  const press = (): void => void open(URL.createObjectURL(saved.file), '_blank');
  notify(`If ${saved.name} was not downloaded, the page around this frame blocks downloads.`, 'info', {
    text: 'Open it in a new tab',
    press,
  });
}

/** A copied run starts paused, and its embed may have no Play button. */
function playAfterAction(move: Move | null): void {
  if (move?.by !== 'act') return;

  // The run pauses to show a violation.
  const breaksInvariant = move.after.violation !== null && move.before.violation === null;
  if (!breaksInvariant) play();
}

function Embed({ panels, wrong }: Pick<Parameters, 'panels' | 'wrong'>) {
  useSignalEffect(applyTheme);
  // A "why?" question opens the inspector for its answer, even if the URL does not list that panel.
  const answers = question.value !== null;
  const has = (panel: Panel) => panels.includes(panel) || (panel === 'inspector' && answers);
  // A stage shows the logs itself, as a table.
  const hasStage = has('stage') || has('logs');
  const minHeight = has('logs') ? minTableHeight.value : MIN_RING_HEIGHT;
  const below = BELOW.filter(has);
  const side = SIDE.filter(has);
  return (
    <>
      {wrong.map((why) => (
        <p key={why} class="embed-wrong" role="alert">
          {why}
        </p>
      ))}
      {hasStage ? null : <ViolationBanner />}
      <div class="embed-body" data-side={side.length > 0}>
        <div class="embed-main" style={{ '--least-embedded-stage': `${minHeight}px` }}>
          {hasStage ? <EmbeddedStage panels={panels} /> : null}
          {below.map(panelNamed)}
        </div>
        {side.length > 0 ? (
          <aside class="embed-side" aria-label="Details">
            {side.map(panelNamed)}
          </aside>
        ) : null}
      </div>
      {has('transport') ? <PlayControlsBar /> : null}
      {hasStage ? null : <WholePage />}
      {hasStage ? null : <Notices />}
      {openDialog.value ? <Dialogs /> : null}
      <Announcer />
      <SeekProgress />
    </>
  );
}

function EmbeddedStage({ panels }: Pick<Parameters, 'panels'>) {
  const hasToolbar = panels.includes('toolbar');
  const hasSwitch = panels.includes('stage') && panels.includes('logs');
  if (!hasToolbar && !hasSwitch) {
    return (
      <StageArea>
        <WholePage />
      </StageArea>
    );
  }

  const bar = (
    <div class="embed-bar">
      {hasToolbar && (
        <div class="toolbar">
          <Toolbar hasField={!panels.includes('client')} />
        </div>
      )}
      {hasSwitch && <ViewSwitch />}
      <WholePage />
    </div>
  );
  return <StageArea bar={bar}>{null}</StageArea>;
}
