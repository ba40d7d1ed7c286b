/** The settings sheet. Changing the cluster or the rules restarts the run. Other settings apply at once. */
import { NEWEST_REVISION, revisionNote } from '../../engine/run/revision';
import { settings } from '../../state/run/run';
import { Dialog } from '../../ui/dialog';
import { Declared } from './declared';
import { NewRun } from './new-run';
import { RaftSettings } from './raft-choice';
import { Rules } from './rules';
import { closeSettings } from '../../state/places/settings-sheet';

export function SettingsSheet() {
  const run = settings.value;
  return (
    <Dialog title="Settings" help="settings" isSheet onClose={closeSettings}>
      {run ? (
        // The key discards typed values when another run opens.
        <div class="settings" key={`${run.title}.${run.seed}.${run.replicas}`}>
          {run.revision !== NEWEST_REVISION && <p class="quiet-text">{revisionNote(run.revision)}</p>}
          <NewRun run={run} />
          <RaftSettings />
          <Declared run={run} />
          <Rules run={run} />
        </div>
      ) : (
        <p class="empty">The cluster is starting.</p>
      )}
    </Dialog>
  );
}
