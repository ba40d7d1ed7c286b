/** How much room a history needs. This follows from all requests of the run, so the stage stays put while it plays. */
import { computed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { Action } from '../../engine/protocol/protocol';
import { isTestFile } from '../../files/test-file';
import { isLinkUnchanged, linkedRun } from '../../state/run/linked-run';
import { past } from '../../state/inquiries/recording';
import { actions, can, playback, playing, runsSeen, scenarioText, settings } from '../../state/run/run';
import { embedded } from '../../state/browser/storage';
import { room } from '../../state/browser/screen-size';
import { shown } from '../layout/open-panels';
import { SMALLEST, type BarSize } from './bar-size';
import { AXIS } from './picture';
import { laneHeightOf, PADDING } from './rows';

type ScriptedAction = Action & { at_ms: number };

const MAX_SHORT_HISTORY = 12;

/** When the reader sends more requests, the panel grows by this many lanes at a time. */
const MORE_LANES = 4;

/** The height of the heading, the verdict and the status line together, and that of each further line, in rem. */
const TEXT_HEIGHT = 5.6875;
const NOTE_HEIGHT = 1.75;
const STATUS_HEIGHT = 1.75;

/** The scenario's own actions. Null if it has a load from the start. */
const script = computed((): ScriptedAction[] | null => {
  const text = scenarioText.value;
  if (text === null || isTestFile(text)) return null;

  // The core has accepted the text. `trim` removes a byte order mark.
  const scenario = JSON.parse(text.trim()) as {
    actions?: ScriptedAction[];
    workload?: { rate?: number; course?: object };
  };
  return scenario.workload?.rate || scenario.workload?.course ? null : (scenario.actions ?? []);
});

/** How many requests the whole run has. Infinity if that is unknown. */
const requestCount = computed((): number => {
  if (playback.value) return can('act') ? Infinity : (past.value?.operations.length ?? Infinity);
  if (!script.value) return Infinity;

  const scriptEnd = actions.value.find(({ endsScript }) => endsScript)?.at ?? Infinity;
  const all = [
    ...script.value.filter(({ at_ms }) => at_ms * 1000 <= scriptEnd),
    ...actions.value.map(({ action }) => action),
  ];
  if (all.some((action) => action.do === 'tune' && action.workload?.rate)) return Infinity;
  return all.filter((action) => action.do === 'request').length;
});

export const isShort = computed(
  () => Math.max(requestCount.value, past.value?.operations.length ?? 0) <= MAX_SHORT_HISTORY,
);

/** Larger sizes for a short history, each with the most requests for which it leaves the stage enough height. */
const LINK_SIZES = [
  { maxRequests: 6, size: { scale: 1.4, lines: 1 } },
  { maxRequests: 9, size: { scale: 1.2, lines: 1 } },
] as const;

/** A short history's panel takes its height from the bars. They are larger in a link, where they are the main picture. */
export const shortSize = computed((): BarSize => {
  if (!linkedRun.value || embedded) return SMALLEST;

  // The reader's own requests must not change the size.
  const ofLink = linkedRun.value.actions.filter(({ action }) => action.do === 'request').length;
  if (ofLink === 0 || script.value?.length !== 0) return SMALLEST;

  // In a narrower window, the largest text would push most labels below their bars.
  const sizes = room.value === 'wide' ? LINK_SIZES : LINK_SIZES.slice(1);
  return sizes.find(({ maxRequests }) => ofLink <= maxRequests)?.size ?? SMALLEST;
});

const clientCount = computed(() => playback.value?.header.clients?.length ?? settings.value?.clients ?? 1);

const noteCount = computed(() => {
  const { stalls = [], notes = [] } = past.value ?? {};
  return Math.min(stalls.length, 1) + notes.length;
});

const hasFailed = computed(() => past.value?.report.verdict === 'not linearizable');

const isWithinLink = computed(
  () => isLinkUnchanged.value && (past.value?.at ?? 0) <= linkedRun.value!.moment.now,
);

/** The lines that follow the verdict's first one: how many the text needs, and how many it gets. */
function useExtraLines(): { needed: number; given: number } {
  const isNarrow = room.value !== 'wide' || shown.value.length > 0;
  const needed = noteCount.value + Number(isNarrow || hasFailed.value);
  const kept = useMemo(() => ({ lines: needed, hasPlayed: false }), [runsSeen.value, isNarrow]);
  kept.hasPlayed ||= playing.value;

  // A link keeps the height that it had before it played. Other runs give a note's room back at the next pause.
  const isFixed = kept.hasPlayed && isWithinLink.value;
  if (!isFixed) kept.lines = Math.max(needed, playing.value ? kept.lines : 0);

  return { needed, given: kept.lines };
}

interface PanelSize {
  /** In CSS. */
  height: string;
  /** What the chart and the status line need of it. If the text above them wraps, the panel grows. */
  bodyHeight: string;
  /** Whether the verdict and the notes must share one line. */
  isCrowded: boolean;
}

/** Undefined for a long history, which takes all the room that it may. `labelLines` is in pixels. */
export function usePanelSize(labelLines: number): PanelSize | undefined {
  const requests = requestCount.value;
  const firstLanes = useMemo(() => requests || MORE_LANES, [runsSeen.value, isShort.value]);
  const { needed, given } = useExtraLines();

  // An embed's author has chosen its size.
  if (!isShort.value || embedded) return undefined;

  const addedLanes = Math.ceil(Math.max(requests - firstLanes, 0) / MORE_LANES) * MORE_LANES;
  const lanes = Math.min(firstLanes + addedLanes, MAX_SHORT_HISTORY);
  const chart =
    AXIS.height + lanes * laneHeightOf(shortSize.value, true) + Math.min(clientCount.value, lanes) * PADDING;
  return {
    height: `min(${TEXT_HEIGHT + given * NOTE_HEIGHT}rem + ${chart}px, 50dvh)`,
    bodyHeight: `calc(${STATUS_HEIGHT}rem + ${chart + labelLines}px)`,
    // A phone's sheet has its own height.
    isCrowded: needed > given && room.value !== 'phone',
  };
}
