import { expect, test, vi } from 'vitest';
import { cacheForOffline } from '../../../src/panels/page/offline';

test.each([
  { visit: 'first', active: null, checks: 0 },
  { visit: 'later', active: {}, checks: 1 },
])(
  'a $visit visit asks $checks times for a new version, without waiting for the browser',
  async ({ active, checks }) => {
    const update = vi.fn(() => Promise.resolve());
    const registration = Object.assign(new EventTarget(), { active, update });
    vi.stubGlobal('navigator', { onLine: true, serviceWorker: { register: () => registration } });
    vi.stubGlobal('document', Object.assign(new EventTarget(), { baseURI: 'http://localhost/' }));
    vi.stubEnv('DEV', false);

    await cacheForOffline();
    vi.unstubAllEnvs();

    expect(update).toHaveBeenCalledTimes(checks);
  },
);
