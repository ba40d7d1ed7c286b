/** Jepsen's models disagree about two things in a history. A verdict counts only if it holds for every reading. */
import type { HistoryOperation, LinearizabilityReport } from '../../engine/pkg/raft_playground.js';

export interface Reading {
  /**
   * What a `:read` that returned nil means. The registers of Knossos ignore it, since a read is invoked with nil and may
   * come back with it. Other models take it to mean that the key had no value.
   */
  nil: 'ignored' | 'empty';
  /** Whether values that look alike are the same, such as 4, 4.0 and "4", or :a and "a". */
  numbers: 'as-text' | 'distinct';
}

export type Question = keyof Reading;

export const LENIENT: Reading = { nil: 'ignored', numbers: 'as-text' };
export const STRICT: Reading = { nil: 'empty', numbers: 'distinct' };

export interface ReadHistory {
  operations: HistoryOperation[];
  /** What would give other operations if it were read the other way. */
  questions: Question[];
}

interface Checked {
  report: LinearizabilityReport;
  operations: HistoryOperation[];
}

export interface Judged extends Checked {
  /** What the verdict depends on. Unless this is empty, the verdict is unknown. */
  dependsOn: Question[];
  /** Why the verdict is unknown, if that is not up to the checker. */
  doubt?: string;
}

const NO_ANSWER =
  'There is nothing to check, because no operation has succeeded. Check that the clients could reach the store.';

/** Whether the answer says something about the store. A compare-and-set that fails has seen another value. */
const isAnswered = ({ op, outcome }: HistoryOperation): boolean =>
  outcome === 'ok' || (outcome === 'fail' && op === 'compare_and_set');

/** Any store would pass a history without an answer. */
export const doubtAboutAnswers = (operations: readonly HistoryOperation[]): string | undefined =>
  operations.some(isAnswered) ? undefined : NO_ANSWER;

export const withoutVerdict = (
  operations: HistoryOperation[],
  doubt: string,
  dependsOn: Question[] = [],
): Judged => ({
  report: { verdict: 'unknown', keys: [] },
  operations,
  dependsOn,
  doubt,
});

/** Checks a history under each reading that agrees with `chosen`. */
export async function judgeReadings(
  read: (reading: Reading) => ReadHistory,
  check: (operations: HistoryOperation[]) => LinearizabilityReport | Promise<LinearizabilityReport>,
  chosen: Partial<Reading> = {},
): Promise<Judged> {
  const first = { ...LENIENT, ...chosen };
  const { operations, questions } = read(first);
  const open = questions.filter((question) => chosen[question] === undefined);

  const all = [{ reading: first, operations, report: await check(operations) }];
  for (const question of open) {
    for (const earlier of all.slice()) {
      const reading = { ...earlier.reading, [question]: STRICT[question] };

      // More reads can never explain a history that has no valid order.
      if (question === 'nil' && earlier.report.verdict === 'not linearizable') {
        all.push({ ...earlier, reading });
      } else {
        const other = read(reading).operations;
        all.push({ reading, operations: other, report: await check(other) });
      }
    }
  }

  const decides = (question: Question): boolean =>
    all.some((one) =>
      all.some((other) => differsOnlyIn(question, one.reading, other.reading) && contradict(one, other)),
    );
  const dependsOn = open.filter(decides);
  if (dependsOn.length > 0)
    return withoutVerdict(operations, dependsOn.map((question) => DOUBTS[question]).join('\n'), dependsOn);

  // The last reading ignores the fewest reads.
  const doubt = doubtAboutAnswers(all.at(-1)!.operations);
  if (doubt !== undefined) return withoutVerdict(operations, doubt);

  const shown = all.find(({ report }) => report.verdict === 'unknown') ?? all[0]!;
  return { report: shown.report, operations: shown.operations, dependsOn };
}

function differsOnlyIn(question: Question, one: Reading, other: Reading): boolean {
  const rest = question === 'nil' ? 'numbers' : 'nil';
  return one[question] !== other[question] && one[rest] === other[rest];
}

const contradict = (one: Checked, other: Checked): boolean =>
  one.report.verdict === 'linearizable' && other.report.verdict === 'not linearizable';

/** Why there is no verdict, with the options of `lin` that decide. */
const DOUBTS: Record<Question, string> = {
  nil: 'The verdict depends on the reads that returned nil. If nil means that the key had no value, run raft-playground lin with --nil empty. If such a read says nothing, as in Knossos, use --nil ignored.',
  numbers:
    'The verdict depends on whether values that look alike are equal, such as 4, 4.0 and "4", or :a and "a". If they differ, as in Jepsen, run raft-playground lin with --numbers distinct. If they are equal, use --numbers as-text.',
};
