/** The user's own test files appear in the list of CS 3700 tests, wherever they were opened. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type * as grader from '../../../src/state/controls/grader';
import type * as ownTests from '../../../src/state/learner/own-tests';
import { stubStorage } from '../stored';

// A run whose worker has stopped leaves a result too.
vi.mock('../../../src/engine/jobs/core-client', () => ({
  CoreWorker: class {
    isOpen = true;
    call = () => Promise.reject(new Error('no core'));
  },
}));

let own: typeof ownTests;
let list: typeof grader;

beforeEach(async () => {
  vi.resetModules();
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
  own = await import('../../../src/state/learner/own-tests');
  list = await import('../../../src/state/controls/grader');
});

const names = () => list.tests.value.map(({ name }) => name);

test('a test opened on the stage appears in the list once', () => {
  for (const name of ['mine', 'other', 'mine']) own.storeTest(name, '{"lifetime":5}');
  expect(names()).toEqual(['mine', 'other']);
  expect(list.groups.value.map(({ name }) => name)).toEqual(['own files']);
});

test('a file replaces an earlier one of the same name, and its results', async () => {
  own.storeTest('mine', '{"lifetime":5}');
  await list.run(list.tests.value);
  own.storeTest('mine', '{"lifetime":5}');
  expect(list.tallies.value.size, 'it is the same one').toBe(1);
  own.storeTest('mine', '{"lifetime":6}');
  expect(list.tests.value.map(({ text }) => text)).toEqual(['{"lifetime":6}']);
  expect(list.tallies.value.size).toBe(0);
});

test('a pasted test gets a name, and is recognised when pasted again', () => {
  const texts = ['{"lifetime":5}', '{"lifetime":6}', '{"lifetime":5}'];
  for (const text of texts) own.storeTest(own.nameOfPasted(text), text);
  expect(names()).toEqual(['pasted-1', 'pasted-2']);
});

test('a removed test can be restored until the list closes, and replaces no other', async () => {
  const { remove, dismissUndo } = await import('../../../src/panels/grader/own-files');
  const { notices } = await import('../../../src/state/browser/notices');
  own.storeTest('mine', '{"lifetime":5}');
  remove(list.tests.value[0]!);
  expect(names()).toEqual([]);
  const [notice] = notices.value;
  expect([notice!.text, notice!.remedy!.text]).toEqual(['“mine” was removed from the list.', 'Undo']);
  own.storeTest('mine', '{"lifetime":6}');
  notice!.remedy!.press();
  expect(list.tests.value.map(({ name, text }) => [name, text])).toEqual([
    ['mine', '{"lifetime":6}'],
    ['mine-2', '{"lifetime":5}'],
  ]);
  dismissUndo();
  expect(notices.value).toEqual([]);
});

describe('in the browser', () => {
  const STORAGE_KEY = 'raft-playground.own-tests';
  let stored: Map<string, string>;

  /** Reloads the page in a browser that has stored this text. */
  async function loads(text?: string): Promise<void> {
    if (text !== undefined) stored.set(STORAGE_KEY, text);
    vi.resetModules();
    own = await import('../../../src/state/learner/own-tests');
  }

  const storedTests = () => own.ownTests.value.map(({ name, text }) => [name, text]);

  beforeEach(() => {
    stored = stubStorage('localStorage');
  });
  afterEach(() => vi.unstubAllGlobals());

  test('files stay until they are removed', async () => {
    await loads();
    own.storeTest('mine', '{"lifetime":5}');
    own.storeTest('other', '{"lifetime":6}');
    await loads();
    expect(storedTests()).toEqual([
      ['mine', '{"lifetime":5}'],
      ['other', '{"lifetime":6}'],
    ]);
    own.removeTest(own.ownTests.value[0]!.id);
    await loads();
    expect(storedTests()).toEqual([['other', '{"lifetime":6}']]);
  });

  test.each([
    '',
    'null',
    '{',
    '{"name":"mine"}',
    '[1, null, {"name":1,"text":"{}"}]',
    '[{"name":"a","text":"{"}]',
  ])('stored text that is not a list of tests is left alone: %s', async (text) => {
    await loads(text);
    expect(storedTests()).toEqual([]);
  });

  test('the valid part of a damaged list is read', async () => {
    await loads(
      '[{"name":"a","text":"{}"},{"name":"b","text":"{\\"lifetime\\":5}"},{"name":"c","text":"7"}]',
    );
    expect(storedTests()).toEqual([['b', '{"lifetime":5}']]);
  });

  test('the oldest tests are evicted when storage is full', async () => {
    await loads();
    const long = (name: string) => `{"lifetime":5,"about":"${name.repeat(900_000)}"}`;
    for (const name of ['a', 'b', 'c']) own.storeTest(name, long(name));
    expect(own.ownTests.value.map(({ name }) => name)).toEqual(['b', 'c']);
    await loads();
    expect(own.ownTests.value.map(({ name }) => name)).toEqual(['b', 'c']);
  });

  test('the newest stays, however long it is', async () => {
    await loads();
    own.storeTest('short', '{"lifetime":5}');
    own.storeTest('long', `{"lifetime":5,"about":"${'\\n'.repeat(900_000)}"}`);
    expect(own.ownTests.value.map(({ name }) => name)).toEqual(['long']);
  });

  test('changes from another tab are respected', async () => {
    await loads('[{"name":"a","text":"{\\"lifetime\\":5}"}]');
    stored.set(STORAGE_KEY, '[{"name":"b","text":"{\\"lifetime\\":5}"}]');
    own.storeTest('c', '{"lifetime":6}');
    expect(own.ownTests.value.map(({ name }) => name)).toEqual(['b', 'c']);
  });

  test('a test that comes with a link replaces no other', async () => {
    await loads();
    own.storeTest('mine', '{"lifetime":5}');
    own.storeSharedTest('mine', '{"lifetime":6}');
    own.storeSharedTest('mine', '{"lifetime":6}');
    own.storeSharedTest('', '{"lifetime":7}');
    own.storeSharedTest('scenario', '{"replicas":7}');
    expect(own.ownTests.value.map(({ name }) => name)).toEqual(['mine', 'mine-2', 'pasted-1']);
  });
});
