/** Our correct Go programs that have tests, and how many of the 1,000 runs with slow places each test gets. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeTestedService } from '../programs/kv-tested';
import { writeShardedLab } from '../programs/sharded-lab';
import { writeTestedLab } from '../programs/tested-lab';

export interface CorrectLab {
  name: string;
  /** Returns the folder of the tests. */
  write: (top: string) => string;
  /** By the test's name. */
  runs: Record<string, number>;
}

function writeRaft(top: string): string {
  const folder = writeTestedLab(top);
  const withFaults = readFileSync(new URL('../programs/rafts/faults_test.go', import.meta.url), 'utf8');
  const test = 'var chosenBug string\n\nfunc TestFaults(t *testing.T) { withFaults(t, "") }\n';
  writeFileSync(join(folder, 'faults_test.go'), withFaults + test);
  return folder;
}

/** Each of these tests turns on the bug that it is named after, unless that line is removed. */
function writeShardedWithoutBugs(top: string): string {
  const folder = writeShardedLab(top);
  const path = join(folder, 'test_test.go');
  const tests = readFileSync(path, 'utf8');

  const choice = 'bug = t.Name()[len("Test"):]';
  if (!tests.includes(choice)) throw new Error(`the sharded tests have no ${choice}`);
  writeFileSync(path, tests.replace(choice, ''));
  return folder;
}

export const CORRECT_LABS: CorrectLab[] = [
  {
    name: 'raft',
    write: writeRaft,
    runs: {
      TestElection3A: 40,
      TestAgree3B: 40,
      TestPersist3C: 60,
      TestFigure8Unreliable3C: 100,
      TestSnapshot3D: 80,
      TestBusyClients3D: 20,
      TestFaults: 160,
    },
  },
  { name: 'appends', write: (top) => writeTestedService(top, 'appends', false), runs: { Test_correct: 150 } },
  {
    name: 'versions',
    write: (top) => writeTestedService(top, 'versions', false),
    runs: { Test_correct: 150 },
  },
  {
    name: 'sharded',
    write: writeShardedWithoutBugs,
    // The other tests repeat these, or expect what only their bug does.
    runs: {
      TestNone: 25,
      TestReadsAfterFreeze: 25,
      TestInstallsAgain: 25,
      TestStaleRead: 25,
      TestOnlyLeaderApplies: 25,
      TestMergesShard: 25,
      TestSnapshotLacksDataBeforeMove: 25,
      TestSnapshotLacksTable: 25,
    },
  },
];
