/** Yes, no or unknown, as an icon in a colored disc. The text beside it must say the same. */
import { Icon } from '../../ui/icons';

export const toneOf = (truth: boolean | null) => (truth === null ? 'unknown' : truth ? 'yes' : 'no');

export function Verdict({ truth }: { truth: boolean | null }) {
  return (
    <span class="puzzle-verdict" data-tone={toneOf(truth)} aria-hidden="true">
      {truth === null ? '?' : <Icon name={truth ? 'ok' : 'fail'} size={12} />}
    </span>
  );
}
