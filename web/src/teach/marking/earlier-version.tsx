/** Says that an answer was graded by an earlier version of its task, and shows that version's text if it differs. */
import type { Item } from '../../grading/class/marks/items';
import { objectIn } from '../../state/browser/saved-work';
import { earlierTexts } from '../assignment/graded-assignment';
import { textOfExercise } from '../submissions/class-table-state';

export const earlierTextOf = (item?: Item): string | undefined =>
  item?.earlier === undefined ? undefined : earlierTexts.value[item.earlier];

export function EarlierVersion({ of }: { of: Item }) {
  const earlier = earlierTextOf(of);
  if (earlier === undefined) return null;

  const { id, text } = objectIn(earlier);
  const current = objectIn(textOfExercise(String(id)) ?? null)['text'];
  if (typeof text !== 'string' || text === current) return <span class="quiet-text">Earlier version</span>;

  return (
    <details class="earlier-text">
      <summary>Earlier version, with another text</summary>
      <pre>{text.replace(/^```.*\n?/gm, '')}</pre>
    </details>
  );
}
