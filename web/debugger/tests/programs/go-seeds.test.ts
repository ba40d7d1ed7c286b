/**
 * People store seeds, and build their code again with a later release. One more linked function in our runtime can change
 * every seed's run. So never change a hash here: fix the runtime.
 *
 * Each release of Go has its own runs on each platform. Where we have no hashes, the test checks that our runtime's sources
 * are still the ones that gave the hashes.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { PREFERRED } from '../../cli/go/versions';
import { Workspace } from '../../cli/go/workspace';
import { buildTests } from '../../cli/go-test/engine/build';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { testOf } from '../../protocols/descriptor';
import { writeLab } from './lab-folders';
import { service, setupOf } from './run';
import { writeTestedLab } from './tested-lab';

const SEEDS = [1, 2, 3];

const HASHES: Record<string, { test: string[]; search: number[]; functions: number }> = {
  'go1.26.3 linux/amd64': {
    test: ['3b7a69c86022f061', '935becb079320baa', '7780a7f04a62e039'],
    search: [2726680585, 2480703723, 3684236665],
    functions: 3951,
  },
};

/** The sources with which the hashes were last compared. The test prints a new value only if the hashes still match. */
const CHECKED_SOURCES = 'db74e26baf6ed5d4';

const SOURCES = import.meta.glob<string>(
  ['../../runtimes/go/**/*.{go,ts}', '!**/*_test.go', '!**/{probe,recorder,rawnode,selfcheck}/**'],
  { query: '?raw', import: 'default', eager: true },
);

function digestOfSources(): string {
  const files = Object.keys(SOURCES)
    .sort()
    .map((path) => [path, SOURCES[path]!.replaceAll('\r', '')]);
  expect(files.length).toBeGreaterThan(50);
  return createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 16);
}

/** A few short runs can survive one more function, so that number is compared too. */
function functionsIn(packed: string): number {
  const [HEADER_BYTES, FUNCTION_SECTION] = [8, 3];
  const wasm = gunzipSync(Buffer.from(packed, 'base64'));
  let position = HEADER_BYTES;

  function readLeb128(): number {
    const byte = wasm.readUInt8(position++);
    return byte < 128 ? byte : byte - 128 + 128 * readLeb128();
  }

  for (;;) {
    const [section, size] = [readLeb128(), readLeb128()];
    if (section === FUNCTION_SECTION) return readLeb128();
    position += size;
  }
}

const GO_OF_CI = `${PREFERRED} linux/amd64`;

test('the Go that CI installs has hashes', () => expect(Object.keys(HASHES)).toContain(GO_OF_CI));

test('a new build keeps the runs of stored seeds, in a test and in the search', ({ annotate }) =>
  Workspace.with(async (workspace) => {
    const built = await buildTests(writeTestedLab(join(workspace.folder, 'tested')), workspace);
    if (built.kind !== 'built') throw new Error(JSON.stringify(built));

    const searched = join(workspace.folder, 'searched');
    writeLab(searched, 2025);
    const program = await buildRaft(await readLab(searched));

    const hashes = { test: [] as string[], search: [] as number[], functions: functionsIn(program.go.wasm) };
    for (const seed of SEEDS) {
      hashes.test.push((await built.binary.run({ test: 'TestFigure8Unreliable3C', seed })).traceHash);

      const setup = setupOf(program, { test: testOf(3), seed });
      hashes.search.push((await service.traceOf({ setup, actions: [] }, 5_000_000)).hashes.at(-1)!);
    }

    const go = `${built.binary.goVersion} ${built.binary.platform}`;
    if (go in HASHES) {
      expect(hashes).toEqual(HASHES[go]);
      expect(digestOfSources(), 'The seeds keep their runs, so update CHECKED_SOURCES').toBe(CHECKED_SOURCES);
      return;
    }

    const isUnchanged = digestOfSources() === CHECKED_SOURCES;
    expect(isUnchanged, `Our runtime has changed. Run this test with ${GO_OF_CI}`).toBe(true);
    await annotate(`Only the sources were compared. You can add ${go}: ${JSON.stringify(hashes)}`);
  }));
