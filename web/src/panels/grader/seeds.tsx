/** Buttons that open a test's notable seeds. */
import type { Cs3700Test } from '../../state/controls/grader';
import type { Tally } from '../../grading/tally';
import { count } from '../../ui/format';
import { openFinding } from './stage';

const IN_ROW = 3;

interface SeedsProps {
  test: Cs3700Test;
  tally: Tally;
  /** Shows the others. */
  more(): void;
}

export function Seeds({ test, tally, more }: SeedsProps) {
  const shown = tally.findings.slice(0, IN_ROW);
  const others = tally.found - shown.length;
  return (
    <>
      {shown.map((finding) => (
        <button
          key={finding.seed}
          class={`go ${finding.failed ? 'failed' : 'objected'}`}
          aria-label={`Open seed ${finding.seed} of ${test.name} on the stage, shortly before it ${finding.failed ? 'fails' : 'goes wrong'}`}
          title={finding.reasons.join('\n')}
          onClick={() => void openFinding(test, finding)}
        >
          {count(finding.seed)}
        </button>
      ))}
      {others > 0 ? (
        <button class="go" aria-label={`${others} more seeds of ${test.name}`} onClick={more}>
          +{count(others)}
        </button>
      ) : null}
    </>
  );
}
