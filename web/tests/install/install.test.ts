/**
 * Installs the project in every supported way into an empty folder outside the checkout, and uses it. Run by
 * `cargo xtask test install`.
 */
import { exec } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, globSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { preview } from 'vite';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { dependencies, version } from '../../package.json';
import { killTree, startTree } from '../../cli/process-tree';
import {
  currentAddress,
  DIGEST_FILE,
  FROM_DOWNLOAD,
  fromAddress,
  PACKAGE_FILE,
  withAddress,
} from '../../src/share/npm-package';
import { IS_WINDOWS, PATIENTLY, writeProgram } from '../scripts';
import { folder, install, ROOT, run, TARBALL, TARGET, unzipSite } from './installed';
import { commitWorkingTree } from './repository';

const DIST = resolve('dist');
const SOLUTION = resolve('tests/stored/submissions/two-leaders.json');
const SITE = globSync('**/*', { cwd: DIST }).filter((name) => statSync(join(DIST, name)).isFile());

/** Browsers refuse these files under any other type. */
const TYPES: Partial<Record<string, string>> = {
  html: 'text/html',
  js: 'text/javascript',
  mjs: 'text/javascript',
  css: 'text/css',
  svg: 'image/svg+xml',
  wasm: 'application/wasm',
};

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

/** Starts a server on a free port, and returns the address that it prints. */
async function start(program: string, env: NodeJS.ProcessEnv): Promise<string> {
  const server = startTree(program, ['--port', '0'], {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => killTree(server));
  for await (const line of createInterface(server.stdout!)) return /http:\S+/.exec(line)![0];
  throw new Error('the server ended without an address');
}

/** Expects the server to serve the built site byte for byte, and nothing else. */
async function expectSite(program: string, address: string): Promise<void> {
  for (const name of SITE) {
    const answer = await fetch(address + (name === 'index.html' ? '?embed' : name));
    expect(Buffer.from(await answer.arrayBuffer()).equals(readFileSync(join(DIST, name))), name).toBe(true);
    const type = TYPES[name.split('.').at(-1)!];
    if (type) expect(answer.headers.get('content-type'), name).toContain(type);
  }
  expect(await (await fetch(`${address}manual/`)).text()).toBe(
    readFileSync(join(DIST, 'manual/index.html'), 'utf8'),
  );
  for (const name of ['missing.js', '..%2fREADME.md', '%'])
    expect((await fetch(address + name)).status, name).toBe(404);
  await expect(run(program, ['--port', new URL(address).port])).rejects.toThrow('Choose another with --port');
  await expect(run(program, ['--port', 'eighty'])).rejects.toThrow('from 0 to 65535');
}

function expectLicences(within: string): void {
  const licences = read(`${within}/THIRD-PARTY-LICENSES.txt`);
  for (const name of [...Object.keys(dependencies), 'fflate', 'serde_json', 'wasm-bindgen'])
    expect(licences).toMatch(new RegExp(`^${name} [\\d.]+: [A-Z(]`, 'm'));
  expect(licences.includes('Permission is hereby granted')).toBe(true);
  expect(read(`${within}/LICENSE`)).toContain('Raft Playground is licensed');
}

test('the zip has the whole site, and says in three lines how to host it', async () => {
  unzipSite();
  for (const name of SITE)
    expect(
      readFileSync(join(folder, 'raft-playground', name)).equals(readFileSync(join(DIST, name))),
      name,
    ).toBe(true);
  expect(read('raft-playground/README.txt')).toMatch(/^.+\n.+python3 -m http.server.+\n.+\n$/);
  expectLicences('raft-playground');
  const packages = readdirSync(join(folder, 'raft-playground')).filter((name) => name.endsWith('.tgz'));
  expect(packages.sort()).toEqual([PACKAGE_FILE]);
  for (const name of packages)
    expect(readFileSync(join(folder, 'raft-playground', name)).equals(readFileSync(TARBALL))).toBe(true);
  expect(read(`raft-playground/${DIGEST_FILE}`)).toContain(
    createHash('sha256').update(readFileSync(TARBALL)).digest('hex'),
  );
  expect(read('raft-playground/service-worker.js')).not.toContain(PACKAGE_FILE);
  expect(await run('node', ['raft-playground/cli.mjs', 'verify', SOLUTION])).toContain(': solved');
});

const packaged = (name: string) => readFileSync(join(TARGET, 'package', name));

test('the checksums cover the package and the zip', () => {
  const lines = [PACKAGE_FILE, `raft-playground-site-${version}.zip`].map(
    (name) => `${createHash('sha256').update(packaged(name)).digest('hex')}  ${name}\n`,
  );
  expect(packaged('SHA256SUMS').toString()).toBe(lines.join(''));
});

describe('the npm package', () => {
  test('serves the page, opens it and provides the command line', async () => {
    await install('--global');
    expectLicences(`${IS_WINDOWS ? '.' : 'lib'}/node_modules/raft-playground`);
    const program = join(folder, IS_WINDOWS ? 'raft-playground.cmd' : 'bin/raft-playground');
    const BROWSER = writeProgram(
      join(folder, 'browser'),
      "require('fs').writeFileSync('opened', process.argv[2]);",
    );
    const address = await start(program, { ...process.env, BROWSER });
    await expect.poll(() => read('opened'), PATIENTLY).toBe(address);
    await expectSite(program, address);
    expect(await run(program, ['verify', SOLUTION])).toContain(': solved');
    expect(await run(program, ['help'])).toMatch(/^Usage: raft-playground COMMAND.*\n {2}serve /s);
    await expect(run(program, ['run', 'missing.json'])).rejects.toMatchObject({ code: 2 });
  });

  test('runs with the one line that the page shows, from the server of cargo xtask serve', async () => {
    vi.stubEnv('RAFT_PLAYGROUND_PACKAGES', dirname(TARBALL));
    const server = await preview({ logLevel: 'silent', preview: { host: '127.0.0.1', port: 0 } });
    onTestFinished(() => server.close());
    const site = server.resolvedUrls!.local[0]!;
    const address = (await currentAddress(site))!;
    const digest = createHash('sha256').update(readFileSync(TARBALL)).digest('hex');
    expect(address).toBe(`${site}${PACKAGE_FILE}?digest=${digest.slice(0, 16)}`);
    expect(await currentAddress(`${site}elsewhere/`)).toBeNull();
    const env = {
      npm_config_cache: join(folder, 'cache'),
      npm_config_audit: 'false',
      npm_config_update_notifier: 'false',
      npm_config_noproxy: '127.0.0.1',
    };
    const options = { cwd: folder, env: { ...process.env, ...env } };
    const { stdout } = await promisify(exec)(`${fromAddress(address)} --version`, options);
    expect(stdout).toBe(`${version}\n`);

    // With `--no`, npx only runs a copy that its own record knows.
    const again = await promisify(exec)(`${fromAddress(address).replace('--yes', '--no')} help`, options);
    expect(again.stdout).toMatch(/^Usage: raft-playground COMMAND/);

    const example = await promisify(exec)(withAddress(`${FROM_DOWNLOAD}-example --help`, address), options);
    expect(example.stdout).toMatch(/^Usage: raft-playground-example/);
  });

  /** Starts the installed example. `ask` types a command, and returns the line that answers it. */
  async function startExample() {
    const example = startTree(join(folder, 'node_modules/.bin/raft-playground-example'), [], {
      cwd: folder,
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    onTestFinished(() => killTree(example));
    const closed = once(example, 'close');

    const lines: AsyncIterator<string, undefined> = createInterface(example.stdout!)[Symbol.asyncIterator]();
    async function nextLine(): Promise<string> {
      const { value } = await lines.next();
      if (value === undefined) throw new Error('the example has ended');
      return value;
    }

    // The greeting ends with the list of commands.
    let greeting = '';
    while (!greeting.includes('  quit ')) greeting += await nextLine();
    expect(greeting).toContain('an example, not a database');

    function ask(command: string): Promise<string> {
      example.stdin!.write(`${command}\n`);
      return nextLine();
    }
    async function quit(): Promise<void> {
      example.stdin!.write('quit\n');
      expect(await closed).toEqual([0, null]);
    }
    return { ask, nextLine, quit };
  }

  test('has an example of three processes that keep their values when the leader is killed', async () => {
    await install();
    const { ask, nextLine, quit } = await startExample();

    const status = [await ask('status'), await nextLine(), await nextLine()];
    const pids = status.map((line) => Number(/process (\d+)/.exec(line)![1]));
    expect(new Set(pids).size).toBe(3);
    expect(await ask('get color')).toMatch(/^no value/);
    expect(await ask('put color dark blue')).toMatch(/^ok/);

    const leader = /^Killed S(\d)\.$/.exec(await ask('kill leader'))![1]!;
    expect(() => process.kill(pids[Number(leader) - 1]!, 0)).toThrow('ESRCH');
    expect(await ask('get color')).toMatch(new RegExp(`^"dark blue" \\(from S[^${leader}]\\)$`));
    expect(await ask('put color green')).toMatch(/^ok/);

    // One replica is no majority. With the restarted leader it is, and the put that the old leader missed survives.
    const other = leader === '1' ? 'S2' : 'S1';
    expect(await ask(`kill ${other}`)).toBe(`Killed ${other}.`);
    expect(await ask('get color')).toMatch(/^No answer/);
    expect(await ask(`restart S${leader}`)).toBe(`Restarted S${leader}.`);
    expect(await ask('get color')).toMatch(/^"green"/);

    expect(await ask('kill S4')).toMatch(/^There is no replica/);
    const second = run(join(folder, 'node_modules/.bin/raft-playground-example'), []);
    await expect(second).rejects.toThrow('Another cluster is using');
    await quit();

    // All three start again from their own files.
    expect(readdirSync(join(folder, 'raft-example')).sort()).toEqual([
      'S1.jsonl',
      'S2.jsonl',
      'S3.jsonl',
      'raft-example.created',
    ]);
    const again = await startExample();
    expect(await again.ask('get color')).toMatch(/^"green"/);
    await again.quit();
  });

  test('has an example replica that works when it is copied alone', async () => {
    await install();
    const copy = join(folder, 'my-replica.mjs');
    writeFileSync(copy, readFileSync(join(folder, 'node_modules/raft-playground/examples/udp-replica.mjs')));

    await expect(run(process.execPath, [copy])).rejects.toThrow('usage: node udp-replica.mjs');
  });

  test('has exercises that run in place', async () => {
    await install();
    const printed = await run(process.execPath, ['node_modules/raft-playground/examples/timeout.mjs']);
    expect(printed).toContain('outcome is unknown');
  });

  test('is a module with types', async () => {
    await install();
    writeFileSync(
      join(folder, 'main.mts'),
      `import { Replica, checkLinearizable } from 'raft-playground';
       const replica = new Replica({ id: '0000', peers: [], create: true }, 0);
       replica.tick(10_000);
       // @ts-expect-error Without types this would be allowed.
       replica.unknown;
       console.log(replica.status().role, checkLinearizable({ operations: [] }).verdict);`,
    );
    await run(resolve('node_modules/.bin/tsc'), [
      '--strict',
      '--skipDefaultLibCheck',
      '--module',
      'nodenext',
      'main.mts',
    ]);
    expect(await run('node', ['main.mjs'])).toBe('leader unknown\n');
  });
});

describe('from a git URL', () => {
  let url = '';
  beforeAll(async () => {
    url = await commitWorkingTree('raft-playground');
  });

  const cargoInstall = (env: NodeJS.ProcessEnv) =>
    run('cargo', ['install', '--debug', '--root', folder, '--git', url, 'raft-playground-cli'], {
      CARGO_TARGET_DIR: join(TARGET, 'install'),
      ...env,
    });

  test('cargo install builds one program that serves the page by itself', async () => {
    const site = join(folder, 'site');
    await expect(cargoInstall({ RAFT_PLAYGROUND_SITE: site })).rejects.toThrow('a folder with index.html');
    cpSync(DIST, site, { recursive: true });
    await cargoInstall({ RAFT_PLAYGROUND_SITE: site });
    rmSync(site, { recursive: true });
    expect(readdirSync(join(folder, 'bin'))).toEqual([
      IS_WINDOWS ? 'raft-playground.exe' : 'raft-playground',
    ]);
    const program = join(folder, 'bin/raft-playground');
    expect(await run(program, ['--version'])).toBe(`${version}\n`);
    await expectSite(program, await start(program, {}));
  });

  const profile = {
    CARGO_TARGET_DIR: TARGET,
    CARGO_PROFILE_DEV_DEBUG: 'false',
    CARGO_PROFILE_DEV_LTO: 'off',
  };

  test('the first example in the documentation runs after cargo add', async () => {
    const example = readFileSync(join(ROOT, 'crate/src/lib.rs'), 'utf8')
      .split('//! ```\n')[1]!
      .replace(/^\/\/! ?/gm, '');
    expect(example.trim().split('\n').length).toBeLessThan(20);
    await run('cargo', ['init', '--name', 'first-example', '--vcs', 'none']);
    // With the project's versions and profile, its compiled dependencies are reused.
    cpSync(join(ROOT, 'Cargo.lock'), join(folder, 'Cargo.lock'));
    await run('cargo', ['add', '--git', url, 'raft-playground']);
    // Dependents ask for this version.
    expect(read('Cargo.toml')).toMatch(/^raft-playground = .*version = "0\.1\./m);
    writeFileSync(
      join(folder, 'src/main.rs'),
      `fn main() {\n${example}\nprint!("{}", run.cluster().replicas().len()); }`,
    );
    expect(await run('cargo', ['run'], profile)).toBe('3');
  });

  test('Raft and the store can be used without the other crates', async () => {
    await run('cargo', ['init', '--name', 'raft-alone', '--vcs', 'none']);
    cpSync(join(ROOT, 'Cargo.lock'), join(folder, 'Cargo.lock'));
    await run('cargo', ['add', '--git', url, 'playground-raft']);
    const program = `use playground_raft::{kv::Op, raft::NodeId};
      fn main() { print!("{} {}", NodeId(0), Op::Get { key: "x".into() }); }`;
    writeFileSync(join(folder, 'src/main.rs'), program);

    expect(await run('cargo', ['run'], profile)).toBe('S1 get x');
    expect(read('Cargo.lock').match(/(?<=name = ").*playground.*(?=")/g)).toEqual(['playground-raft']);
  });
});
