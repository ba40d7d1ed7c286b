/** Warns about settings whose timing cannot work. The core finds them (`crate/src/explain/evidence/timing.rs`). */
import { addStyles } from '../../add-styles';
import { settings } from '../../state/run/run';
import { useInquiry } from '../../state/inquiries/use-inquiry';
import { Icon } from '../../ui/icons';
import css from './timing-warning.css?inline';

addStyles(css);

export function TimingWarning() {
  const answer = useInquiry(
    () => ({ ask: 'timing' }),
    () => settings.value,
  );
  if (!answer?.warnings.length) return null;

  return (
    <div class="timing-warning" role="status">
      {answer.warnings.map((warning) => (
        <p key={warning}>
          <Icon name="warn" size={14} />
          <span>{warning}</span>
        </p>
      ))}
    </div>
  );
}
