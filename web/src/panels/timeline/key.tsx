/** What the marks on the time line mean: a native popover above it. */
import { Glyph } from './parts';
import { explained } from './scale';

/** As high as the line. */
const SIZE = 24;

export function Key() {
  return (
    <>
      <button
        class="quiet square key"
        popovertarget="time-key"
        aria-label="Marks on the time line"
        title="What the marks on the time line mean"
      >
        <Glyph name="key" />
      </button>
      <ul id="time-key" popover="auto" class="time-key" aria-label="Marks on the time line">
        {explained(SIZE).map(({ look, path, name }) => (
          <li key={look}>
            <svg class="marks" width={SIZE} height={SIZE} aria-hidden="true">
              <path class={look} d={path} />
            </svg>
            {name}
          </li>
        ))}
      </ul>
    </>
  );
}
