/** Safari's engine, in WebKitGTK's MiniBrowser. It needs a display, so it gets a virtual one. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import type { Readable } from 'node:stream';
import { expect } from 'vitest';
import { WINDOW, type Driver } from './driver';

/** WebDriver's key for element references. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
/** WebDriver's codes for special keys. */
const KEYS: Readonly<Record<string, string>> = { Enter: '\uE007', Escape: '\uE00C' };

export async function webkit(): Promise<Driver> {
  const [screen, display] = await virtualScreen();
  const port = await freePort();
  const driver = spawn(process.env['WEBKIT_DRIVER'] ?? 'WebKitWebDriver', [`--port=${port}`], {
    stdio: 'ignore',
    // Without a GPU, WebKit's software rendering is faster than an emulated GPU.
    env: {
      ...process.env,
      DISPLAY: display,
      WEBKIT_DISABLE_DMABUF_RENDERER: '1',
      WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
    },
  });
  endsWithTests(driver);
  const call = async (method: string, path: string, parameters?: object): Promise<unknown> => {
    const body = parameters && JSON.stringify(parameters);
    const answer = await fetch(`http://127.0.0.1:${port}/${path}`, { method, ...(body ? { body } : {}) });
    const { value } = (await answer.json()) as { value: unknown };
    if (answer.ok) return value;
    const { error, message } = value as { error: string; message: string };
    throw new Error(`${error}: ${message}`);
  };
  await expect.poll(() => call('GET', 'status').catch(() => null)).not.toBeNull();
  // By default the driver starts its own browser.
  const { sessionId } = (await call('POST', 'session', { capabilities: {} })) as { sessionId: string };
  const session = `session/${sessionId}`;
  await call('POST', `${session}/window/rect`, WINDOW);
  // The default of 30 s includes the time in which the page is busy.
  await call('POST', `${session}/timeouts`, { script: 300_000 });
  const run = async (expression: string): Promise<unknown> => {
    const script = `const resolve = arguments[0];
      (async () => ${expression})().then((came) => resolve({ came }), (why) => resolve({ failure: String(why) }));`;
    const reply = await call('POST', `${session}/execute/async`, { script, args: [] });
    const { came, failure } = reply as { came?: unknown; failure?: string };
    if (failure !== undefined) throw new Error(failure);
    return came;
  };
  return {
    async goes(url) {
      await call('POST', `${session}/url`, { url });
    },
    runs: run,
    async clicks(expression) {
      const found = (await run(expression)) as Record<string, string> | null;
      if (found) await call('POST', `${session}/element/${found[ELEMENT]}/click`, {});
      return found !== null;
    },
    async presses(keys) {
      const actions = keys.flatMap((key) =>
        ['keyDown', 'keyUp'].map((type) => ({ type, value: KEYS[key] ?? key })),
      );
      await call('POST', `${session}/actions`, { actions: [{ type: 'key', id: 'keys', actions }] });
    },
    async ends() {
      await call('DELETE', session);
      await Promise.all([driver, screen].map(ended));
    },
  };
}

/** Kills a process when the tests end, for whatever reason. */
function endsWithTests(program: ChildProcess): void {
  const end = () => program.kill();
  process.once('exit', end);
  program.once('exit', () => process.off('exit', end));
}

/** Starts a virtual display and returns it with its name. */
async function virtualScreen(): Promise<[ChildProcess, string]> {
  const screen = spawn('Xvfb', ['-displayfd', '3', '-screen', '0', '1500x1000x24', '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  endsWithTests(screen);
  const failed = once(screen, 'error').then(([why]) => Promise.reject(why as Error));
  const said = once(screen.stdio[3] as Readable, 'data');
  const [number] = (await Promise.race([said, failed])) as [Buffer];
  return [screen, `:${number.toString().trim()}`];
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}

async function ended(program: ChildProcess): Promise<void> {
  const exit = once(program, 'exit');
  program.kill();
  await exit;
}
