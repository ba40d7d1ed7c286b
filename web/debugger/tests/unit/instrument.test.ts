import { expect, test } from 'vitest';
import { javascriptGuest } from '../../runtimes/javascript/runtime';

/** Each prints `f()`. They are the places where an inserted hook could change what the code means. */
const SNIPPETS = [
  'function f() { let n = 0\n n++\n ;[1].forEach((k) => n += k)\n return n }',
  'function f() { return\n (1) }',
  'function f() { return(1, 2) } // }',
  'function f() { return"a" }',
  'function f() { return g(); function g() { return 1 } function g() { return 2 } }',
  'function f() { var g = 1; function g() {} return g }',
  'const f = () => ({ a: ((x) => (y) => x + y)(1)(2) }).a',
  'function f() { let n = 0; a: for (;;) for (;;) if (++n > 2) break a; else continue a; return n }',
  'function f() { let n = 0; do n++; while (n < 3) while (n++ < 5); return n }',
  'function f() { if (0) if (1) return 1; else return 2; return 3 }',
  'function f() { switch (2) { case 1: return 1; case 2: let n = 2; default: return n } }',
  'function f() { try { throw 1 } catch (e) { return e } finally { f.done = true } }',
  'function f() { function* g() { yield 1; return 2 } return [...g()].join() }',
  'function f({ a, b: [c = 2] = [], ...rest } = { a: 1 }) { for (const k in { x: 1 }) return a + c + k }',
  'class A { static n; static { A.n = 1 } #p = () => 2; get q() { return this.#p() } e() {} }\nconst f = () => A.n + new A().q',
  'function f() { const g = () => late; const late = `${(() => { return 1 })()}`; return g() }',
];

test.each(SNIPPETS)('the hooks keep the meaning of %j', async (snippet) => {
  // oxlint-disable-next-line no-eval -- The engine's own result is the expected one.
  const expected = String((0, eval)(`'use strict';(() => {${snippet}\n;return f()})()`));
  const code = `${snippet}\nexport class Replica extends Server { tick() { console.log(String(f())) } }`;
  for (const options of [{}, { traces: true }, { probes: true }]) {
    const guest = javascriptGuest({ main: 'a.js', files: { 'a.js': code } });
    const process = guest.start({ id: '0000', peers: [], seed: 1, now: 0, records: true, ...options });
    await process.step(0, null);
    const { output } = await process.step(1, null, 'probes' in options ? 'lines' : undefined);
    expect(output).toEqual([['print', expected, { file: 'a.js', line: code.split('\n').length }]]);
  }
});
