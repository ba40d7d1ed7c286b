/** The Rust lab's starter works in a teacher's own repository, under `cargo test` and under `wasm-pack test`. */
import { cpSync, existsSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { folder, ROOT, run, TARGET } from '../../../tests/install/installed';
import { commitWorkingTree } from '../../../tests/install/repository';

const readLab = (file: string): string => readFileSync(join(ROOT, 'crate/lab', file), 'utf8');
const STARTER = readLab('starter/src/lib.rs');
const SOLUTION = readLab('src/tests/solution.rs');

/** Somebody may be writing their own Raft in this checkout. */
const HAS_BEGUN = STARTER.match(/\{\s+\/\/ TODO\s+(false\s+)?\}/g)?.length !== 15;

const ENV = { CARGO_TARGET_DIR: join(TARGET, 'install/rust-lab') };
const cargo = (step: string) => run('cargo', ['test', step], ENV);
const wasmPack = (step: string) =>
  run('wasm-pack', ['test', '--mode', 'no-install', '--node', '.', '--', step], ENV);

const write = (code: string): void => writeFileSync(join(folder, 'src/lib.rs'), code);

let url = '';
beforeAll(async () => {
  url = await commitWorkingTree('rust-lab');
});

beforeEach(() => {
  writeFileSync(
    join(folder, 'Cargo.toml'),
    readLab('starter/Cargo.toml').replace('path = ".."', `git = "${url}"`),
  );
  // With the project's versions, our test runner fits, and no newly published crate can fail this test.
  cpSync(join(ROOT, 'Cargo.lock'), join(folder, 'Cargo.lock'));
  cpSync(join(ROOT, 'crate/lab/starter/tests/steps.rs'), join(folder, 'tests/steps.rs'));
  mkdirSync(join(folder, 'src'));
});

test.skipIf(HAS_BEGUN)('the new starter compiles without a warning, and shows one failure', async () => {
  write(STARTER);
  const output = await cargo('step').catch(String);

  expect(output).not.toContain('warning');
  expect(output.match(/^No response: /gm)).toHaveLength(1);
  expect(output).toContain('0 passed; 7 failed');
});

test('both runners write the same playback for a bug, and replace it after the fix', async () => {
  const file = join(folder, 'failed-step-2.jsonl');
  const example = join(folder, 'passed-step-2.jsonl');
  const playbacks = new Set<string>();
  const examples = new Set<string>();

  for (const runner of [cargo, wasmPack]) {
    write(SOLUTION.replace('.is_none_or(|own| own.term != request.prev_log_term)', '.is_none()'));
    await expect(runner('step_2')).rejects.toThrow(/Conflict accepted: .*failed-step-2\.jsonl/s);
    playbacks.add(readFileSync(file, 'utf8'));
    expect(existsSync(example)).toBe(false);

    write(SOLUTION);
    expect(await runner('step_2')).toContain('1 passed');
    examples.add(readFileSync(example, 'utf8'));
    expect(existsSync(file)).toBe(false);
  }
  expect(playbacks.size).toBe(1);
  expect(examples.size).toBe(1);
});

test('a panic in WebAssembly gets its report and its playback', async () => {
  write(SOLUTION.replace('self.state.voted_for = None;', 'panic!("my own words");'));
  const output = await wasmPack('step_1').catch(String);

  expect(output).toMatch(/Panic: 0000 panics in on_message: my own words \(src.lib\.rs:\d+\)/);
  expect(existsSync(join(folder, 'failed-step-1.jsonl'))).toBe(true);
});

test('in WebAssembly, a todo!() in step 4 costs no earlier step, and step 7 passes', async () => {
  write(SOLUTION.replace('self.advance_commit();', 'todo!();'));
  expect(await wasmPack('step_3')).toContain('1 passed');

  write(SOLUTION);
  expect(await wasmPack('step_7')).toContain('1 passed');
  expect(readFileSync(join(folder, 'passed-step-7.jsonl'), 'utf8')).toContain('InstallSnapshot');
});

test.skipIf(HAS_BEGUN)('one command grades each student’s own source with our tests', async () => {
  const inAdoptTerm = (code: string) => SOLUTION.replace('self.state.voted_for = None;', code);
  const files = {
    '=ann/src/lib.rs': 'mod raft;\npub use raft::Raft;',
    '=ann/src/raft.rs': SOLUTION,
    'bo/src/lib.rs': `// Begun.\n${STARTER}`,
    'bo/tests/steps.rs': '#[test]\nfn step_1_vote() {}',
    'cy.rs': 'pub struct Raft(Missing);',
    'di.rs': inAdoptTerm('std::process::exit(0);'),
    'ed.zip': '',
    'Fay_7_assignsubmission_file/lib.rs': STARTER,
    'gil.rs': inAdoptTerm('std::hint::black_box(vec![1_u8; 1 << 60]);'),
    'hal.rs': SOLUTION.replace(/fn on_compact\(.*?\n {4}\}/s, ''),
    'ida.rs': readLab('src/bin/grade/starter/lib-of-six-steps.txt'),
  };
  const grade = async (name: string, sources: Record<string, string>, seconds: string) => {
    for (const [file, text] of Object.entries(sources)) {
      const path = join(folder, name, file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
      // Cargo takes an old file for one that it has compiled already.
      utimesSync(path, 1_000, 1_000);
    }

    const command = [
      'run',
      '--manifest-path',
      join(ROOT, 'Cargo.toml'),
      '-p',
      'playground-lab',
      '--bin',
      'grade',
    ];
    await run('cargo', [...command, '--', name, 'grades.csv', '--unsandboxed', '--time-limit', seconds], {
      CARGO_TARGET_DIR: TARGET,
    });
    return readFileSync(join(folder, 'grades.csv'), 'utf8').trim().split('\r\n').slice(1);
  };

  expect(await grade('class', files, '600')).toEqual([
    expect.stringContaining(`"'=ann",${'passed,'.repeat(6)}"","","'=ann/src/lib.rs",7,"",passed`),
    expect.stringMatching(`^"Fay",${'not run,'.repeat(6)}"No source",.*untouched starter.*,,"7",not run$`),
    expect.stringMatching(`^"bo",${'failed,'.repeat(6)}"No response".*,0,"",failed$`),
    expect.stringMatching(`^"cy",${'not run,'.repeat(6)}"Does not compile","src/lib.rs:1: .*,,"",not run$`),
    expect.stringContaining(`"di",${'failed,'.repeat(6)}"No report"`),
    expect.stringMatching(`^"ed",${'not run,'.repeat(6)}"No source","Unpack ed.zip.*,,"",not run$`),
    expect.stringMatching(`^"gil",${'failed,'.repeat(6)}"Out of memory".*,0,"",failed$`),
    `"hal",${'passed,'.repeat(6)}"","","hal.rs",6,"",not run`,
    expect.stringMatching(`^"ida",${'not run,'.repeat(6)}"No source",.*untouched starter`),
  ]);

  expect(await grade('endless', { 'flo.rs': inAdoptTerm('loop {}'), 'gus.rs': '' }, '1')).toEqual([
    expect.stringMatching(`^"flo",timed out,${'not run,'.repeat(5)}"Time limit".*,0,"",not run$`),
    expect.stringContaining(`"gus",${'not run,'.repeat(6)}"Does not compile"`),
  ]);
});
