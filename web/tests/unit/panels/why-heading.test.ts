import { expect, test } from 'vitest';
import { splitWhy } from '../../../src/panels/sources/heading';

test.for([
  ['a leads.', 'a leads.', ''],
  ['a cannot reach b and c: “no route” and “timeout”.', 'a cannot reach b and c.', ''],
  ['a was removed: “timeout”. It stops at each start.', 'a was removed.', 'It stops at each start.'],
  ['a died: “disk full”. It came back.', 'a died.', '“disk full”. It came back.'],
  [
    'a asks in vain. A connection fails with “timeout”.',
    'a asks in vain.',
    'A connection fails with “timeout”.',
  ],
] as const)('the heading of "%s" has no quote, and no quote is lost', ([why, heading, rest]) => {
  expect(splitWhy(why, ['dial b: no route', 'dial c: timeout'])).toEqual({ heading, rest });
});
