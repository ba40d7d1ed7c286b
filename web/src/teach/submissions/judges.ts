/** Judges submissions in a pool of workers. */
import type { NoText } from '../../files/decoded';
import type { CoreWorker } from '../../engine/jobs/core-client';
import { withCorrectedName } from '../../grading/corrected-name';
import { identifiersOf, unjudged, unread, type Result } from '../../grading/results';
import { exerciseNamedIn, isCode, withoutSteps } from '../../share/submission-files';
import { judgedWithAny, type Spellings } from '../../share/salt-spellings';
import { Pool } from '../../workers/pool';
import { debuggerPart } from '../../panels/programs';

/** More workers than this take memory and gain little. */
const MAX_WORKERS = 4;

export interface Submission {
  name: string;
  /** Its text, truncated if oversized; a `NoText` if it is not text; or null if it cannot be read. */
  text(): Promise<string | NoText | null>;
}

export interface Judging {
  salts: Spellings;
  /** The texts of custom exercises. They override bundled ones with the same id. */
  own: readonly string[];
  /** Their earlier versions, oldest first. */
  earlier?: readonly string[];
  /** Exercises that were shared by their own link, which has no salt. By id. */
  linked?: ReadonlyMap<string, string>;
  judged(index: number, result: Result): void;
  cancel: AbortSignal;
}

type Judge = Pick<CoreWorker, 'ask' | 'isOpen' | 'close'>;

/** Resolves when all submissions are judged, or at once on cancel. A failure becomes a result. */
export async function judgeAll(
  submissions: readonly Submission[],
  judging: Judging,
  spawn: () => Judge,
): Promise<void> {
  const { judged, cancel } = judging;
  if (cancel.aborted) return;
  const pool = new Pool(spawn, Math.min(MAX_WORKERS, submissions.length));
  const all = pool.each(submissions.entries(), async (judge, [index, submission]) => {
    const result = await resultOf(judge, submission, judging).catch((failure: unknown) =>
      unjudged(
        submission.name,
        `the grader failed: ${failure instanceof Error ? failure.message : String(failure)}`,
      ),
    );
    if (!cancel.aborted) judged(index, result);
  });
  await Promise.race([all, new Promise((stop) => cancel.addEventListener('abort', stop))]);
  pool.close();
}

async function resultOf(
  judge: Judge,
  { name, text }: Submission,
  { salts, own, earlier = [], linked, cancel }: Judging,
): Promise<Result> {
  const submission = await text();
  if (typeof submission !== 'string') return unread(name, submission);
  if (isCode(submission)) {
    const { judgeOnPage } = await debuggerPart('codeJudge');
    return {
      file: name,
      ...withCorrectedName(await judgeOnPage(submission, { salt: salts[0], own, cancel }), submission),
      ...identifiersOf(submission),
    };
  }

  const byLink = linked?.get(exerciseNamedIn(submission));
  const tasks = byLink ? { own: [byLink] } : { own: withoutSteps(own), earlier };
  const reply = await judgedWithAny(
    byLink ? [''] : salts,
    (salt) => judge.ask<'judge'>({ ask: 'judge', submission, salt, ...tasks }),
    (one) => 'answer' in one && one.answer.verdict === 'wrong-seed',
  );
  return 'answer' in reply
    ? { file: name, ...withCorrectedName(reply.answer, submission), ...identifiersOf(submission) }
    : unjudged(name, `${reply.refused.place}: ${reply.refused.message}`);
}

/**
 * Lets submissions of code run side by side. Chromium keeps all sandboxes of a page in one process, so a program that fills
 * the memory takes the others down with it. After a crash, each runs again alone.
 */
export class CrashRetryQueue {
  readonly #running = new Set<Promise<unknown>>();
  #alone: Promise<unknown> = Promise.resolve();

  async judge<T>(attempt: () => Promise<{ result: T; hasCrashed: boolean }>): Promise<T> {
    const first = this.#alone.then(attempt);
    this.#running.add(first);
    const { result, hasCrashed } = await first.finally(() => this.#running.delete(first));
    if (!hasCrashed) return result;
    const again = Promise.allSettled([this.#alone, ...this.#running]).then(attempt);
    this.#alone = Promise.allSettled([again]);
    return (await again).result;
  }
}
