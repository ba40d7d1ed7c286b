/** Folds and unfolds the chart. This is its only part that a first visit loads. */
import { computed, signal, useSignalEffect } from '@preact/signals';
import { actions, playback, settings } from '../../../state/run/run';
import { onDemand } from '../../../ui/on-demand';
import { room } from '../../../state/browser/screen-size';
import { isGuided } from '../../../state/places/activity-card';
import { bottomPanels, replaceBottomPanels } from '../../layout/open-panels';
import { Glyph } from '../parts';

const Chart = onDemand(() => import('./chart').then((m) => m.Chart));

const isOpen = signal(false);

/** Lessons and tours get no chart, and only our own replicas are measured. */
export const canShowChart = computed(() => !isGuided.value && playback.value === null);

const hasLoad = computed(() => (settings.value?.workload.rate ?? 0) > 0);

const hasBottomPanel = computed(() => room.value !== 'phone' && bottomPanels.value.length > 0);

/** In a shorter window the chart would squeeze the stage, so only the reader opens it there. In px. */
const MIN_HEIGHT = 600;
const MIN_HEIGHT_WITH_PANEL = 900;

// Zooming in or turning a phone can take the room away.
matchMedia(`(min-height: ${MIN_HEIGHT}px)`).addEventListener('change', () => {
  if (innerHeight < MIN_HEIGHT) isOpen.value = false;
});

export function toggleChart(): void {
  const opens = !isOpen.value;
  if (opens && hasBottomPanel.value && innerHeight < MIN_HEIGHT_WITH_PANEL) replaceBottomPanels([]);

  isOpen.value = opens;
}

const hasRoom = (): boolean => innerHeight >= (hasBottomPanel.value ? MIN_HEIGHT_WITH_PANEL : MIN_HEIGHT);

/** Shows the run's figures, unless the chart would squeeze the stage. */
export function unfoldChart(): void {
  if (hasRoom()) isOpen.value = true;
}

export function FoldedChart() {
  // Turning the load off leaves the chart open, so that its figures can still be read.
  useSignalEffect(() => {
    if (!hasRoom()) isOpen.value = false;
    else if (hasLoad.value) isOpen.value = true;
  });

  return isOpen.value ? <Chart /> : null;
}

export function ChartButton() {
  // The first screen stays calm. Until the reader acts, only the View menu opens the chart.
  if (!isOpen.value && !hasLoad.value && actions.value.length === 0) return <span class="chart-button" />;

  return (
    <button
      class="quiet square chart-button"
      aria-label="What clients see"
      aria-expanded={isOpen.value}
      title="What clients see: latency, outages and leaders"
      onClick={toggleChart}
    >
      <Glyph name="chart" />
    </button>
  );
}
