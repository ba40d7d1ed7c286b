/** Asks the core about exercises. Permission checks block the stage, so they get their own worker. */
import type { ExerciseAnswers, ExerciseQuestion } from '../../engine/protocol/exercise-protocol';
import { loadPlaygroundCoreOnPage } from '../../engine/core/on-page';
import { CoreWorker, type ExerciseReply } from '../../engine/jobs/core-client';
import { notify } from '../../state/browser/notices';

const workers: Record<'permits' | 'others', CoreWorker | null> = { permits: null, others: null };

/** Returns the answer or the core's refusal. If the worker fails, shows an error and returns null. */
export async function inquire<A extends ExerciseQuestion['ask']>(
  question: ExerciseQuestion<A>,
): Promise<ExerciseReply<A> | null> {
  const which = question.ask === 'permit' ? 'permits' : 'others';
  const asked = (workers[which] ??= new CoreWorker());
  try {
    // An open exercise reads its number fields while the student types, so it needs the core on this thread too.
    const coreOnPage = question.ask === 'open' ? loadPlaygroundCoreOnPage() : undefined;
    const [reply] = await Promise.all([asked.ask<A>(question), coreOnPage]);
    return reply;
  } catch (failure) {
    // All pending questions fail together, so report only once. The next question starts a new worker.
    if (workers[which] === asked) {
      workers[which] = null;
      notify(
        `The exercise checker failed: ${failure instanceof Error ? failure.message : String(failure)}`,
        'bad',
      );
    }
    return null;
  }
}

/** Returns the answer. On a refusal or failure, shows an error and returns null. */
export async function examine<A extends ExerciseQuestion['ask']>(
  question: ExerciseQuestion<A>,
): Promise<ExerciseAnswers[A] | null> {
  const reply = await inquire<A>(question);
  if (reply && 'refused' in reply) notify(`${reply.refused.place}: ${reply.refused.message}`, 'bad');
  return reply && 'answer' in reply ? reply.answer : null;
}
