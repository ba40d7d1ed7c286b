/** Shows the verdict on a submission, with an icon. */
import { Icon } from '../../ui/icons';
import { wasJudged } from '../../grading/class/class-table/counting';
import { countUnmarked } from '../../grading/class/marks/items';
import type { GradedFile } from '../../grading/class/class-table/class-table';

export function Verdict({ of: verdict, text }: { of: GradedFile['verdict']; text?: string | undefined }) {
  const icon = verdict === 'solved' ? 'ok' : wasJudged({ verdict }) ? 'fail' : 'warn';
  return (
    <span class={`judged judged-${icon}`}>
      <Icon name={icon} size={12} />
      {text ?? verdict.replaceAll('-', ' ')}
    </span>
  );
}

/** A result's verdict, or how many of its written answers wait for a mark. */
export function Outcome({ of: row, text }: { of: GradedFile; text?: string | undefined }) {
  const unmarked = countUnmarked(row);
  if (unmarked === 0) return <Verdict of={row.verdict} text={text} />;
  return (
    <span class="judged judged-warn">
      <Icon name="wait" size={12} />
      {unmarked} to mark
    </span>
  );
}
