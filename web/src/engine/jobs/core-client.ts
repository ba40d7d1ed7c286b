/** The page's end of a worker that offers `coreCalls`. */
import { inWorker, Remote } from '../../workers/remote';
import type { CompareCalls } from './compare-calls';
import { compiledCore } from '../core/core-address';
import type { coreCalls, Refusable } from './core-calls';
import type { ExerciseAnswers, ExerciseQuestion } from '../protocol/exercise-protocol';

export type ExerciseReply<A extends keyof ExerciseAnswers> = Refusable<ExerciseAnswers[A]>;

export class CoreWorker extends Remote<typeof coreCalls & CompareCalls> {
  constructor() {
    const worker = new Worker(new URL('./core-worker.ts', import.meta.url), { type: 'module' });
    super(inWorker(worker));
    compiledCore().then(
      (core) => worker.postMessage(core),
      (failure: unknown) => this.close(`the core could not be loaded (${String(failure)})`),
    );
  }

  /** Asks about exercises. */
  ask<A extends ExerciseQuestion['ask']>(question: ExerciseQuestion<A>): Promise<ExerciseReply<A>> {
    return this.call('exercise', [question as ExerciseQuestion]) as Promise<ExerciseReply<A>>;
  }
}
