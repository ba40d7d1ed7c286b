/** A place in the code of a recorded test, as a link that opens the file there. */
import { batch } from '@preact/signals';
import type { SourceLocation } from '../../../src/engine/playback/events';
import { placeName } from '../../../src/ui/format';
import { closePanel, shown } from '../../../src/panels/layout/open-panels';
import { room } from '../../../src/state/browser/screen-size';
import { showCode, shownTest } from './shown';

function showLine(place: SourceLocation): void {
  batch(() => {
    // On a smaller page, a panel hides the code.
    if (room.peek() !== 'wide') for (const panel of shown.peek()) closePanel(panel);
    shownTest.peek()?.openPanel();
    showCode(place);
  });
}

/** With `alone`, the callers are left out. */
export function CodeLink({ place, alone = false }: { place: SourceLocation; alone?: boolean }) {
  const files = shownTest.value?.test.files ?? {};
  const frames = [place, ...(alone ? [] : (place.callers ?? []))];
  return (
    <span class="code-link">
      {frames.map((frame, nth) => (
        <span key={nth}>
          {nth > 0 ? ', from ' : null}
          {Object.hasOwn(files, frame.file) ? (
            <button class="go" title="Show this line" onClick={() => showLine(frame)}>
              <code>{placeName(frame)}</code>
            </button>
          ) : (
            <code>{placeName(frame)}</code>
          )}
        </span>
      ))}
    </span>
  );
}
