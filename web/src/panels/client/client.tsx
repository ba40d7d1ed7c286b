/** The client panel: sends requests and shows the answers. */
import { addStyles } from '../../add-styles';
import { can, hasOwnMachine, playback } from '../../state/run/run';
import { hasRunControls } from '../../state/controls/run-controls';
import { embedded } from '../../state/browser/storage';
import { showDialog } from '../../ui/dialogs';
import { historyName, showBottomPanel } from '../layout/open-panels';
import { onDemand } from '../../ui/on-demand';
import { LatestAnswers } from './answers';
import css from './client.css?inline';
import { CommandField } from './command-field';
import { WorkloadFields } from '../controls/workload-fields';
import { OperatorMenu } from '../members/operator-menu';
import { ProgramForm } from './program-form';

addStyles(css);

const ClerkForm = onDemand(async () => (await import('./clerk-form')).ClerkForm);

export function ClientPanel() {
  return (
    <section class="panel client" aria-label="Client" data-region tabIndex={-1}>
      <h2 class="eyebrow">Client</h2>
      {can('request') && <Requests />}
      {/* A phone has no toolbar. */}
      {playback.value?.presentation.takesOperatorRequests ? <OperatorMenu /> : null}
      <Workload />
      <div class="answers-head">
        <h2 class="eyebrow">Answers</h2>
        {!embedded && !playback.value && !hasOwnMachine.value && (
          <button class="go" title="Compare all replicas' stores" onClick={() => showDialog('state')}>
            All stores
          </button>
        )}
        <button
          class="go"
          title="What each client did, and when (Y)"
          onClick={() => showBottomPanel('history')}
        >
          {historyName.value}
        </button>
      </div>
      <LatestAnswers />
    </section>
  );
}

function Requests() {
  const program = playback.value?.presentation;
  if (!program) return <CommandField />;
  return program.service ? <ClerkForm hasVersions={program.service.hasVersions} /> : <ProgramForm />;
}

/** For lessons, stories and embeds, whose toolbar has no Load menu. */
function Workload() {
  if (hasRunControls.value || !can('tune') || hasOwnMachine.value) return null;
  return (
    <div class="workload">
      <h2 class="eyebrow">Workload</h2>
      <WorkloadFields />
    </div>
  );
}
