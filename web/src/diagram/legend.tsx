/** Explains the diagram's bars, arrows and signs. */
import { ARROW } from '../engine/protocol/diagram-protocol';
import { KIND } from '../engine/protocol/protocol';
import { grouped, termFill, type Shape } from '../stage/draw/shapes';
import { Shapes } from '../stage/draw/svg';
import { INKS, lookOf, type Look, type Sign } from '../stage/scene/message-kinds';
import { layerShapes, layersOf } from '../stage/messages/signs';
import { stretch } from '../state/inquiries/diagram';
import { scaleOf, SQUARE } from './signs';

/** A legend entry. */
type Mark = [look: string, d: string, means: string];

const BOX = 'M4 2h10v10H4z';

const BARS: Mark[] = [
  ['leader', 'M2 2h14v10H2z', 'leader'],
  ['candidate', 'M2 3h14v8H2z', 'candidate'],
  ['follower', 'M2 5h14v4H2z', 'follower'],
  ['down', 'M9 2v10', 'down'],
];

const WAITS: Mark = ['waits', 'M2 2h14v10H2z', 'waiting for disk'];

const ARROWS: Mark[] = [
  ['arrow', 'M2 2L15 11M15 11l-5 -0.5M15 11l-2 -4.5', 'arrives'],
  ['lost', 'M2 2L11 9M8 6l6 6m0 -6l-6 6', 'lost'],
];

/** Shown instead of the arrows' entries when there are too many arrows to draw. */
const SENT: Mark[] = [
  ['append', BOX, 'entries'],
  ['ok', BOX, 'answers'],
  ['beat', BOX, 'heartbeats'],
  ['vote', BOX, 'votes'],
  ['client', BOX, 'clients'],
  ['bad', BOX, 'lost'],
];

const CUT: Mark = ['cut', 'M2 1h14v12H2z', 'links cut'];

/** These are always listed, so that the legend keeps its height while the run plays. */
const USUAL_SIGNS: [Look, string][] = [
  [lookOf(KIND.HEARTBEAT), 'heartbeat'],
  [lookOf(KIND.APPEND), 'entries'],
  [lookOf(KIND.APPEND_ANSWER), 'accepted'],
  [lookOf(KIND.APPEND_ANSWER, 0), 'rejected'],
  [lookOf(KIND.REQUEST_VOTE), 'vote request'],
  [lookOf(KIND.VOTE), 'vote'],
  [lookOf(KIND.CLIENT_REQUEST), 'client'],
];

/** Each of these is listed while the diagram has one. */
const RARE_SIGNS = new Set<Sign>(['hollow-diamond', 'pre-vote-check', 'crown', 'hexagon']);

function signsIn(arrows: ArrayLike<number> = []): [Look, string][] {
  const signs = new Map(USUAL_SIGNS);
  for (let at = 0; at < arrows.length; at += ARROW.STRIDE) {
    const look = lookOf(arrows[at + ARROW.KIND]!);
    if (RARE_SIGNS.has(look.sign)) signs.set(look, look.name);
  }
  return [...signs];
}

function SignMark({ look }: { look: Look }) {
  const shape: Shape =
    look.sign === 'tiles'
      ? { kind: 'path', d: SQUARE.d, fill: INKS[look.colour] }
      : { ...grouped(layerShapes(layersOf(look))), scale: scaleOf(look.sign) };
  return (
    <svg width="14" height="12" viewBox="-8 -7 16 14" aria-hidden="true">
      <Shapes shapes={[shape]} />
    </svg>
  );
}

const itemOf = ([look, d, means]: Mark) => (
  <li key={look}>
    <svg class={`d-${look}`} width="16" height="12" viewBox="0 0 18 14" aria-hidden="true">
      <path d={d} />
    </svg>
    {means}
  </li>
);

const TERM_COLORS = [1, 2, 3].map((term, nth): Shape => ({
  kind: 'path',
  d: `M${6 * nth} 2h6v8h-6z`,
  fill: termFill(term),
}));

export function Legend() {
  const dense = (stretch.value?.cells.length ?? 0) > 0;
  const waits = (stretch.value?.waits.length ?? 0) > 0;
  const signs = dense ? [] : signsIn(stretch.value?.arrows);
  return (
    <ul class="diagram-legend" aria-label="Diagram legend">
      {[...BARS, ...(waits ? [WAITS] : [])].map(itemOf)}
      <li>
        <svg width="18" height="12" aria-hidden="true">
          <Shapes shapes={TERM_COLORS} />
        </svg>
        bar color = term
      </li>
      {[...(dense ? SENT : ARROWS), CUT].map(itemOf)}
      {signs.map(([look, means]) => (
        <li key={means}>
          <SignMark look={look} />
          {means}
        </li>
      ))}
    </ul>
  );
}
