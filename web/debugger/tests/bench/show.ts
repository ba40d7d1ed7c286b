/**
 * Prints the processor time of each kind of question, as a share of twice the plain run plus a second. Loading Python
 * counts for neither. `cargo xtask bench show` bundles it, and runs it in `web`.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { loadPyodide } from 'pyodide';
import { initSync, milestone_test, type RunQuestion } from '../../core/pkg/raft_debugger.js';
import { CS3700 } from '../../protocols/cs3700/descriptor';
import { PYTHON_FOLDER } from '../../../src/share/python-files';
import { Python } from '../../runtimes/python/runtime';
import { Service } from '../../runtimes/service';
import { starter } from '../../runtimes/starters';

const WITH_CRASH = 1;
const END = 20_000_000;

initSync({ module: readFileSync('debugger/core/pkg/raft_debugger_bg.wasm') });
const service = new Service(() => Python.load(loadPyodide, { indexURL: resolve('dist', PYTHON_FOLDER) }));

async function secondsOf(work: () => Promise<object>): Promise<number> {
  const before = process.cpuUsage();
  const result = await work();
  if ('error' in result) throw new Error(String(result.error));

  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

for (const language of ['python', 'javascript'] as const) {
  const program = starter(language, 'complete');
  const protocol = CS3700.toCore({ amongOurs: false });
  const script = {
    setup: { program, protocol, test: milestone_test(WITH_CRASH)!.text, seed: 1 },
    actions: [],
  };
  const trace = await service.traceOf(script, END);
  const ask = (question: RunQuestion) => service.ask({ ...script, trace }, question);

  const [, value] = /\] = \W+(\w{8})…/.exec(JSON.stringify(await ask({ what: 'store', to: '6s' })))!;
  const plain = await secondsOf(async () => {
    await service.start(script.setup, false);
    while ((await service.run(END, false)).now < END);
    return {};
  });
  console.log(`plain-${language} ${plain}`);

  const line = program.files[program.main]!.split('\n').findIndex((text) => text.includes('copies =')) + 1;
  const questions: Record<string, RunQuestion> = {
    line: { what: `${program.main}:${line}` },
    function: { what: 'commit' },
    variable: { what: 'log' },
    step: { what: `@${trace.steps - 1}` },
    time: {},
    value: { value: value! },
  };
  for (const [kind, question] of Object.entries(questions))
    console.log(`share-${language}-${kind} ${(await secondsOf(() => ask(question))) / (2 * plain + 1)}`);
}
