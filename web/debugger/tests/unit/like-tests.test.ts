import { expect, test } from 'vitest';
import { refusal_of_like } from '../../core/pkg/raft_debugger.js';
import { CS3700 } from '../../protocols/cs3700/descriptor';
import { KV } from '../../protocols/kv/descriptor';
import { LAB } from '../../protocols/lab/descriptor';
import { realCore } from '../real-core';

await realCore();

test.for([CS3700, LAB, KV])('the page offers the tests of $name that the core knows', (protocol) => {
  const refusal = (like: string) => refusal_of_like({ ...protocol.plan({ seeds: 1 }), like });
  expect(protocol.likeTests!.filter((name) => refusal(name) !== undefined)).toEqual([]);
  expect(protocol.likeTests).toEqual(expect.arrayContaining(refusal('none')!.match(/Test\w+|[a-z]+-\d/g)!));
});
