/** The times in which a run had a leader, as colored bands under the timeline's marks. */
import { MARK, MARKED } from '../../engine/protocol/marks';
import type { BranchView } from '../../engine/protocol/protocol';
import { captions } from '../../state/controls/captions';
import { colours } from '../../ui/format';
import { termBands, type TermBand } from './scale';

/** In px. */
const LETTER_WIDTH = 6.5;
const MARK_REACH = 7;

/** `all` is the duration that the whole timeline spans, in µs. `width` is the timeline's width, in px. */
export function Terms({ branch, all, width }: { branch: BranchView; all: number; width: number }) {
  const { marks, leaderships = [], actions, end } = branch;
  const times = [...actions, ...captions.value].flatMap(({ at }) => at ?? []);

  // `marks` is a flat array with `MARK.STRIDE` numbers per mark. Labels avoid every mark but a stall, which is only a
  // line along the bottom edge.
  for (let offset = 0; offset < marks.length; offset += MARK.STRIDE) {
    if (marks[offset + MARK.WHAT] !== MARKED.STALL) times.push(marks[offset + MARK.AT]!);
  }

  const placeOf = (time: number) => Math.round((time / all) * width);
  const taken = [...new Set(times.map(placeOf))].sort((a, b) => a - b);

  return termBands(leaderships, all, width).map((band) => {
    const label = labelOf(band, taken, placeOf(end));
    const place = { left: `${band.left}px`, width: `${band.width}px`, textIndent: `${label?.indent ?? 0}px` };
    return (
      <b
        key={band.left}
        class="term-band"
        data-label={label?.text}
        style={{ ...colours(band.term), ...place }}
      />
    );
  });
}

/** "term 2", or else "2", in the first gap between marks that has room for it. */
function labelOf({ term, left, width }: TermBand, taken: number[], end: number) {
  const right = Math.min(left + width, end);
  const edges = [left, ...taken.filter((x) => x > left && x < right), right];

  for (const text of [`term ${term}`, String(term)]) {
    const needed = text.length * LETTER_WIDTH + 2 * MARK_REACH;
    const start = edges.find((x, nth) => (edges[nth + 1] ?? x) - x >= needed);
    if (start !== undefined) return { text, indent: start - left + MARK_REACH };
  }
  return undefined;
}
