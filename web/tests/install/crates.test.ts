/** The library crates can be packaged, and the README's test runs on what their packages contain. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, ROOT, run, TARGET } from './installed';

const WITH_README = ['playground-raft', 'playground-cluster', 'playground-lab', 'raft-playground'];
const CRATES = [
  ...WITH_README,
  'playground-sim',
  'playground-programs',
  'playground-puzzle',
  'playground-uploads',
  'playground-what-if',
];

const PACKAGED = join(TARGET, 'install/crates');

const unpacked = (name: string): string => join(folder, `${name}-0.1.0`);

test('each crate builds from its package, and the README’s test passes outside the checkout', async () => {
  // Cargo builds each package against the packages of the others.
  const packages = CRATES.flatMap((name) => ['--package', name]);
  await run('cargo', ['package', '--allow-dirty', ...packages], { CARGO_TARGET_DIR: PACKAGED }, ROOT);

  for (const name of CRATES) {
    await run('tar', ['-xzf', join(PACKAGED, 'package', `${name}-0.1.0.crate`)]);
    expect(readFileSync(join(unpacked(name), 'LICENSE'), 'utf8')).toBe(
      readFileSync(join(ROOT, 'LICENSE'), 'utf8'),
    );
  }
  expect(WITH_README.filter((name) => !existsSync(join(unpacked(name), 'README.md')))).toEqual([]);

  const project = join(folder, 'my-tests');
  await run('cargo', ['new', '--lib', '--vcs', 'none', project]);
  const manifest = [
    readFileSync(join(project, 'Cargo.toml'), 'utf8'),
    'playground-cluster = "0.1"',
    '[patch.crates-io]',
    ...CRATES.map((name) => `${name}.path = ${JSON.stringify(unpacked(name))}`),
  ];
  writeFileSync(join(project, 'Cargo.toml'), manifest.join('\n'));
  // With the project's versions, no newly published crate can fail this test.
  cpSync(join(ROOT, 'Cargo.lock'), join(project, 'Cargo.lock'));

  const [code] = /(?<=```rust\n).*?(?=```)/s.exec(readFileSync(join(ROOT, 'README.md'), 'utf8'))!;
  mkdirSync(join(project, 'tests'));
  writeFileSync(join(project, 'tests/mine.rs'), code);

  const output = await run('cargo', ['test', '--test', 'mine'], { CARGO_TARGET_DIR: PACKAGED }, project);
  expect(output).toContain('1 passed');
});
