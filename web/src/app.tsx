/** The page. The stage comes first, and everything around it follows once the cluster runs. */
import { useSignalEffect } from '@preact/signals';
import { Header } from './app/page/header';
import { inStory } from './state/places/introduction';
import { StageArea } from './app/stage-area/stage-area';
import { openDialog, openPlace } from './ui/dialogs';
import { Loading } from './ui/loading';
import { onDemand } from './ui/on-demand';
import { isPlaceLoading } from './state/run/loading';
import { onceRunning } from './state/run/run';
import { hasRunControls } from './state/controls/run-controls';
import { applyTheme } from './state/browser/theme';

const RunBar = onDemand(() => import('./app/stage-area/run-bar').then((m) => m.RunBar), onceRunning);
const Toolbar = onDemand(() => import('./app/stage-area/toolbar').then((m) => m.Toolbar), onceRunning);
const Panels = onDemand(() => import('./app/page/panels').then((m) => m.Panels), onceRunning);
const PlayControlsBar = onDemand(
  () => import('./panels/timeline/play-controls').then((m) => m.PlayControlsBar),
  onceRunning,
);
const Globals = onDemand(
  () => import('./app/page/globals').then((m) => m.Globals),
  onceRunning,
  PendingPlace,
);
const Dialogs = onDemand(() => import('./app/page/dialogs').then((m) => m.Dialogs));

export function App() {
  useSignalEffect(applyTheme);
  return (
    <>
      <a class="skip" href="#stage">
        Skip to the stage
      </a>
      <Header />
      <StageArea
        bar={
          <div class="run-bar">
            <RunBar />
          </div>
        }
      >
        {inStory.value ? null : (
          <div class={hasRunControls.value ? 'toolbar has-run-controls' : 'toolbar'}>
            <Toolbar />
          </div>
        )}
      </StageArea>
      <Panels />
      <PlayControlsBar allowsChart={!inStory.value} />
      {openDialog.value ? <Dialogs /> : null}
      <Globals />
      <PendingAddress />
    </>
  );
}

function PendingAddress() {
  return isPlaceLoading.value ? <LoadingCover /> : null;
}

/** `Globals` shows the places, and may arrive after the address has opened one. */
function PendingPlace() {
  return openPlace.value && !isPlaceLoading.value ? <LoadingCover /> : null;
}

function LoadingCover() {
  return (
    <div class="loading-cover">
      <Loading />
    </div>
  );
}
