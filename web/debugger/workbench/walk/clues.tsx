/** Ways into the code from a finding that names no line: the conformance check sees only messages. */
import type { FindingReport } from '../../core/pkg/raft_debugger.js';
import { lostEntry } from '../../../src/engine/playback/origins';
import { changedFrame } from '../../../src/state/run/paced-frame';
import { count } from '../../../src/ui/format';
import { PlaceLink } from './place';
import { isOutdated, onStage } from '../running';
import { showTab } from '../panes';
import { walkStep } from './walk';

/** These show long after their cause, if that is an entry which the replica dropped. */
const ABOUT_ENTRIES = ['Entries refused', 'Wrong entries', 'Wrong last entry', 'Wrong previous entry'];

/** The finding's run has to be on the stage. */
export function Clues({ finding: { name, replica, at } }: { finding: FindingReport }) {
  const playbackIndex = onStage.value?.player.playbackIndex;
  // The playback index grows with the frames.
  if (!playbackIndex || !changedFrame.value || replica === undefined || isOutdated.value) return null;
  const lost = ABOUT_ENTRIES.includes(name)
    ? lostEntry(playbackIndex, playbackIndex.addressOf(replica), at)
    : undefined;
  const walk = (): void => {
    showTab('Code');
    void walkStep(replica, at);
  };
  return (
    <span class="finding-place">
      {lost?.origin ? (
        <>
          The replica had entry {lost.index}, and removed it at {count(Math.round(lost.at / 1000))} ms:{' '}
          <PlaceLink {...lost.origin} quotes />
        </>
      ) : (
        <span class="place">
          <button class="go" onClick={walk}>
            Walk through the lines that {replica} ran here
          </button>
        </span>
      )}
    </span>
  );
}
