import type { RunAnswer, RunQuestion } from '../../core/pkg/raft_debugger.js';
import type { Unanswered } from '../../runtimes/asked-run';

/** A stored failure that is ready for questions. */
export interface OpenFailure {
  /** "TestAgree3B, seed 1" */
  title: string;
  /** Whether the code on disk differs from the code that failed. */
  isEdited: boolean;
  pathOf: (file: string) => string;
  ask(question: RunQuestion): Promise<RunAnswer | Unanswered>;
}

/** The failure only answers until `use` has ended. Throws a `Failure` if it cannot be replayed. */
export type FailureOpener<Stored> = <T>(
  stored: Stored,
  use: (failure: OpenFailure) => Promise<T>,
) => Promise<T>;
