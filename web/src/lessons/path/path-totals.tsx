/** The one measure of progress on the path. It is full when all that the chapters require is done. */
import { addStyles } from '../../add-styles';
import { CORE } from '../../site/catalog';
import { hasMark } from './chapter-progress';
import css from './path-totals.css?inline';

addStyles(css);

export function PathTotals() {
  const done = CORE.filter(hasMark).length;

  return (
    <p class="path-totals">
      <progress aria-label="Chapters done" value={done} max={CORE.length} />
      {`${done} of ${CORE.length} chapters done`}
    </p>
  );
}
