/**
 * Prints the processor time of a whole `show` command for each kind of question, as a share of twice the plain run plus a
 * second. It needs Go, sh, and a Node that runs TypeScript.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FolderResult } from '../../cli/go-test/results.ts';
import { writeTestedLab } from '../programs/tested-lab.ts';
import { costOf } from '../../../tests/bench/cost.ts';

/** The log grows long, so the loops in `commit` and the search for a value have work to do. */
const LONG_TEST = `package raft

import "testing"

func TestLong(t *testing.T) {
	cfg := make_config(t, 5, false, false)
	for command := 1000; command < 4000; command++ {
		cfg.one(command, 5)
	}
	t.Fatal("the end")
}
`;

const cli = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'raft-go-show-'));
const cwd = writeTestedLab(folder);

const secondsOf = (question: string[]): number =>
  costOf(cwd, process.execPath, cli, 'show', ...question).processor;

try {
  writeFileSync(join(cwd, 'long_test.go'), LONG_TEST);
  const test = [cli, 'test', '--run', 'TestLong', '--seed', '1', '--no-explain', '--json'];
  const result = JSON.parse(
    spawnSync(process.execPath, test, { cwd, encoding: 'utf8' }).stdout,
  ) as FolderResult;
  const plain = result.tests[0]!.processorMs / 1000;
  console.log(`plain ${plain}`);
  console.log(`first ${secondsOf([])}`);

  const lines = readFileSync(join(cwd, 'raft.go'), 'utf8').split('\n');
  const questions = {
    line: [`raft.go:${lines.findIndex((text) => text.includes('match >= index')) + 1}`],
    function: ['AppendEntries'],
    variable: ['log'],
    step: ['@5000'],
    time: ['10s'],
    value: ['--value', '3900'],
  };
  for (const [kind, question] of Object.entries(questions))
    console.log(`share-${kind} ${secondsOf(question) / (2 * plain + 1)}`);
} finally {
  rmSync(folder, { recursive: true });
}
