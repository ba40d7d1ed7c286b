/** What the workbench adds to the stage: the variables that each replica last changed, and notes on a missing or outdated run. */
import { addStyles } from '../../src/add-styles';
import { isTimer } from '../../src/engine/playback/variables';
import { variablesAt } from '../../src/engine/playback/views';
import { isInsideRing, nearestFirst, placesAround } from '../../src/stage/labels/label-places';
import { layOutLabels, outlinesOf, trayOutlines } from '../../src/stage/layout/label-layout';
import { stageLayout } from '../../src/stage/view/stage-view';
import { placedLabels } from '../../src/stage/view/late-parts';
import { changedFrame } from '../../src/state/run/paced-frame';
import { isStageEmpty } from '../../src/panels/layout/workbench';
import { Icon } from '../../src/ui/icons';
import css from './beside.css?inline';
import { draft } from './draft';
import { isOutdated, onStage, run, starting } from './running';
import { briefly } from './variables';

addStyles(css);

const MAX_SHOWN = 3;
/** The height of a line, in CSS pixels. */
const LINE = 16;
/** A list needs this much room, in CSS pixels. */
const NARROWEST = 110;
const WIDEST = 190;
/** Around smaller circles the lists would cover their neighbours. */
const SMALLEST = 26;

export const OutdatedRun = () =>
  isOutdated.value ? <p class="hint outdated-run">This run used an earlier version of your code.</p> : null;

export const OnStage = () => (isStageEmpty.value ? <EmptyStage /> : <BesideReplicas />);

/** The places of five replicas, around the origin. */
const RING = [0, 1, 2, 3, 4].map((nth) => (nth * 2 * Math.PI) / 5);

function EmptyStage() {
  const program = draft.value;
  if (program === null) return null;
  const hasBug = program.test?.fault !== undefined;
  return (
    <div class="empty-stage">
      <svg width="132" height="124" viewBox="-66 -66 132 124" aria-hidden="true">
        {RING.map((angle) => (
          <circle key={angle} cx={48 * Math.sin(angle)} cy={-48 * Math.cos(angle)} r="16" />
        ))}
      </svg>
      <b>
        {program.main} is {starting.value ? 'starting' : 'not running'}
      </b>
      <p>
        {hasBug
          ? 'Your replicas will appear here, just before the bug.'
          : 'Your replicas and their messages will appear here.'}
      </p>
      <button disabled={starting.value} onClick={() => void run()}>
        <Icon name="play" />
        {hasBug ? 'Replay the bug' : 'Start the replicas'}
      </button>
    </div>
  );
}

function BesideReplicas() {
  const [playbackIndex, layout, frame] = [
    onStage.value?.player.playbackIndex,
    stageLayout.value,
    changedFrame.value,
  ];
  if (!playbackIndex || !layout || layout.radius < SMALLEST || !frame) return null;
  const { now } = frame;
  const taken = [...(placedLabels.value?.taken ?? [])];
  const replicaStates = playbackIndex.replicaStatesAt(now);
  const middle = layout.replicas[0]!.x;
  return (
    <div class="beside" aria-hidden="true">
      {layout.replicas.map(({ x, y }, row) => {
        const { variables, last } = variablesAt(playbackIndex, row, now, (change) => !isTimer(change));
        // The log has its tray, and its count here would include a placeholder.
        const log = playbackIndex.interpreters[row]?.meanings.log;
        const changed = [...variables.values()].filter(
          ({ name }) => name !== log && last.changes.some((one) => one.name === name),
        );
        const isLeft = x < middle - 1;
        const lines = Math.min(MAX_SHOWN, changed.length);
        if (lines === 0 || replicaStates[row]?.downSince !== undefined) return null;

        const outline = trayOutlines(layout)[row] ?? outlinesOf(layout)[row]!;
        const boxes = [WIDEST, NARROWEST].flatMap((width) => {
          const around = placesAround(outline, { width, height: lines * LINE }, [6, 18, 30, 42], layout);
          const outside = around.filter((box) => !isInsideRing(box, layout));
          return nearestFirst(outside, { x: isLeft ? x - width : x, y });
        });
        // The store and the votes say more, and the variables also have a tab of their own.
        const [place] = layOutLabels([{ importance: 0, owners: [row], places: () => boxes }], layout, taken);
        if (!place) return null;

        taken.push(place);
        return (
          <div
            key={row}
            style={{
              top: `${place.y}px`,
              maxWidth: `${place.width}px`,
              [isLeft ? 'right' : 'left']: `${isLeft ? layout.width - place.x - place.width : place.x}px`,
            }}
          >
            {changed.slice(0, lines).map((variable) => (
              <p key={variable.name}>
                {variable.name.replace(/.*\./, '')} <b>{briefly(variable, replicaStates[row]?.role)}</b>
              </p>
            ))}
          </div>
        );
      })}
    </div>
  );
}
