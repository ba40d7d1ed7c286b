/** Compares the counts of `show` with plain counters in the same run, for our programs in Go. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { Workspace } from '../../cli/go/workspace';
import type { FolderResult } from '../../cli/go-test/results';
import type { GoFailure } from '../../cli/go-test/show/failure';
import { GoReplay } from '../../cli/go-test/show/replay';
import { lastFailureNear } from '../../cli/show/last-failure';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { cachedLabBuild } from '../../cli/lab/show/build';
import { askedLabRun } from '../../cli/lab/show/replay';
import type { Site } from '../../core/pkg/raft_debugger.js';
import { testOf } from '../../protocols/descriptor';
import { compiled } from '../../runtimes/go/built';
import { goGuest } from '../../runtimes/go/process';
import { traceOf } from '../../runtimes/replay/replay';
import { freshCache } from '../fresh-cache';
import {
  expectValuesToGiveOutcomes,
  isScript,
  listed,
  listening,
  RESTART,
  totalOf,
  watchAll,
} from './counts';
import { writeTestedService } from './kv-tested';
import type { Design } from './kv-folders';
import { inVariant } from './lab-variants';
import { setupOf } from './run';
import { runCli } from './run-cli';
import { writeShardedLab } from './sharded-lab';
import { writeStyledLab } from './styled-lab';

const top = mkdtempSync(join(tmpdir(), 'raft-go-counts-'));
beforeAll(() => {
  for (const [name, value] of Object.entries(freshCache(join(top, 'cache')))) vi.stubEnv(name, value);
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(top, { recursive: true });
});

/** Makes each `if`, `return`, `go`, assignment and call print its place first. Returns those places. */
function addPrints(path: string): string[] {
  const places: string[] = [];
  let isInFunction = false;

  const lines = readFileSync(path, 'utf8')
    .split('\n')
    .map((text, nth) => {
      if (/^\S/.test(text)) isInFunction = text.startsWith('func ');
      if (
        !isInFunction ||
        !/^\t+(if |return\b|go |[\w.[\], ]+ [:+]?= |[\w.]+\(.*\)$)/.test(text) ||
        /^\t+(for|case|switch) /.test(text)
      )
        return text;

      places.push(`${basename(path)}:${nth + 1}`);
      return `print("<${places.at(-1)!}>\\n");${text}`;
    });
  writeFileSync(path, lines.join('\n'));
  return places;
}

/** `show` needs a failure, so this adds a test that fails after `calls`. Returns the folder. */
function withStop(folder: string, name: string, calls: string): string {
  const text = `package ${name}\n\nimport "testing"\n\nfunc TestStops(t *testing.T) { ${calls}; t.Fatal("this test stops here") }\n`;
  writeFileSync(join(folder, 'stops_test.go'), text);
  return folder;
}

function copyOf(path: string, inner = ''): string {
  cpSync(new URL(path, import.meta.url), join(top, path), { recursive: true });
  return join(top, path, inner);
}

const serviceWithFaults = (path: string): string =>
  withStop(
    writeTestedService(join(top, path), basename(path) as Design, false),
    'kvraft',
    'runFaults(t, 250)',
  );

const OF_SERVICE = ['server.go', 'client.go', '../raft/raft.go'];

// oxfmt-ignore
const TESTED: [path: string, pattern: string, files: string[], write: (path: string) => string][] = [
  ['services/sharded', 'SnapshotLacksData$', OF_SERVICE, (path) => writeShardedLab(join(top, path))],
  ['services/appends', 'Stops', OF_SERVICE, serviceWithFaults],
  ['services/versions', 'Stops', [...OF_SERVICE, 'rsm/rsm.go'], serviceWithFaults],
  ['rafts/probed', 'Syntax', ['syntax.go'], copyOf],
  ['rafts/daemons', 'TestStops', ['counter.go'], daemons],
  ['rafts/early-daemons', 'TestStops', ['counter.go'], daemons],
  ['rafts/simulated', 'TestStops$', ['doc.go'], (path) => withStop(copyOf(path), 'simulated', 'DPrintf("%s", new(tally).String())')],
  ['rafts/slow-places', 'Stops', ['raft.go'], (path) => withStop(copyOf(path, 'raft1'), 'raft', 'TestHangBesideTicker(t); TestHangOnLockOrder(t); TestHangOnLockLeftBehind(t)')],
];

/** A test gets no verdict if its servers assign to a package-level variable, so that assignment has to go. */
function daemons(path: string): string {
  const folder = copyOf(path, 'counter');
  const file = join(folder, 'counter.go');
  writeFileSync(file, readFileSync(file, 'utf8').replace('lastName = name', '_ = name'));
  return withStop(folder, 'counter', 'TestKillEndsOneServer(t)');
}

const SEARCHED = ['rafts/lab-raft.go', 'rafts/lab-styles.go', 'rafts/lab-habits.go'];

/** `show` does not count the lines of a tester, and replays neither `RawNode` nor a program in real time. */
const CANNOT_BE_ASKED = [
  'rafts/tested-lab',
  'rafts/faults_test.go',
  'services/tester',
  'rafts/rawnode',
  'rafts/fixed-leader.rs',
];

test('each of our programs has its counts compared, here or in counts.test.ts', () => {
  const all = ['rafts', 'services']
    .flatMap(listed)
    .filter((path) => !isScript(path) && !path.endsWith('.ts'));
  expect([...TESTED.map(([path]) => path), ...SEARCHED, ...CANNOT_BE_ASKED].sort()).toEqual(all.sort());
});

/** The first site on a line is its print. */
const siteAt = (place: string, sites: Site[]): number =>
  sites.findIndex(({ file, line }) => `${basename(file)}:${line}` === place) + 1;

test.each(TESTED)('the counts and values of %s are true in a test', async (path, pattern, files, write) => {
  const folder = write(path);
  const isService = path.startsWith('services');
  const places = files.flatMap((file) => addPrints(join(folder, file)));

  const { stdout, stderr, status } = runCli(
    ['test', '--run', pattern, '--seed', '1', '--no-explain', '--json'],
    folder,
  );
  expect(status, stdout + stderr).toBe(1);
  const { log, message } = (JSON.parse(stdout) as FolderResult).tests[0]!.groups[0]!;
  const [beforeFailure = ''] = readFileSync(log!, 'utf8').split(message);
  expect(places.filter((place) => beforeFailure.includes(`<${place}>`)).length).toBeGreaterThan(2);

  await Workspace.with(async (workspace) => {
    const replay = await GoReplay.of(lastFailureNear(folder) as GoFailure, workspace);
    const run = replay.asked({});
    const { tallies = [] } = await run.replay(watchAll(run.sites));
    expectValuesToGiveOutcomes(tallies, run.sites, isService ? undefined : 0);

    // Each instance, and each line of its start, must belong to exactly one peer.
    const ofPeers = [];
    for (const replica of replay.replicas!.filter((one) => /^Peer [^(]*$/.test(one)))
      ofPeers.push(...(await run.replay({ ...watchAll(run.sites), replica })).tallies!);

    for (const place of places) {
      const site = siteAt(place, run.sites);
      const printed = beforeFailure.split(`<${place}>`).length - 1;

      expect(totalOf(site, tallies), place).toBe(printed);
      if (isService && !place.startsWith('client.go')) expect(totalOf(site, ofPeers), place).toBe(printed);
    }
  });
});

const COMMAND = {
  at: 2_000_000,
  action: { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'command', value: 'v1' },
} as const;

test("the counts and values of our Raft's styles are true in the search", async () => {
  const folder = join(top, 'styled');
  writeStyledLab(folder);
  const files = SEARCHED.map((path) => basename(path).replace('lab-raft', 'raft'));
  const places = files.flatMap((file) => addPrints(join(folder, 'src/raft1', file)));

  const lab = await readLab(folder);
  const built = await buildRaft(lab);
  const probed = await cachedLabBuild(lab, built, {});

  for (const style of [
    'event loop in batches, atomics',
    'channel as lock, a slow Make',
    'RWMutex, persister goroutine',
  ]) {
    const program = inVariant(built, style);
    const printed = new Map<string, number>();
    const guest = listening(goGuest(await compiled(program.go!)), printed);

    const scripted = { setup: setupOf(program, { test: testOf(3) }), actions: [COMMAND, ...RESTART] };
    const trace = await traceOf(guest, scripted, 3_000_000);
    const { go } = inVariant({ ...built, go: probed.go }, style);
    const run = await askedLabRun({ ...scripted, trace }, { ...probed, go: go! }, {});
    const { tallies = [] } = await run.replay(watchAll(run.sites));

    expect(printed.size).toBeGreaterThan(20);
    for (const place of places)
      expect(totalOf(siteAt(place, run.sites), tallies), `${style}: ${place}`).toBe(
        printed.get(`<${place}>`) ?? 0,
      );
    expectValuesToGiveOutcomes(tallies, run.sites);
  }
});
