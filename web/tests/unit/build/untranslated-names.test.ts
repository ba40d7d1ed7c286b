import { expect, test } from 'vitest';
import { withNamesUntranslated } from '../../../translations/names';

test('names and code are marked, but attributes, scripts and pictures stay as they are', () => {
  const untouched = '<a href="#nextIndex">it</a><script>{"a":"S1"}</script><svg><text>S1</text></svg>';

  expect(withNamesUntranslated(`<p>Lower nextIndex, as <code>S1</code> does.</p>${untouched}`)).toBe(
    `<p>Lower <span translate="no">nextIndex</span>, as <code translate="no">S1</code> does.</p>${untouched}`,
  );
});
