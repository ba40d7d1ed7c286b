/** A comparison as a link, a CSV file and a picture. */
import { render } from 'preact';
import {
  caveatOf,
  metricTable,
  metricToShow,
  notModeledLines,
  raftSentence,
  runTable,
  variantLabels,
} from '../../engine/jobs/compare';
import { BYTE_ORDER_MARK, csvOf } from '../../grading/csv';
import { compareFragment } from '../../share/compare-link';
import { MAX_LINK_LENGTH } from '../../share/link';
import { notify } from '../../state/browser/notices';
import { copied, copyByHand } from '../../ui/clipboard';
import { addColorProbe } from '../../ui/color-probe';
import { download, fileName, renderPng } from '../../ui/download';
import { plural } from '../../ui/format';
import { axisText, colorClass, Plot } from './chart';
import { curvesOf } from './curves';
import { measure, request, type Result } from './state';

/** Null if there is no comparison, or if it is too long for a link. */
export async function fragmentNow(): Promise<string | null> {
  if (request.value === null) return null;

  const fragment = await compareFragment({ ...request.value, measure: measure.value });
  return fragment.length <= MAX_LINK_LENGTH ? fragment : null;
}

export async function copyLink(): Promise<void> {
  const made = fragmentNow().then((fragment) => fragment && location.href.split('#')[0]! + fragment);
  const isCopied = await copied(made);
  const link = await made;

  if (link === null)
    notify('This run has too many actions for a link. Use Share to save it as a file.', 'bad');
  else if (isCopied) notify('The link to this comparison was copied.', 'good');
  else copyByHand('The link to this comparison', link);
}

const nameOf = ({ plan }: Result): string => `${fileName(plan.title, 'run')}-comparison`;

export function saveCsv(result: Result): void {
  download(`${nameOf(result)}.csv`, 'text/csv', BYTE_ORDER_MARK + csvOf(runTable(result)));
}

const WIDTH = 840;
const MARGIN = 28;
const PLOT_TOP = 76;
const PLOT_HEIGHT = 320;
const ROW = 22;
const MAX_ACTIONS = 6;

/** A picture has no style sheet, so it gets these as attributes. */
const STYLES = [
  'fill',
  'stroke',
  'stroke-width',
  'stroke-linejoin',
  'paint-order',
  'font-size',
  'font-weight',
];

export async function savePicture(result: Result): Promise<void> {
  const holder = addColorProbe();
  render(<Picture result={result} />, holder);

  const svg = holder.querySelector('svg')!;
  for (const element of svg.querySelectorAll('*')) {
    const style = getComputedStyle(element);
    for (const name of STYLES) element.setAttribute(name, style.getPropertyValue(name));
  }
  const picture = {
    width: WIDTH,
    height: Number(svg.getAttribute('height')),
    text: new XMLSerializer().serializeToString(svg),
  };
  render(null, holder);
  holder.remove();

  download(`${nameOf(result)}.png`, 'image/png', await renderPng(picture));
}

/** The chart with its table, and with all that a reader needs to judge it. */
function Picture({ result }: { result: Result }) {
  const { plan, summary, runs } = result;
  const metric = metricToShow(result, measure.peek());
  const curves = curvesOf(result, metric, WIDTH - 2 * MARGIN, PLOT_HEIGHT);
  const table = metricTable(result, metric);

  const actions = plan.actions.slice(0, MAX_ACTIONS);
  if (plan.actions.length > MAX_ACTIONS)
    actions.push(`And ${plural(plan.actions.length - MAX_ACTIONS, 'more action')}.`);
  if (plan.left_out.length > 0)
    actions.push(`${plural(plan.left_out.length, 'action')} could not be repeated.`);

  const notes = [
    ...summary.flagged.map(({ text }) => text),
    ...summary.warnings.map(({ text }) => text),
    ...notModeledLines(plan),
    metric.chance,
    [`${plural(runs.length / plan.variants.length, 'seed')}.`, plan.setup, ...actions, ...plan.notes].join(
      ' ',
    ),
    `Simulated with Raft Playground. ${raftSentence(plan)} ${caveatOf(result)}`,
  ].flatMap((note) => note.match(/\S.{0,112}(?=\s|$)/g) ?? []);

  const tableTop = PLOT_TOP + PLOT_HEIGHT + 30;
  const notesTop = tableTop + table.length * ROW + 14;
  const height = notesTop + notes.length * 18 + 10;

  return (
    <svg class="compare-plot" width={WIDTH} height={height} font-family="system-ui, sans-serif">
      <rect width={WIDTH} height={height} />
      <text class="picture-title" x={MARGIN} y={38}>
        {[metric.label, plan.varies].filter(Boolean).join(' · ')}
      </text>
      <text x={MARGIN} y={60}>
        {[plan.title, axisText(curves)].filter(Boolean).join(' · ')}
      </text>
      <g transform={`translate(${MARGIN} ${PLOT_TOP})`}>
        <Plot curves={curves} labels={variantLabels(result)} unit={metric.unit} />
      </g>
      {table.map((cells, row) =>
        cells.map((cell, column) => (
          <text
            key={`${row} ${column}`}
            class={row === 0 ? '' : `curve-label ${colorClass(row - 1)}`}
            x={column === 0 ? MARGIN : 224 + 140 * column}
            y={tableTop + row * ROW}
            text-anchor={column === 0 ? 'start' : 'end'}
          >
            {cell}
          </text>
        )),
      )}
      {notes.map((note, row) => (
        <text key={row} x={MARGIN} y={notesTop + row * 18}>
          {note}
        </text>
      ))}
    </svg>
  );
}
