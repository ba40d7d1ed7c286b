import { expect, test } from 'vitest';
import { chooseGo, downloadAdvice, isSupported, PREFERRED, type Machine } from '../../cli/go/versions';

const choice = (machine: Partial<Machine>) =>
  chooseGo({
    version: 'go1.23.5',
    setting: 'auto',
    isSetInEnvironment: false,
    onPath: [],
    required: '1.22',
    ...machine,
  });
const obstacle = (machine: Partial<Machine>): string => {
  const chosen = choice(machine);
  return 'obstacle' in chosen ? chosen.obstacle : `switches to ${chosen.name}`;
};

test('a version is read in each form that Go prints', () => {
  const supported = ['go1.24rc1', 'go1.24.0', 'go1.25.3 X:nodwarf5', 'go1.26.9', 'devel go1.26-0a1b2c3'];
  expect(supported.filter(isSupported)).toEqual(supported);
  expect(['', 'go1.9', 'go1.23.12', 'go1.27rc1', 'go1.240.1'].filter(isSupported)).toEqual([]);
});

test.each(['auto', 'local+auto', 'go1.23.5+auto'])('GOTOOLCHAIN=%s allows a download', (setting) => {
  for (const version of ['go1.21.0', 'go1.23.5', 'go1.28.1'])
    expect(choice({ version, setting })).toEqual({ name: PREFERRED, setting: PREFERRED, mayDownload: true });
});

test.each(['auto', 'path', 'go1.23.5+path'])(
  'GOTOOLCHAIN=%s takes the newest supported Go on the PATH',
  (setting) => {
    const onPath = ['go1.24.9', 'go1.25.10', 'go1.25.9', 'go1.23.1', 'go1.30.0'];
    expect(choice({ setting, onPath })).toEqual({
      name: 'go1.25.10',
      setting: 'go1.25.10+path',
      mayDownload: false,
    });
  },
);

test.each(['local', 'go1.23.5', ''])('GOTOOLCHAIN=%s pins the user’s Go', (setting) => {
  expect(obstacle({ setting, onPath: ['go1.25.1'] })).toMatch(
    /does not let Go switch.*\n.*\n.*\n +go env -w GOTOOLCHAIN=auto$/,
  );
});

test('GOTOOLCHAIN=path never downloads, and go env -w is no advice against a variable', () => {
  expect(obstacle({ setting: 'path', isSetInEnvironment: true })).toMatch(
    /does not let Go download.*\n.*\n.*environment variable/,
  );
});

test('a Go that cannot switch is only told where to get one', () => {
  for (const version of ['', 'go1.20.14']) expect(obstacle({ version })).toMatch(/^Get Go 1\.\d+ at https/);
});

test('a Go that is older than go.mod asks for is never chosen', () => {
  expect(obstacle({ version: 'go1.28.1', required: '1.28' })).toBe('Your go.mod asks for Go 1.28.');
  expect(choice({ version: 'go1.28.1', required: '1.25.0', onPath: ['go1.24.9'] })).toMatchObject({
    name: PREFERRED,
  });
});

test('after a failed download, the advice names the setting that is in the way', () => {
  const settingsIn = (advice: string) => advice.match(/(?<=\n +go env -w ")\w+/g);
  const [timeout, unverified] = ['dial tcp: i/o timeout', 'verifying module: dial tcp: i/o timeout'];
  expect(settingsIn(downloadAdvice('', timeout, {}))).toEqual(['GOPROXY']);
  expect(settingsIn(downloadAdvice('', unverified, {}))).toEqual(['GOSUMDB']);
  expect(settingsIn(downloadAdvice('off', timeout, {}))).toEqual(['GOPROXY', 'GOSUMDB']);
  expect(downloadAdvice('off', unverified, { GOSUMDB: 'off' })).toContain('environment variable GOSUMDB');
});
