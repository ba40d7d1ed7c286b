import { expect, test } from 'vitest';
import { cs3700Tests } from '../../../cli/cs3700-tests';
import { starter, type Starter } from '../../runtimes/starters';
import { judged, testFile } from './run';

/** The tests that each starter passes with seed 1. */
const PASSES: [Starter, RegExp][] = [
  ['store', /none/],
  // A new leader has none of the keys. The end of a partition brings one, unless the old leader happens to win again.
  ['elections', /simple|unreliable|crash-[12]|partition-1/],
  // CS 3700 lets half of all requests go unanswered, so the only leader may die late.
  ['replication', /simple|unreliable|crash-[12]|partition|advanced-[14]/],
  ['complete', /./],
];

test.each(PASSES)('the JavaScript starter "%s" passes %s and nothing else', async (which, passes) => {
  const passed: string[] = [];
  for (const { name, text } of cs3700Tests) {
    if ((await judged(starter('javascript', which), text)).report.passed) passed.push(name);
  }
  expect(passed).toEqual(cs3700Tests.map(({ name }) => name).filter((name) => passes.test(name)));
});

test.each(PASSES)(
  'the Python starter "%s" does the same with and without its leader',
  async (which, passes) => {
    for (const [like, type] of [
      ['crash-1', 'kill_non_leader'],
      ['crash-3', 'kill_leader'],
    ] as const) {
      const tests = { maximum_get_generation_fail_fraction: 1 };
      const test = testFile({ requests: 60, mix: 0.3, tests, events: [{ type, time: 1.5 }] });
      expect((await judged(starter('python', which), test)).report.passed, like).toBe(passes.test(like));
    }
  },
);

const answer = (value: string): string =>
  `receive({ src, MID }) { this.send({ dst: src, type: 'ok', MID, value: ${value} }); }`;

test.each([
  [
    answer("''"),
    /^An acknowledged put is gone: 000. answers get ".{8}…" with "", but 000. acknowledged/,
    undefined,
  ],
  [answer("'42'"), /^No order of operations explains this answer/, undefined],
  ['', /^Nobody answers the put of .* 40 requests get no answer/, undefined],
  [
    "receive() { this.send({ dst: 'FFFF', leader: this.id, type: 'append', term: 1 }); }",
    /^Two leaders in one term/,
    undefined,
  ],
  ["receive() { this.send({ type: 'ok' }); }", /counts as incorrect.*dst/, undefined],
  ['receive() {\nthis.missing(); }', /throws TypeError/, 3],
  ['receive() {\n\n) }', /throws SyntaxError: Unexpected token/, 4],
  ['receive() { for (;;) try {\nwhile (true); } catch {} }', /never yields control/, 3],
  ['receive() { setTimeout(() => 0); }', /use this.setTimer/, 2],
])('a sentence says what went wrong: %j', async (body, sentence, line) => {
  const program = { main: 'a.js', files: { 'a.js': `class Replica extends Server {\n${body}\n}` } };
  const { fault } = await judged(program, testFile({ requests: 40, mix: 0.5 }));
  expect(fault?.text).toMatch(sentence);
  expect(fault?.place?.line).toBe(line);
});
