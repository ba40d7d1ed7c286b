/** Compares the counts of `show` with plain counters in the same run, for our Raft and our services in Go. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { Workspace } from '../../cli/go/workspace';
import type { FolderResult } from '../../cli/go-test/results';
import type { GoFailure } from '../../cli/go-test/show/failure';
import { GoReplay } from '../../cli/go-test/show/replay';
import { lastFailureNear } from '../../cli/show/last-failure';
import { freshCache } from '../fresh-cache';
import { expectValuesToGiveOutcomes, totalOf, watchAll } from './counts';
import { writeTestedService } from './kv-tested';
import { runCli } from './run-cli';
import { writeShardedLab } from './sharded-lab';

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

/** Runs the correct service through its partitions and restarts. */
const STOPS = `package kvraft

import "testing"

func TestStops(t *testing.T) {
	runFaults(t, 250)
	t.Fatal("this test stops here")
}
`;

test.each([
  ['sharded', 'SnapshotLacksData$'],
  ['appends', 'Stops'],
  ['versions', 'Stops'],
] as const)('the counts and values of the %s service and its Raft are true', async (name, pattern) => {
  const folder =
    name === 'sharded' ? writeShardedLab(join(top, name)) : writeTestedService(join(top, name), name, false);
  if (name !== 'sharded') writeFileSync(join(folder, 'stops_test.go'), STOPS);
  const places = ['server.go', 'client.go', '../raft/raft.go'].flatMap((file) =>
    addPrints(join(folder, file)),
  );

  const { stdout, stderr, status } = runCli(
    ['test', '--run', pattern, '--seed', '1', '--no-explain', '--json'],
    folder,
  );
  expect(status, stdout + stderr).toBe(1);
  const { log, message } = (JSON.parse(stdout) as FolderResult).tests[0]!.groups[0]!;
  const [beforeFailure = ''] = readFileSync(log!, 'utf8').split(message);

  await Workspace.with(async (workspace) => {
    const replay = await GoReplay.of(lastFailureNear(folder) as GoFailure, workspace);
    const run = replay.asked({});
    const { tallies = [] } = await run.replay(watchAll(run.sites));
    expectValuesToGiveOutcomes(tallies, run.sites);

    // Each instance, and each line of its start, must belong to exactly one peer.
    const ofPeers = [];
    for (const replica of replay.replicas!.filter((one) => /^Peer [^(]*$/.test(one)))
      ofPeers.push(...(await run.replay({ ...watchAll(run.sites), replica })).tallies!);

    for (const place of places) {
      const ofPrint = run.sites.findIndex(({ file, line }) => `${basename(file)}:${line}` === place);
      const printed = beforeFailure.split(`<${place}>`).length - 1;

      expect(totalOf(ofPrint + 1, tallies), place).toBe(printed);
      if (!place.startsWith('client.go')) expect(totalOf(ofPrint + 1, ofPeers), place).toBe(printed);
    }
  });
});
