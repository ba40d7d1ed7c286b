import { expect, test } from 'vitest';
import { importersOfEntries, type Chunk } from '../../../build/config/worker-entries';

const chunk = (fileName: string, rest: Partial<Chunk> = {}): [string, Chunk] => [
  fileName,
  { type: 'chunk', fileName, ...rest },
];

test('static and dynamic imports of a worker’s entry script are found', () => {
  const bundle = Object.fromEntries([
    chunk('worker.js', { isEntry: true, imports: ['shared.js'], dynamicImports: ['part.js', 'late.js'] }),
    chunk('shared.js'),
    chunk('part.js', { imports: ['worker.js', 'shared.js'] }),
    chunk('late.js', { dynamicImports: ['worker.js'] }),
  ]);
  expect(importersOfEntries(bundle)).toEqual(['part.js', 'late.js']);
});
