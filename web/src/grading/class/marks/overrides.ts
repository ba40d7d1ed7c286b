/** An override gives the teacher's points for a whole task. The grader's verdict is kept, so it can be restored. */
import type { Result, TaskOverride } from '../../results';

export function withOverride<File extends Result>(result: File, given: Omit<TaskOverride, 'graded'>): File {
  const { verdict, reason, score } = withoutOverride(result);
  return {
    ...result,
    override: { ...given, graded: { verdict, reason, score } },
    score: given.share,
    verdict: given.share === 1 ? 'solved' : 'unsolved',
    reason: 'the teacher set its points',
  };
}

export function withoutOverride<File extends Result>(result: File): File {
  if (!result.override) return result;

  const { verdict, reason, score } = result.override.graded;
  const graded = { ...result, verdict, reason, score };
  delete graded.override;
  return graded;
}

/** The latest override, if every file has one. A file without one has work that the teacher has not seen. */
export function overrideOfAll(files: readonly Result[]): TaskOverride | undefined {
  const overrides = files.flatMap(({ override }) => override ?? []);
  if (overrides.length < files.length) return undefined;
  return overrides.toSorted((one, other) => other.at - one.at || other.share - one.share)[0];
}
