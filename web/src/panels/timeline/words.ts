/** Describes what a time line shows. This needs the words for every action, so a first visit does not load it. */
import type { CaptionMoment } from '../../engine/protocol/find-protocol';
import { MARK, MARKED } from '../../engine/protocol/marks';
import type { BranchView } from '../../engine/protocol/protocol';
import { actionText } from '../../engine/words/describe-action';
import { styleOf } from './scale';

/** Describes the nearest mark, action or caption within `within` µs. */
export function nearest(
  branch: BranchView,
  at: number,
  within: number,
  captions: readonly CaptionMoment[] = [],
): string | null {
  const found: { far: number; name: string }[] = [];
  const { marks, actions } = branch;
  for (let mark = 0; mark < marks.length; mark += MARK.STRIDE) {
    const [what, from, until] = [marks[mark]!, marks[mark + MARK.AT]!, marks[mark + MARK.UNTIL]!];
    // Inside a stall, other marks take priority.
    const far = at < from ? from - at : at > until ? at - until : what === MARKED.STALL ? within : 0;
    const term = marks[mark + MARK.TERM];
    found.push({ far, name: `${styleOf(what)?.name ?? ''}${term ? ` for term ${term}` : ''}` });
  }
  for (const { at: done, action } of actions) {
    found.push({ far: Math.abs(done - at), name: `you: ${actionText(action)}` });
  }
  for (const caption of captions) {
    if (caption.at !== null) found.push({ far: Math.abs(caption.at - at), name: caption.text });
  }
  const near = found.filter(({ far }) => far <= within);
  return near.toSorted((one, other) => one.far - other.far)[0]?.name ?? null;
}

export function firstDifference(
  one: BranchView,
  other: BranchView,
): { at: number; one: string | null; other: string | null } | null {
  const max = Math.max(one.actions.length, other.actions.length);
  for (let nth = 0; nth < max; nth++) {
    const [a, b] = [one.actions[nth], other.actions[nth]];
    if (JSON.stringify(a) === JSON.stringify(b)) continue;
    const at = Math.min(a?.at ?? Infinity, b?.at ?? Infinity);
    return {
      at,
      one: a?.at === at ? actionText(a.action) : null,
      other: b?.at === at ? actionText(b.action) : null,
    };
  }
  return null;
}
