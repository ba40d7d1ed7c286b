/** What feedback needs besides the class table. The page and `verify` each provide it. */
import type { coreCalls, Refusable } from '../../engine/jobs/core-calls';
import type { AnswerKeys, ExerciseAnswers, ExerciseQuestion } from '../../engine/protocol/exercise-protocol';

type Calls = typeof coreCalls;

export interface Core {
  call<Name extends keyof Calls>(
    name: Name,
    args: Parameters<Calls[Name]>,
  ): Promise<Awaited<ReturnType<Calls[Name]>>>;
}

export interface Sources {
  core: Core;
  /** Whether the teacher releases the right answers and their reasons. */
  showsAnswers: boolean;
  /** The spellings of the salt, which opens her answer keys. */
  salts: readonly string[];
  /** The key that the students' pages had for this task. */
  keyFor(task: string): string;
  /** Undefined for a task that the core knows by its ID. */
  textOfTask(task: string): string | undefined;
  /** The assignment's earlier tasks. */
  earlier: readonly string[];
  /** Throws if the file can no longer be read. */
  textOfFile(file: string): Promise<string>;
  /** A link to the task with open keys. Only the page knows its address. */
  practiceLink?(exercise: string, title: string, keys: AnswerKeys): Promise<string | undefined>;
}

/** The grader has accepted these inputs before, so a refusal is not expected, and throws. */
export function answerOf<Answer>(reply: Refusable<Answer>): Answer {
  if ('refused' in reply) throw new Error(`${reply.refused.place}: ${reply.refused.message}`);
  return reply.answer;
}

export function inquire<Ask extends ExerciseQuestion['ask']>(core: Core, question: ExerciseQuestion<Ask>) {
  return core.call('exercise', [question as ExerciseQuestion]) as Promise<Refusable<ExerciseAnswers[Ask]>>;
}
