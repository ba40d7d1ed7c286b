/** "What clients see": the run's main figures, and its requests, outages and leaders above the timeline. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { addStyles } from '../../../add-styles';
import { mainFigures, type Measurement } from '../../../engine/words/measurement';
import { hidesRules } from '../../../state/run/run';
import { useInquiry } from '../../../state/inquiries/use-inquiry';
import { ManualLink } from '../../../ui/manual-link';
import { SwitchToEtcd } from '../../settings/raft-choice';
import { FigureList } from '../figure-list';
import css from './chart.css?inline';
import { noteChartOnScreen } from './on-screen';
import { Plot } from './plot';
import { RequestCard } from './request-card';
import { branchEnd, selectedRequest, syncSelection } from './selection';
import { TextForm } from './text-form';

addStyles(css);

export function Chart() {
  const data = useInquiry(() => ({ ask: 'chart' }), branchEnd);
  const asText = useSignal(false);

  useEffect(syncSelection, []);
  useEffect(noteChartOnScreen, []);

  const raft = data?.measurement.raft;
  const Body = asText.value ? TextForm : Plot;
  return (
    <section class="client-chart" aria-label="What clients see">
      <header>
        <h2>What clients see</h2>
        <FigureList figures={data ? mainFigures(data.measurement) : []} />
        <button class="quiet" aria-pressed={asText.value} onClick={() => (asText.value = !asText.value)}>
          As text
        </button>
        <ManualLink topic="measurements" />
      </header>

      {raft?.note && (
        <p class="client-note">
          {raft.note} <SwitchToEtcd />
        </p>
      )}
      <div class="client-chart-body">
        {data && <Body measured={withoutSecrets(data.measurement)} dots={data.dots} />}
      </div>
      <div aria-live="polite">{selectedRequest.value !== null && <RequestCard />}</div>
    </section>
  );
}

/** The student may have to find out which rule is off. */
function withoutSecrets(measured: Measurement): Measurement {
  const { raft } = measured;
  if (!hidesRules.value || !raft.by_settings) return measured;
  return { ...measured, raft: { ...raft, text: `${raft.by_settings.text}, with a rule switched off` } };
}
