import { expect, test } from 'vitest';
import { exitIn } from '../../runtimes/go/exits';
import { overlayOfGo } from '../../runtimes/go/library-patches';
import { MAX_MEMORY_MB, withMemoryLimit } from '../../runtimes/go/memory';

test('a Go whose runtime differs is not patched', () => {
  expect(overlayOfGo(() => 'package runtime')).toBeNull();
});

test('a panic names only the lines of the Raft, and an exit its last words', () => {
  const printed = `panic: not the last
panic: boom

goroutine 7 [running]:
log.Panicf({0x1, 0x2})
\tlog/log.go:460 +0x9
6.5840/raft1.(*Raft).ticker.func1(...)
\t6.5840/raft1/raft.go:12
6.5840/raft1.helper(0x1)
\t6.5840/raft1/util.go:5 +0x2
created by 6.5840/raft1.Make in goroutine 1
\t6.5840/raft1/raft.go:99 +0x3
`;
  const callers = [{ file: 'util.go', line: 5, function: 'helper' }];
  expect(exitIn(printed, '', 'raft1')).toEqual([
    'exit',
    'panics: boom',
    { file: 'raft.go', line: 12, function: 'ticker.func1', callers },
  ]);
  expect(exitIn('one\n2024/01/01 00:00:07 cannot decode\n', '', 'raft1')[1]).toBe(
    'exits after printing "cannot decode"',
  );
});

const panicAt = (message: string, ...functions: string[]): string =>
  `panic: ${message}\n\ngoroutine 7 [running]:\n${functions.map((name) => `${name}(0x1)\n\t${name.split('.(')[0]!.replace(/\.\w+$/, '')}/file.go:3 +0x9\n`).join('')}`;

test.each([
  ['harness', 'reflect: Call using int', ['panic', 'reflect.Value.Call', '6.5840/playground.serve']],
  ['harness', 'index out of range', ['_/src/playground.(*variables).refreshLog', '_/src/raft1.tick']],
  [undefined, 'gob: type not registered', ['6.5840/playground.encode', '6.5840/raft1.send']],
  [undefined, 'nil map', ['6.5840/raft1.RequestVote', 'reflect.Value.Call', '6.5840/playground.handle']],
  [undefined, 'nil map', ['6.5840/raft1/core.RequestVote', 'reflect.Value.Call', '6.5840/playground.handle']],
  [undefined, 'nil pointer', ['6.5840/tester1.(*Persister).Save', '6.5840/raft1.persist']],
])('a panic has the cause %s: %s in %j', (cause, message, functions) => {
  expect(exitIn(panicAt(message, ...functions), '', 'raft1')[3]).toBe(cause);
});

test('a fatal error is not blamed on a goroutine that only waits', () => {
  const waiting = 'goroutine 9 [sleep]:\n6.5840/raft1.tick()\n\t6.5840/raft1/raft.go:7\n';
  const printed = `fatal error: out of memory\n\ngoroutine 2 [running]:\nruntime.gc()\n\truntime/mgc.go:1\n\n${waiting}`;
  expect(exitIn(printed, '', 'raft1').slice(2)).toEqual([null, 'memory']);
});

/** A module that exports a memory of 200 pages without a maximum, as Go's do. */
const MODULE = Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0, 1, 1, 0, 5, 4, 1, 0, 200, 1, 7, 5, 1, 1, 109, 2, 0);

test('the memory of any build ends at the limit', () => {
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(withMemoryLimit(MODULE)));
  const memory = exports['m'] as WebAssembly.Memory;
  expect(memory.grow(MAX_MEMORY_MB * 16 - 200)).toBe(200);
  expect(() => memory.grow(1)).toThrow(RangeError);
});

test('a damaged module is refused, or still has the limit', () => {
  for (let at = 8; at < MODULE.length; at++)
    for (const byte of [0, 1, 2, 3, 4, 5, 7, 127, 128, 255]) {
      let module: WebAssembly.Module;
      try {
        module = new WebAssembly.Module(withMemoryLimit(MODULE.with(at, byte)));
      } catch (thrown) {
        expect(thrown instanceof RangeError || thrown instanceof WebAssembly.CompileError).toBe(true);
        continue;
      }
      for (const memory of Object.values(new WebAssembly.Instance(module).exports) as WebAssembly.Memory[])
        expect(() => memory.grow(MAX_MEMORY_MB * 16 + 1), `${byte} at ${at}`).toThrow(RangeError);
    }
});
