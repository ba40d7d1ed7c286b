/** What the command line's threads can do. */
import type { MessagePort } from 'node:worker_threads';
import { judgeCodeInSandbox, programCalls } from '../debugger/cli/thread-calls';
import { compareCalls } from '../src/engine/jobs/compare-calls';
import { coreCalls } from '../src/engine/jobs/core-calls';
import { judge_submission } from '../src/engine/pkg/raft_playground.js';
import type { Result } from '../src/grading/results';
import { isCode, withoutSteps } from '../src/share/submission-files';
import { judgedWithAny, type Spellings } from '../src/share/salt-spellings';
import { serve } from '../src/workers/serve';
import { loadCore } from './core';

export type ThreadCalls = Awaited<ReturnType<typeof threadCalls>>;

export function serveInThread(port: MessagePort): void {
  const calls = threadCalls(() => port.postMessage({ progress: null }));
  port.on(
    'message',
    serve(calls, (answer) => port.postMessage(answer)),
  );
}

async function threadCalls(reportProgress: () => void) {
  await loadCore();
  return {
    ...coreCalls,
    ...compareCalls(),
    ...programCalls(reportProgress),
    judge,
  };
}

function judge(
  text: string,
  salts: Spellings,
  own: readonly string[],
  earlier: readonly string[] = [],
): Promise<Omit<Result, 'file'>> {
  if (isCode(text)) return judgeCodeInSandbox(text, salts[0], own);

  return judgedWithAny(
    salts,
    (salt) => judge_submission({ submission: text, salt, own: withoutSteps(own), earlier }),
    ({ verdict }) => verdict === 'wrong-seed',
  );
}
