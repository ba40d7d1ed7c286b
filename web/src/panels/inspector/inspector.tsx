import { playback } from '../../state/run/run';
import { question, selected } from '../../state/run/selection';
import { onDemand } from '../../ui/on-demand';
import { Overview } from './overview';
import { addStyles } from '../../add-styles';
import css from './inspector.css?inline';

addStyles(css);

const Why = onDemand(() => import('../why/why').then((m) => m.Why));
const Card = onDemand(() => import('./card').then((m) => m.Card));
const Played = onDemand(() => import('./playback').then((m) => m.PlaybackDetails));

export function Inspector() {
  return (
    <section class="panel inspector" aria-label="Details" data-region tabIndex={-1}>
      {question.value ? (
        <Why of={question.value} />
      ) : playback.value ? (
        <Played player={playback.value} />
      ) : selected.value ? (
        <Card />
      ) : (
        <Overview />
      )}
    </section>
  );
}
