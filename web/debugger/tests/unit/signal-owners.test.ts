/** Only the module that declares a signal changes it. The compiler's declarations show inferred types too. */
import { execFileSync } from 'node:child_process';
import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const WEB = fileURLToPath(new URL('../../..', import.meta.url));

/** The caller of such a function becomes the signal's owner. */
const FACTORIES = ['src/state/browser/saved-work.d.ts: }): Signal<string>;'];

/** The lines with a writable signal in the declarations of what the folders in `root` export. */
function exportedWritableSignals(root: string, folders: string[]): string[] {
  using output = mkdtempDisposableSync(join(tmpdir(), 'declarations-'));
  const config = join(output.path, 'tsconfig.json');
  const project = {
    extends: join(WEB, 'tsconfig.json'),
    include: folders.map((folder) => join(root, folder)),
    exclude: [join(root, 'debugger/tests')],
    compilerOptions: {
      noEmit: false,
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      types: [],
      paths: { '@preact/signals': [join(WEB, 'node_modules/@preact/signals/dist/signals.d.ts')] },
      rootDir: root,
      outDir: output.path,
    },
  };
  writeFileSync(config, JSON.stringify(project));
  execFileSync(process.execPath, [join(WEB, 'node_modules/typescript/bin/tsc'), '--project', config]);

  return globSync('**/*.d.ts', { cwd: output.path }).flatMap((file) => {
    const lines = readFileSync(join(output.path, file), 'utf8').split('\n');
    const writable = lines.filter((line) => /\bSignal</.test(line));
    return writable.map((line) => `${file.replaceAll('\\', '/')}: ${line.trim()}`);
  });
}

test('neither the playground nor the debugger exports a writable signal', () => {
  const exported = exportedWritableSignals(WEB, ['src', 'debugger']);

  expect(exported, 'Export it through `readOnly`, with actions that change it').toEqual(FACTORIES);
});

test('a signal is found by itself, in an object and in a class, but not behind a read-only type', () => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'signals-'));
  writeFileSync(
    join(root.path, 'sample.ts'),
    `import { computed, signal, type ReadonlySignal } from '@preact/signals';
     const own = signal(1);
     export const alone = signal(1);
     export const group = { inGroup: own };
     export class Model { readonly inClass = signal(1); }
     export const shown: ReadonlySignal<number> = own;
     export const derived = computed(() => own.value);`,
  );

  const names = exportedWritableSignals(root.path, ['sample.ts']).map(
    (line) => /(\w+): import/.exec(line)?.[1],
  );
  expect(names).toEqual(['alone', 'inGroup', 'inClass']);
});
