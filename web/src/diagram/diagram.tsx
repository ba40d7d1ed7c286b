/** The space–time diagram: a line for each replica and client, and each message as an arrow from one to another. */
import { flightOf } from '../engine/protocol/packed';
import { stretch } from '../state/inquiries/diagram';
import { goingTo } from '../state/run/moment';
import { frame } from '../state/run/run';
import { addStyles } from '../add-styles';
import { ChartControls } from '../panels/page/chart-controls';
import { ms } from '../ui/format';
import { Chart } from './chart';
import css from './diagram.css?inline';
import { Legend } from './legend';
import { cursor, fit, follow, follows, pan, zoom, hasRolesOnly } from './view';
import { diagramSvg } from './svg';
import { describeArrow, sentence } from './descriptions';

addStyles(css);

export function Diagram() {
  return (
    <section
      class="logs-panel diagram"
      data-roles-only={hasRolesOnly.value}
      aria-label="Message diagram"
      data-region
      tabIndex={-1}
    >
      <header class="diagram-head">
        <h2 class="eyebrow">Message diagram</h2>
        <Legend />
        <Controls />
      </header>
      <Chart />
      <p class="diagram-told" role="status">
        {describeDiagram()}
      </p>
    </section>
  );
}

function Controls() {
  return (
    <ChartControls of="diagram" opens="0" zoom={zoom} pan={pan} fit={fit} picture={diagramSvg}>
      {follows.value ? null : (
        <button class="quiet" title="Show the current moment and follow the run" onClick={follow}>
          Follow
        </button>
      )}
    </ChartControls>
  );
}

function describeDiagram(): string {
  if (goingTo.value !== null) return `Going to ${ms(goingTo.value)} ms.`;
  const now = stretch.value;
  if (!now) return 'Reading the run…';
  if (!now.done) return `Reading the run: ${ms(now.upTo)} of ${ms(frame.peek()?.end ?? 0)} ms.`;
  if (now.cells.length > 0)
    return 'Too many messages to draw, so the bars show counts. Zoom in to see each one.';
  const at = cursor.value === null ? -1 : flightOf(now.arrows, cursor.value);
  if (at >= 0) return `${sentence(describeArrow(now, at))}.`;
  return 'Click an arrow or a bar to go to its start, or an arrowhead to go to its end.';
}
