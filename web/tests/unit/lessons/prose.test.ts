import { marked } from 'marked';
import { expect, test } from 'vitest';
import { htmlOfProse } from '../../../src/lessons/card/prose';

test.each([
  ['<img src=x onerror=alert(1)>', '<img'],
  ['[Read this](javascript:alert(1))', 'javascript:'],
])('a task’s text cannot bring markup that `marked` lets through: %s', (text, markup) => {
  expect(marked.parse(text)).toContain(markup);
  expect(htmlOfProse(text)).not.toContain(markup);
});
