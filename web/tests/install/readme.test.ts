/** The README's JavaScript example works when its steps are typed as written. */
import { exec } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { PACKAGE_FILE } from '../../src/share/npm-package';
import { folder, ROOT, TARBALL } from './installed';

const README = readFileSync(join(ROOT, 'README.md'), 'utf8');

test('the README’s commands install the package outside the checkout, and run its example', async () => {
  const section = README.split(/^## /m).find((text) => text.includes('```js'))!;
  const commands = section.match(/(?<=^ {4})\S.*/gm)!;
  const [file] = /(?<=Save this as `)[^`]+/.exec(section)!;
  const [code] = /(?<=```js\n).*?(?=```)/s.exec(section)!;
  expect(commands).toHaveLength(2);

  // This is where `cargo xtask serve` writes the package.
  const checkout = join(folder, 'checkout');
  cpSync(TARBALL, join(checkout, 'target/quick/package', PACKAGE_FILE));

  const env = { ...process.env, npm_config_offline: 'true', npm_config_cache: join(folder, 'cache') };
  const type = (command: string) => promisify(exec)(command, { cwd: checkout, env });

  await type(commands[0]);
  writeFileSync(join(checkout, file), code);
  const { stdout } = await type(commands[1]!);
  expect(stdout).toMatch(/^1\nhttp:\/\/localhost:8080\/#3\.[\w-]+\n$/);
});
