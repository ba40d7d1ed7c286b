/** The exercises work in a teacher's own repository, and a user's Rust tests work under `wasm-pack test`. */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, ROOT, run, TARGET } from './installed';
import { commitWorkingTree } from './repository';

const EXERCISES = join(ROOT, 'wasm-tests/exercises');
const ENV = { CARGO_TARGET_DIR: join(TARGET, 'install/rust-exercises') };

const linkIn = (output: string) => /^\s*(http:\S+#3\.\S+)/m.exec(output)?.[1];

async function copyExercises(): Promise<void> {
  const url = await commitWorkingTree('rust-exercises');
  const manifest = readFileSync(join(EXERCISES, 'Cargo.toml'), 'utf8');
  writeFileSync(join(folder, 'Cargo.toml'), manifest.replace(/path = "[^"]*"/, `git = "${url}"`));

  // With the project's versions, our test runner fits, and no newly published crate can fail this test.
  cpSync(join(ROOT, 'Cargo.lock'), join(folder, 'Cargo.lock'));
  for (const part of ['src', 'tests']) cpSync(join(EXERCISES, part), join(folder, part), { recursive: true });
}

test('each starter fails with a sentence, and both runners print the same link', async () => {
  await copyExercises();

  const sentences = {
    tickets: /C\d drew ticket \d, which C\d had already drawn/,
    votes: /a vote was counted twice/,
    lease: /C\d waited \d+ ms for C\d/,
  };
  for (const [exercise, sentence] of Object.entries(sentences)) {
    const native = await run('cargo', ['test', '--test', exercise], ENV).catch(String);
    const wasmPack = ['test', '--mode', 'no-install', '--node', '--test', exercise];
    const wasm = await run('wasm-pack', wasmPack, ENV).catch(String);

    expect(native).not.toContain('warning');
    expect(native).toMatch(sentence);
    expect(wasm).toMatch(sentence);
    expect(linkIn(native)).toBeDefined();
    expect(linkIn(wasm)).toBe(linkIn(native));
  }
});

test('wasm-pack fails if a test lacks the import of `test`, also in an inner module', async () => {
  await copyExercises();
  const plainTest = '#[test] fn plain() { playground_cluster::Cluster::test(|_| ()); }';
  const wasmPack = ['test', '--mode', 'no-install', '--node', '--test', 'plain'];

  for (const source of [plainTest, `use playground_cluster::test; mod inner { ${plainTest} }`]) {
    writeFileSync(join(folder, 'tests/plain.rs'), source);
    await expect(run('wasm-pack', wasmPack, ENV)).rejects.toThrow('skips the test at tests/plain.rs:1');
  }
});

test('wasm-pack does not take an example in a doc comment for a skipped test', async () => {
  await copyExercises();
  const example = '/// ```\n/// playground_cluster::Cluster::test(|_| ());\n/// ```\npub fn documented() {}';
  writeFileSync(join(folder, 'src/lib.rs'), example);

  const manifest = readFileSync(join(folder, 'Cargo.toml'), 'utf8');
  writeFileSync(join(folder, 'Cargo.toml'), manifest.replace('doctest = false', ''));
  rmSync(join(folder, 'tests'), { recursive: true });

  expect(await run('wasm-pack', ['test', '--mode', 'no-install', '--node'], ENV)).toContain(
    'no_test_is_skipped',
  );
});

test('a seed gives the recorded input under wasm-pack too', async () => {
  const options = ['--features', 'proptest', '--test', 'node', '--', 'generated'];
  const wasmPack = ['test', '--mode', 'no-install', '--node', 'wasm-tests', ...options];

  expect(await run('wasm-pack', wasmPack, ENV, ROOT)).toContain('4 passed');
});
