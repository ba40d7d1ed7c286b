import { deflateSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import type { BadInput } from '../../../src/engine/protocol/protocol';
import { fragmentOf, isLink, readLink } from '../../../src/share/link';
import { kindOf } from '../../../src/share/format';
import { RUN_LIMITS, readRunFile, runFileOf, type SharedRun } from '../../../src/share/shared-run';
import { randomBelow } from '../random';
import { realPage, type RealPage } from '../real-page';

const NEWER =
  'was made by a newer version of Raft Playground: it has format version 4, and this version reads 3';

const RUN: SharedRun = {
  scenario: 'first-election',
  seed: 1,
  actions: [{ at: 400_000, action: { do: 'crash', replica: 'S2' } }],
  moment: { now: 900_000, processed: 60, hash: '0123456789abcdef' },
  view: { selected: 'S3' },
};

const linkTo = (json: string): string => `#1.${deflateSync(json).toString('base64url')}`;

/** A link to the run with some fields replaced. */
const changed = (part: object): string => linkTo(JSON.stringify({ ...RUN, ...part }));

const isRefused = (read: SharedRun | BadInput): read is BadInput => 'place' in read;

async function refusal(fragment: string): Promise<string> {
  const read = await readLink(fragment);
  return isRefused(read) ? `${read.place}: ${read.message}` : 'not refused';
}

describe('a link that was damaged is refused', () => {
  let whole: string;

  beforeAll(async () => {
    whole = await fragmentOf(RUN);
    expect(await readLink(whole)).toEqual(RUN);
  });

  test('wherever it was cut short', async () => {
    for (let length = 3; length < whole.length; length++) {
      expect(await refusal(whole.slice(0, length)), `cut to ${length}`).toMatch(/^link: is damaged/);
    }
  });

  test('whichever bit was flipped', async () => {
    const bytes = Buffer.from(whole.slice(3), 'base64url');
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      const damaged = Buffer.from(bytes);
      damaged[bit >> 3]! ^= 1 << (bit & 7);
      const read = await readLink(`#1.${damaged.toString('base64url')}`);
      // The compression level in zlib's header does not affect the data, so the run may still be intact.
      if (!isRefused(read)) expect(read).toEqual(RUN);
    }
  });

  test('with a wrong character, or uncompressed data', async () => {
    expect(await refusal(`${whole.slice(0, 20)}!${whole.slice(21)}`)).toMatch(/^link: is damaged/);
    expect(await refusal(`#1.${Buffer.from('AAAA'.repeat(20)).toString('base64url')}`)).toMatch(/damaged/);
  });

  test('if it is random characters', async () => {
    const below = randomBelow(5);
    for (let nth = 0; nth < 300; nth++) {
      const letters = Buffer.from(Array.from({ length: below(200) }, () => below(256)));
      expect(await refusal(`#1.${letters.toString('base64url')}`)).toMatch(/^link: is damaged/);
    }
  });
});

test('a link opens despite what mail adds to it', async () => {
  const endings = ['.', ').', '%3E', '%E3%80%82', '_', '--', '%20Thanks', '?utm_source=mail&x=1', '==', '%'];
  const breaks = ['%20', '\r\n> ', '=\n', '%E2%80%8B', '%250A', '%3Cwbr%3E', '&shy;'];
  const below = randomBelow(7);

  for (let round = 0; round < 60; round++) {
    const run = { ...RUN, seed: below(10 ** below(9)) };
    const link = await fragmentOf(run);
    const cut = 3 + below(link.length - 3);
    const mailed =
      link.slice(0, cut) +
      breaks[round % breaks.length]! +
      link.slice(cut) +
      endings[round % endings.length]!;
    expect(await readLink(mailed), mailed).toEqual(run);
  }
});

describe('a link that asks for too much is refused', () => {
  test('too long itself', async () => {
    expect(await refusal(`#1.${'A'.repeat(70_000)}`)).toMatch(/^link: exceeds the limit of 64000 characters/);
  });

  test('small, but large once unpacked', async () => {
    const bomb = `#1.${deflateSync(Buffer.alloc(40_000_000, ' '), { level: 9 }).toString('base64url')}`;
    expect(bomb.length).toBeLessThan(64_000);
    expect(await refusal(`${bomb}.`)).toMatch(/unpacks to more/);
    expect(await refusal(bomb)).toBe('link: unpacks to more than the limit of 4000000 bytes');
  });

  test('nested too deeply', async () => {
    expect(await refusal(linkTo('['.repeat(1_000_000)))).toMatch(/^link: is/);
    expect(await refusal(linkTo('['.repeat(1_000_000) + ']'.repeat(1_000_000)))).toMatch(/^link: is/);
    const deep = `${'{"a":'.repeat(100_000)}1${'}'.repeat(100_000)}`;
    const action = `{"do":"tune","raft":${deep}}`;
    const json = JSON.stringify({ ...RUN, actions: [{ at: 0, action: 0 }] }).replace(
      '"action":0',
      `"action":${action}`,
    );
    expect(await refusal(linkTo(json))).toBe('link.actions[0].action: is nested more than 8 deep');
  });

  test.each<[string, object, string]>([
    [
      'actions',
      { actions: Array(RUN_LIMITS.actions + 1).fill(RUN.actions[0]) },
      'link.actions: has more than 10000 actions',
    ],
    [
      'a moment',
      { moment: { ...RUN.moment, now: 1e300 } },
      'link.moment.now: is not a whole number from 0 to 86400000000',
    ],
    [
      'events',
      { moment: { ...RUN.moment, processed: 1e12 } },
      'link.moment.processed: is not a whole number from 0 to 2000000',
    ],
    [
      'a scenario',
      { scenario: { text: 'x'.repeat(1_000_001), name: '' } },
      'link.scenario.text: has more than 1000000 characters',
    ],
  ])('too much of %s', async (_, part, why) => {
    expect(await refusal(changed(part))).toBe(why);
  });
});

describe('an invalid field is named by its place', () => {
  test.each<[object, string]>([
    [{ scenario: 5 }, 'link.scenario: is missing or not an object'],
    [{ scenario: { text: 5, name: '' } }, 'link.scenario.text: is not a string'],
    [{ seed: -1 }, 'link.seed: is not a whole number from 0 to 9007199254740991'],
    [{ seed: '1' }, 'link.seed: is not a whole number from 0 to 9007199254740991'],
    [{ seed: null }, 'link.seed: is not a whole number from 0 to 9007199254740991'],
    [{ actions: {} }, 'link.actions: is missing or not a list'],
    [{ actions: [7] }, 'link.actions[0]: is missing or not an object'],
    [
      { actions: [{ at: 0.5, action: { do: 'heal' } }] },
      'link.actions[0].at: is not a whole number from 0 to 86400000000',
    ],
    [{ actions: [{ at: 0, action: 'heal' }] }, 'link.actions[0].action: is missing or not an object'],
    [{ actions: [{ at: 0, action: {} }] }, 'link.actions[0].action.do: is missing or not a string'],
    [
      {
        actions: [
          { at: 2, action: { do: 'heal' } },
          { at: 1, action: { do: 'heal' } },
        ],
      },
      'link.actions[1].at: is earlier than the action before it',
    ],
    [{ moment: { now: 0, processed: 0 } }, 'link.moment.hash: is missing'],
    [{ moment: { now: 0, processed: 0, hash: '<b>' } }, 'link.moment.hash: is not 16 hexadecimal digits'],
    [
      { view: { selected: '__proto__' } },
      'link.view.selected: is not the name of a replica or client, such as S1 or C1',
    ],
    [{ view: { panel: 5 } }, 'link.view.panel: is not a string'],
    [
      { added: JSON.parse('['.repeat(40) + ']'.repeat(40)) as unknown },
      'link.added: is nested more than 32 deep',
    ],
  ])('%j', async (part, why) => {
    expect(await refusal(changed(part))).toBe(why);
  });

  test('an empty link, a list, a number, null', async () => {
    for (const json of ['[]', '7', 'null', '"run"']) {
      expect(await refusal(linkTo(json))).toBe('link: is missing or not an object');
    }
    expect(await refusal(linkTo('{'))).toBe('link: is damaged: it is not valid JSON');
    expect(await refusal(linkTo('{"__proto__":{}}'))).toBe('link.scenario: is missing');
  });

  test('a newer version is reported, and another page’s link is not ours', async () => {
    expect(await refusal('#4.abc')).toBe(`link: ${NEWER}`);
    expect(await refusal('#0.abc')).toBe('link: has an unknown format version: "0"');
    expect(isLink('#stage')).toBe(false);
  });

  test('in a file too', () => {
    const file = runFileOf(RUN);
    expect(kindOf(file)).toBe('run');
    expect(kindOf('{"replicas":5}')).toBe('other');
    expect(readRunFile(file.replace('"seed":1', '"seed":-1'))).toMatchObject({ place: 'run.seed' });
    expect(readRunFile(file.slice(0, -20))).toMatchObject({
      place: 'file',
      message: 'is damaged: it is not valid JSON',
    });
    expect(readRunFile(file.replace('_run":3', '_run":4'))).toEqual({ place: 'file', message: NEWER });
  });
});

describe('the run on screen outlives a bad link', () => {
  let page: RealPage;
  /** Opens a link while a run is under way, and returns that run's hash with the notices. */
  async function outlives(part: object): Promise<string> {
    page = await realPage();
    await page.moment.goTo(600_000);
    const hash = page.hash();
    expect(await page.opening.openShared(await readLink(changed(part)))).toBe(false);
    expect(page.hash()).toBe(hash);
    return page.noticeText();
  }

  test('that is refused as it is read', async () => {
    expect(await outlives({ seed: -1 })).toMatch(/^link\.seed: /);
  });

  test('to a scenario that is not there', async () => {
    expect(await outlives({ scenario: 'no-such' })).toBe(
      'link.scenario: this page has no scenario called "no-such"',
    );
  });

  test('to a scenario that the core refuses', async () => {
    const scenario = { text: '{"replicas":99}', name: '' };
    expect(await outlives({ scenario })).toMatch(/replicas/);
  });

  test('with an action that the core refuses', async () => {
    expect(await outlives({ actions: [{ at: 0, action: { do: 'explode' } }] })).toMatch(/explode/);
    expect(await outlives({ actions: [{ at: 0, action: { do: 'crash', replica: 'S77' } }] })).toMatch(/S77/);
  });
});

describe('seeking to a link’s moment is bounded', () => {
  /** A clock that ends the time slice at every check, so that each advance is short. */
  const slow = () => {
    let looks = 0;
    return () => (looks += 20);
  };
  const busy = { text: JSON.stringify({ replicas: 5, seed: 1, workload: { rate: 200 } }), name: '' };

  test('it stops after far more events than the link states', async () => {
    const page = await realPage(slow());
    const link = changed({
      scenario: busy,
      actions: [],
      moment: { ...RUN.moment, now: RUN_LIMITS.now, processed: 10 },
    });
    await page.opening.openShared(await readLink(link));
    expect(page.noticeText()).toMatch(/^link\.moment: reaching it takes more events than the link says/);
    expect(page.run.frame.value?.counters.processed).toBeLessThan(60_000);
  });

  test('the user can cancel it', async () => {
    const page = await realPage(slow());
    const link = changed({
      scenario: busy,
      actions: [],
      moment: { ...RUN.moment, now: RUN_LIMITS.now, processed: 2_000_000 },
    });
    const way = page.opening.openShared(await readLink(link));
    await until(() => page.moment.goingTo.value !== null);
    page.moment.stopSeeking();
    await way;
    expect(page.run.frame.value?.now).toBeLessThan(RUN_LIMITS.now);
    expect(page.noticeText()).toBe('');
  });

  test('a run that diverges from the sender’s is reported', async () => {
    const page = await realPage();
    await page.opening.openShared(await readLink(changed({})));
    expect(page.run.frame.value?.counters.processed).toBe(60);
    expect(page.noticeText()).toMatch(/^This run differs from the one that was shared/);

    await page.run.restart(2);
    expect(page.noticeText()).toBe('');
  });
});

async function until(there: () => boolean): Promise<void> {
  while (!there()) await new Promise((resolve) => setTimeout(resolve));
}
