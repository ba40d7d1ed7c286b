/** A place in the program as a link that opens the editor there. */
import { addStyles } from '../../../src/add-styles';
import type { SourceLocation } from '../../../src/engine/playback/events';
import type { Origin } from '../../../src/engine/playback/origins';
import { closePanel, shown } from '../../../src/panels/layout/open-panels';
import { room } from '../../../src/state/browser/screen-size';
import { protocolOf } from '../../protocols/protocols';
import { placeName } from '../../../src/ui/format';
import { draft } from '../draft';
import { openProgram } from '../open';
import { showLine } from '../panes';
import { closeWalkAt, isEdited, walkFrom } from './walk';
import css from './place.css?inline';

addStyles(css);

interface Props {
  place: SourceLocation;
  /** The step of the run on the stage in which the line ran. The editor then walks through it. */
  step?: Origin['step'] | undefined;
  /** Leaves out the callers. */
  alone?: boolean;
  /** Gives each call a row, with its line of code. The draft has to be the code that ran. */
  quotes?: boolean;
}

/** "replica.py:239 in commit, from replica.py:213 in advance_commit" */
export function PlaceLink({ place, step, alone = false, quotes = false }: Props) {
  // The call that starts the program tells nothing.
  const callers = alone ? [] : (place.callers ?? []).filter((caller) => caller.function !== '<module>');
  return (
    <span class={quotes ? 'place quoted' : 'place'}>
      {[place, ...callers].map((one, nth) => (
        <span key={nth}>
          {nth > 0 ? ' ' : null}
          <span>
            {nth > 0 ? 'from ' : null}
            {Object.hasOwn(draft.value?.files ?? {}, one.file) ? (
              <button
                class="go"
                title="Show this line in the editor"
                onClick={() => openAt({ place, step }, nth > 0 ? one : undefined)}
              >
                <code>{placeName(one)}</code>
              </button>
            ) : (
              <code>{placeName(one)}</code>
            )}
            {nth < callers.length && !quotes ? ',' : null}
          </span>
          {quotes ? <samp> {textAt(one)}</samp> : null}
        </span>
      ))}
    </span>
  );
}

const textAt = ({ file, line }: SourceLocation): string | undefined =>
  draft.value?.files[file]?.split(/\r\n?|\n/)[line - 1]?.trim();

/** Opens the editor at a place, or at one of its callers. */
export function openAt({ place, step }: Props, caller?: SourceLocation): void {
  const { file, line } = caller ?? place;
  // On a smaller page, a panel hides the editor.
  if (room.peek() !== 'wide') for (const panel of shown.peek()) closePanel(panel);
  openProgram();
  showLine({ file, line });
  if (step && !isEdited(file) && protocolOf(draft.peek()).canWalk) void walkFrom({ place, step }, caller);
  else closeWalkAt({ file, line });
}
