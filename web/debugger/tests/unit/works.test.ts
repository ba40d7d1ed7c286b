/** No typed code is lost: with many programs, two tabs, a browser that refuses, and what release 0.1 stored. */
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { IDBFactory } from 'fake-indexeddb';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { randomBelow, seeds } from '../../../tests/unit/random';
import { stubStorage } from '../../../tests/unit/stored';

const downloads = vi.hoisted((): [name: string, text: string][] => []);

vi.mock('../../../src/ui/download', () => ({
  fileName: (name: string) => name,
  download: (name: string, _: string, text: string) => downloads.push([name, text]),
}));

let local: Map<string, string>;

beforeEach(() => {
  local = stubStorage('localStorage');
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('navigator', {});
  downloads.length = 0;
});

const codeOf = (program: SharedProgram | null) => program?.files[program.main];

/** A new tab of the same browser. */
async function newTab() {
  vi.resetModules();
  stubStorage('sessionStorage');
  const window = new EventTarget();
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  const draft = await import('../../workbench/draft');
  const works = await import('../../workbench/storage/works');
  const { notices } = await import('../../../src/state/browser/notices');
  await draft.loaded;
  const code = () => codeOf(draft.draft.value);
  return {
    ...draft,
    ...works,
    code,
    open: (main: string, text: string, step?: unknown) =>
      draft.whenStored(() => draft.replace({ main, files: { [main]: text }, step })),
    type: (text: string) =>
      draft.change({ typed: true, files: { [draft.draft.value!.main]: code()! + text } }),
    all: () => works.works.value.map(({ program }) => codeOf(program.value)),
    noticeTexts: () => notices.value.map(({ text }) => text),
    /** Returns false if the browser would ask before it closes the tab. */
    close: () => window.dispatchEvent(new Event('beforeunload', { cancelable: true })),
  };
}

const stored = async () => (await newTab()).all();

/** As in Chromium, the request succeeds and then the transaction aborts. */
function fillDisk() {
  const { put } = IDBObjectStore.prototype;
  return vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, value) {
    const request = put.call(this, value);
    request.addEventListener('success', () => {
      this.transaction.abort();
      Object.assign(this.transaction, { error: new DOMException('full', 'QuotaExceededError') });
    });
    return request;
  });
}

function fillLocalStorage() {
  return vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
}

describe('one tab', () => {
  test('keeps every program, also under one name, and opens the last one again', async () => {
    const tab = await newTab();
    const typed = Array.from({ length: 40 }, (_, nth) => `starter ${nth}`);
    for (const text of typed) {
      await tab.open('replica.py', 'starter');
      tab.type(text.slice('starter'.length));
    }
    await tab.whenStored(() => tab.reopen(tab.works.value.at(-1)!));
    const next = await newTab();
    expect(next.all()).toEqual(typed.toReversed());
    expect(next.code()).toBe('starter 0');
  });

  test('stores the same code once', async () => {
    const tab = await newTab();
    for (const text of ['a', 'b', 'a']) await tab.open('replica.py', text);
    await tab.flush();
    expect(await stored()).toEqual(['b', 'a']);
  });

  test('finds her latest code for a step, and not a friend’s or a reset starter', async () => {
    const tab = await newTab();
    const step = { id: 'week', title: 'Votes' };
    await tab.open('week.js', 'blank', step);
    tab.type(' mine');
    await tab.open('week.js', 'blank', step);
    await tab.whenStored(() =>
      tab.replace({ main: 'week.js', files: { 'week.js': 'a friend’s' }, typed: true }),
    );
    await tab.flush();
    const { workOnStep } = await newTab();
    expect(codeOf(workOnStep({ ...step, text: 'corrected' }, 'week.js')!.program.value)).toBe('blank mine');
    expect(workOnStep({ ...step, title: 'Logs' }, 'week.js')).toBeUndefined();
    expect(workOnStep(step, 'week.py')).toBeUndefined();
  });

  test('finds the code for a step that has a new title', async () => {
    const tab = await newTab();
    const { rememberStep } = await import('../../../src/state/learner/step-titles');
    const step = { id: 'week', title: 'Votes' };
    rememberStep(step, { 'week.js': 'blank' });
    await tab.open('week.js', 'blank', step);
    tab.type(' mine');
    await tab.flush();

    const retitled = { ...step, title: 'Voting' };
    rememberStep(retitled, { 'week.js': 'blank' });
    const { workOnStep } = await newTab();
    expect(codeOf(workOnStep(retitled, 'week.js')!.program.value)).toBe('blank mine');
  });

  test('deletes only the chosen program', async () => {
    const tab = await newTab();
    for (const text of ['a', 'b']) await tab.open('replica.py', text);
    await tab.remove(tab.openWork.value!);
    tab.change({ seed: 2 });
    expect(tab.draft.value).toBeNull();
    expect(await stored()).toEqual(['a']);
  });

  test('keeps the last keys if the page ends before they are written', async () => {
    const tab = await newTab();
    await tab.open('replica.py', 'a');
    await tab.flush();
    const disk = fillDisk();
    tab.type('b');
    expect(tab.close()).toBe(true);
    await tab.flush();
    disk.mockRestore();
    expect(await stored()).toEqual(['ab']);
    expect([...local.keys()].filter((name) => name.includes('unsaved'))).toEqual([]);
  });

  test('offers code that has grown too large to open as a file', async () => {
    const tab = await newTab();
    await tab.open('replica.py', 'a');
    tab.type('#'.repeat(4_000_000));
    await tab.flush();
    const next = await newTab();
    expect(next.draft.value).toBeNull();
    next.saveAsFile(next.works.value[0]!);
    expect(downloads[0]![1] === programFile(tab.draft.value!)).toBe(true);
  });
});

describe('two tabs on one program', () => {
  async function twoTabs() {
    const one = await newTab();
    await one.open('replica.py', 'start');
    await one.flush();
    return [one, await newTab()] as const;
  }

  test('keep both versions if both type, and say so once', async () => {
    const [one, two] = await twoTabs();
    for (const key of 'ab') {
      one.type(key);
      two.type(key.toUpperCase());
      await Promise.all([one.flush(), two.flush()]);
    }
    expect([one.code(), two.code()]).toEqual(['startab', 'startAB']);
    expect(new Set(await stored())).toEqual(new Set(['startab', 'startAB']));
    expect([...one.noticeTexts(), ...two.noticeTexts()]).toEqual([
      'Another tab changed replica.py too. Both versions are under “Steps and programs”.',
    ]);
  });

  test('take turns on one version, and a new seed overwrites no code', async () => {
    const [one, two] = await twoTabs();
    one.type(' one');
    await one.flush();
    two.change({ seed: 5 });
    await two.sync();
    two.type(' two');
    await two.flush();
    expect(await stored()).toEqual(['start one two']);
  });

  test('do not delete what the other has typed since', async () => {
    const [one, two] = await twoTabs();
    one.type(' one');
    await one.flush();
    await two.remove(two.openWork.value!);
    expect(two.noticeTexts()).toEqual([expect.stringContaining('not deleted')]);
    expect(await stored()).toEqual(['start one']);
  });

  test('store it again if one types after the other has deleted it', async () => {
    const [one, two] = await twoTabs();
    await one.remove(one.openWork.value!);
    await two.sync();
    two.type(' two');
    await two.flush();
    expect(await stored()).toEqual(['start two']);
  });

  test.each(seeds(12))('lose no key in any order, with a disk that fills up (seed %i)', async (seed) => {
    const below = randomBelow(seed);
    const tabs = [...(await twoTabs())];
    const keys: string[] = [];
    let disk: ReturnType<typeof fillDisk> | undefined;
    for (let turn = 0; turn < 60; turn++) {
      const nth = below(2);
      const tab = tabs[nth]!;
      const actions: (() => unknown)[] = [
        ...Array.from({ length: 4 }, () => () => tab.type(keys[keys.push(` <${turn}>`) - 1]!)),
        () => tab.change({ seed: turn }),
        () => tab.flush(),
        () => tab.sync(),
        () => new Promise(setImmediate),
        () => tab.open('replica.py', 'start'),
        () => tab.whenStored(() => tab.reopen(tab.works.value[below(tab.works.value.length)]!)),
        () => {
          disk?.mockRestore();
          disk = disk ? undefined : fillDisk();
        },
        async () => {
          tab.close();
          tabs[nth] = await newTab();
        },
      ];
      await actions[below(actions.length)]!();
    }
    disk?.mockRestore();
    for (const tab of tabs) await tab.flush();
    const all = (await stored()).join();
    expect(keys.filter((key) => !all.includes(key))).toEqual([]);
  });
});

describe('a browser that refuses', () => {
  test.each([
    ['full', fillDisk],
    ['unavailable', () => vi.stubGlobal('indexedDB', undefined)],
  ])('(%s) is reported before anything is replaced, and the file has the code', async (why, refuse) => {
    refuse();
    fillLocalStorage();
    const tab = await newTab();
    await tab.open('replica.py', 'a');
    tab.type('b');
    await tab.open('other.py', 'c');
    expect([tab.refusal.value, tab.code(), tab.close()]).toEqual([why, 'ab', false]);
    tab.atRisk.value.forEach(tab.saveAsFile);
    expect(readProgramFile(downloads[0]![1])).toMatchObject({ files: { 'replica.py': 'ab' } });
    tab.postponed.value!();
    expect([tab.all(), tab.close()]).toEqual([['c', 'ab'], true]);
  });

  test('gets the code once it has room again', async () => {
    const tab = await newTab();
    const disk = fillDisk();
    await tab.open('replica.py', 'a');
    tab.type('b');
    await tab.flush();
    disk.mockRestore();
    await tab.open('other.py', 'c');
    await tab.flush();
    expect([tab.refusal.value, await stored()]).toEqual([null, ['c', 'ab']]);
  });
});

describe('what release 0.1 stored', () => {
  const PROGRAMS = /^raft-playground\.(program$|earlier-programs$|step\.)/;

  /** Fills `localStorage`, and returns the programs in it. */
  function release(whose: string): SharedProgram[] {
    const file = readFileSync(
      new URL(`../../../tests/stored/local-storage-of-${whose}.json`, import.meta.url),
      'utf8',
    );
    for (const [name, text] of Object.entries(JSON.parse(file) as Record<string, string>))
      local.set(name, text);
    return [...local]
      .filter(([name]) => PROGRAMS.test(name))
      .flatMap(([, text]) => text.trim().split('\n'))
      .map((line) => readProgramFile(line) as SharedProgram);
  }

  test.each([
    ['student', 4],
    ['teacher', 1],
  ])('for a %s moves whole, once, and the same program is open', async (whose, count) => {
    const programs = release(whose);
    const open = readProgramFile(local.get('raft-playground.program')!);
    const others = [...local].filter(([name]) => !PROGRAMS.test(name));
    expect((await newTab()).draft.value).toEqual(open);
    expect([...local].filter(([name]) => !name.endsWith('open-program'))).toEqual(others);
    const next = await newTab();
    expect(next.draft.value).toEqual(open);
    expect(next.works.value).toHaveLength(count);
    expect(next.works.value.map(({ program }) => program.value)).toEqual(expect.arrayContaining(programs));
  });

  test('gives each step its code', async () => {
    release('student');
    const before = new Map(local);
    const { workOnStep } = await newTab();
    for (const main of ['write-heartbeats.js', 'write-heartbeats.py'])
      expect(workOnStep('write-heartbeats', main)!.program.value).toEqual(
        readProgramFile(before.get(`raft-playground.step.${main}`)!),
      );
  });

  test('stays in localStorage, and opens, until the database has taken it', async () => {
    release('student');
    const before = [...local];
    const disk = fillDisk();
    expect(await stored()).toHaveLength(4);
    expect([...local]).toEqual(expect.arrayContaining(before));
    disk.mockRestore();
    expect(await stored()).toHaveLength(4);
    expect(local.has('raft-playground.program')).toBe(false);
  });

  test('is taken over again if an old tab writes later, and a damaged line is kept', async () => {
    const [program] = release('teacher');
    await newTab();
    local.set(
      'raft-playground.program',
      programFile({ ...program!, main: 'a.js', files: { 'a.js': 'later' } }),
    );
    local.set('raft-playground.earlier-programs', '{"raft_playground_program":1,"prog');
    await newTab();
    const tab = await newTab();
    expect(tab.all()).toEqual(['later', undefined, codeOf(program!)]);
    expect(tab.works.value[1]!.record.file).toBe('{"raft_playground_program":1,"prog\n');
  });

  test('is left alone if a newer version has used this browser', async () => {
    release('student');
    local.set('raft-playground.version', '2');
    const before = new Map(local);
    const tab = await newTab();
    expect([tab.all(), tab.refusal.value, local]).toEqual([[], 'unavailable', before]);
  });
});
