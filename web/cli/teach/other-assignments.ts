/** Sets aside the work for other assignments, as the page does, and says so. */
import { plural } from '../../src/engine/words/grammar';
import {
  forChosenAssignment,
  misplacedIn,
  type Separated,
} from '../../src/grading/class/submissions/chosen-assignment';
import type { Result } from '../../src/grading/results';
import { plain, warn } from '../output';
import { Failure } from '../status';

export function withOtherAssignmentsAside(
  results: readonly Result[],
  skipped: readonly Result[],
  wantsGrades: boolean,
): Separated {
  const everything = { results, skipped, aside: [] };

  // A shard sees only part of each download, so it leaves this to `merge`.
  if (results.some(({ shard }) => shard)) return everything;

  const graded = results.find(({ assignment }) => assignment)?.assignment?.names;
  const chosen = forChosenAssignment(results, skipped, graded);
  if (chosen.aside.length === 0) return chosen;

  const misplaced = misplacedIn(chosen, graded);
  const titles = new Set(chosen.aside.flatMap(({ made_for }) => made_for?.title ?? []));
  if (misplaced.length > 0) titles.delete(graded![0]!.title);
  const others = Array.from(titles, (title) => `"${title}"`).join(', ');

  if (chosen.results.length === 0) {
    // The check of a single upload must still report on it.
    if (!wantsGrades) return everything;
    throw new Failure(
      plain(`No totals were written: the submissions are for ${others}, and not for "${graded![0]!.title}"`),
    );
  }

  warn(plain(`Set aside: ${plural(chosen.aside.length, 'file')} for ${others}`));
  for (const path of misplaced)
    warn(
      plain(
        `${path} is for this assignment, but came in another one's download. To count it, unpack it and pass it by itself`,
      ),
    );
  return chosen;
}
