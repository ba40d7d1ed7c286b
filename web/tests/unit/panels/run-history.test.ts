/** Every run that the reader made can be reached again, as she left it. */
import { expect, test } from 'vitest';
import type { SavedRun } from '../../../src/panels/share/saved-run';
import type { HistoryEntry } from '../../../src/panels/share/entries';
import { randomBelow, sampleSize, seeds } from '../random';
import { linkOf, ModelTab, runCalled } from './model-tab';

const REPEAT = { is: 'repeat', compared: '' } as const;

/** The model: each run that she has touched, by its title. */
class Reader {
  readonly tab = new ModelTab();
  readonly made = new Map<string, SavedRun>();
  /** For each run of Compare, the title of the run that it has replaced. */
  readonly #lenders = new Map<string, string>();
  #count = 0;

  /** An older copy on the stage would lose her later work as soon as she goes on in it. */
  expectLatestOnStage(): void {
    const { stage } = this.tab;
    if (stage && this.made.has(stage.title)) expect(stage).toEqual(this.made.get(stage.title));
  }

  #edit(change: (run: SavedRun, branch: SavedRun['branches']['all'][number]) => void): void {
    const { stage } = this.tab;
    if (!stage) return;

    this.tab.click();
    change(stage, stage.branches.all[stage.branches.current]!);
    this.made.set(stage.title, structuredClone(stage));
    void this.tab.history.record();
  }

  acts = (): void =>
    this.#edit((run, branch) => {
      run.moment = branch.end = { now: ++this.#count, processed: this.#count };
      branch.actions.push({ at: this.#count, action: { do: 'heal' } });
    });

  branches = (): void =>
    this.#edit(({ branches }, branch) => {
      branches.current = branches.all.length;
      branches.all.push({ ...structuredClone(branch), number: branches.current, parent: 0 });
    });

  renames = (): void => this.#edit((_, branch) => (branch.name = `name ${++this.#count}`));

  rewinds = (): void => {
    if (this.made.has(this.tab.stage?.title ?? ''))
      this.#edit((run) => (run.moment = { now: 0, processed: 0 }));
  };

  drops = (kind = 'file'): void => {
    this.tab.click();
    const run = runCalled(`${kind} ${++this.#count}`);
    void this.tab.open(run, { from: 'run.json' }).then(() => this.made.set(run.title, run));
    this.closesView();
  };

  closesView = (): void => {
    this.tab.click();
    this.pressesEsc();
  };

  /** Browsers do not count this key as input. */
  pressesEsc = (): void => {
    this.tab.view = null;
    this.tab.history.show();
  };

  watchesWorstRun = async (): Promise<void> => {
    await this.tab.finishAll();
    const lender = this.tab.stage?.title;
    if (lender === undefined) return;

    this.tab.click();
    const run = runCalled(`worst ${++this.#count}`);
    this.#lenders.set(run.title, this.#lenders.get(lender) ?? lender);
    this.tab.hasCompare = true;
    void this.tab.open(run, { standIn: REPEAT });
  };

  returnsToOriginal = async (): Promise<void> => {
    await this.tab.finishAll();
    const lender = this.#lenders.get(this.tab.stage?.title ?? '');
    if (lender === undefined) return;

    this.tab.click();
    void this.tab.history.giveBack();
    await this.tab.finishAll();
    expect(this.tab.stage?.title).toBe(lender);
  };

  /** Saving takes a few milliseconds. Everything else may still be under way. */
  reloads = async (): Promise<void> => {
    await this.tab.finishAll('save');
    this.tab.load('reload');
  };

  followsLink = (address: string): void => {
    this.tab.click();
    void this.tab.history.visit(address, 'push');
  };

  entersLink = (): void => this.tab.enter(linkOf(runCalled(`shared ${++this.#count}`)));

  /** The titles of the runs that Back and Forward lead to. */
  async walks(): Promise<Set<string>> {
    const { tab } = this;
    const seen = new Set<string>();
    const look = async (by: number) => {
      tab.go(by);
      await tab.finishAll();
      this.expectLatestOnStage();
      if (tab.stage) seen.add(tab.stage.title);
    };

    await tab.finishAll();
    this.closesView();
    await look(0);

    // The walk itself must add no entries, or it would never end.
    const { length } = tab.entries;
    for (let steps = tab.position; steps > 0; steps--) await look(-1);
    for (let steps = 1; steps < length; steps++) await look(1);
    expect(tab.entries).toHaveLength(length);
    return seen;
  }
}

/** Each of these seeds has failed once. */
const FAILED = [4554425, 11222223, 22673097];

test.each([...FAILED, ...seeds(sampleSize(500, 100))])(
  'no order of clicks loses a run (seed %i)',
  async (seed) => {
    const below = randomBelow(seed);
    const she = new Reader();
    const { tab } = she;
    const ADDRESSES = ['#learn', '#gallery', '#lesson', '#compare', '#scenario'];
    const address = () => ADDRESSES[below(ADDRESSES.length)]!;

    const moves: (() => unknown)[] = [
      ...[she.acts, she.acts, she.branches, she.renames, she.rewinds],
      ...[she.drops, she.drops, () => she.drops('long file'), she.entersLink],
      ...[
        she.watchesWorstRun,
        she.returnsToOriginal,
        seed % 2 === 0 ? she.pressesEsc : she.closesView,
        she.reloads,
      ],
      ...[-1, -1, -1, -2, 1, 1].map((by) => () => tab.go(by)),
      () => she.followsLink(address()),
      () => tab.enter(address()),
    ];

    await tab.finishAll();
    for (let step = 0; step < 30; step++) {
      await moves[below(moves.length)]!();
      for (let left = below(8); left >= 0; left--) await tab.finish(below(tab.work.length + 1));
      she.expectLatestOnStage();
    }

    const seen = await she.walks();
    expect([...she.made.keys()].filter((title) => !seen.has(title))).toEqual([]);
    expect(tab.unaskedPushes).toBe(0);
  },
);

async function withFourRuns(): Promise<Reader> {
  const she = new Reader();
  for (let runs = 0; runs < 4; runs++) {
    await she.tab.finishAll();
    if (runs > 0) she.drops();
    await she.tab.finishAll();
    she.acts();
  }
  await she.tab.finishAll();
  return she;
}

test('each run has one entry, and the newest of three quick presses of Back wins', async () => {
  const { tab, made } = await withFourRuns();
  for (let presses = 0; presses < 3; presses++) {
    tab.go(-1);
    await tab.finish(0);
  }
  while (tab.work.length > 0) await tab.finish(tab.work.length - 1);

  expect(tab.stage).toEqual([...made.values()][0]);
  expect(tab.entries.map(({ state }) => state?.run)).toEqual([...made.values()]);
});

test('after Back and a dropped file, one step back leads to the run that the file has replaced', async () => {
  const she = await withFourRuns();
  she.tab.go(-2);
  await she.tab.finishAll();
  const replaced = she.tab.stage;

  she.drops();
  await she.tab.finishAll();
  she.tab.go(-1);
  await she.tab.finishAll();
  expect(she.tab.stage).toEqual(replaced);
});

test.for(['#scenario', linkOf(runCalled('shared'))])(
  'after Back, entering %s pushes nothing until the next click, and Back returns to her run',
  async (address) => {
    for (const clicksFirst of [false, true]) {
      const she = await withFourRuns();
      const { tab } = she;
      tab.go(-1);
      await tab.finishAll();
      const own = tab.stage;

      tab.enter(address);
      await tab.finishAll();
      expect(tab.stage).not.toEqual(own);
      if (clicksFirst) tab.click();

      tab.go(-1);
      await tab.finishAll();
      expect(tab.stage).toEqual(own);
      expect(tab.unaskedPushes).toBe(0);

      // The entered address has discarded the fourth run's entry, and a click adds it again.
      expect([...(await she.walks())]).toEqual(expect.arrayContaining([...she.made.keys()]));
    }
  },
);

test.for(['Back', 'a reload'])('after %s, Esc closes a view, and the address shows her run', async (how) => {
  const she = await withFourRuns();
  const { tab } = she;
  for (const address of how === 'Back' ? ['#learn', '#gallery'] : ['#learn']) {
    she.followsLink(address);
    await tab.finishAll();
  }
  if (how === 'Back') tab.go(-1);
  else await she.reloads();
  await tab.finishAll();

  she.pressesEsc();
  await tab.finishAll();
  expect(tab.entries[tab.position]!.fragment).toBe(linkOf(tab.stage!));
  expect(tab.unaskedPushes).toBe(0);
  expect([...(await she.walks())]).toEqual(expect.arrayContaining([...she.made.keys()]));
});

test('a link that is followed while the page is still starting opens', async () => {
  const tab = new ModelTab();
  await tab.finishAll();

  tab.load('new', '#learn');
  await tab.finishAll();
  expect([tab.view, tab.entries[tab.position]!.fragment]).toEqual(['#learn', '#learn']);
});

test('the entries of version 2.0 still open', async () => {
  const { tab, made } = await withFourRuns();
  for (const entry of tab.entries) {
    const { runId, run, origin } = entry.state!;
    const { isBundled: _, ...old } = run!;
    entry.state = { place: `0.5${entry.fragment}`, runId, run: old, origin } as HistoryEntry;
  }
  tab.stored = null;
  tab.load('reload');

  for (const run of [...made.values()].reverse()) {
    await tab.finishAll();
    expect(tab.stage?.branches).toEqual(run.branches);
    tab.go(-1);
  }
});
