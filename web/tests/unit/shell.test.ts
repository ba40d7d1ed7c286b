import { expect, test } from 'vitest';
import { quoted } from '../../cli/shell';

test.each(['@453', '0 of group 1', '^TestAgree$', '3A|3B', 'a,b', "Ada's"])(
  '%s gets the quotes that all shells know',
  (word) => expect(quoted(word)).toBe(`"${word}"`),
);

test.each(['raft.go:277', '--replica', '23s', 'log=entries', '实验'])('%s needs no quotes', (word) =>
  expect(quoted(word)).toBe(word),
);
