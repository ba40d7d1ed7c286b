/** Shows how far the replay has come on its way to a far moment. */
import { addStyles } from '../../add-styles';
import { goingTo, stopSeeking } from '../../state/run/moment';
import { undrawnFrame } from '../../state/run/run';
import { ms } from '../../ui/format';
import css from './seek-progress.css?inline';

addStyles(css);

export function SeekProgress() {
  const reached = undrawnFrame.value;
  const target = goingTo.value;
  if (reached === null || target === null) return null;

  return (
    <div class="seek-progress">
      <p role="status">{`Replaying the run up to ${ms(target)} ms`}</p>
      <progress aria-label="Replay" value={reached.now} max={target} />
      <button onClick={stopSeeking}>Stop here</button>
    </div>
  );
}
