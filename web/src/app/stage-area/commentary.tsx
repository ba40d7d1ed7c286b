/** The line below the stage: a broken invariant, how to cut, the scenario's captions, or else the latest event. */
import { useEffect } from 'preact/hooks';
import { hasLeftStory } from '../../state/controls/story';
import { syncTour } from '../../state/controls/tour';
import { captions } from '../../state/controls/captions';
import type { Violation } from '../../engine/protocol/protocol';
import { addStyles } from '../../add-styles';
import { ms, withoutMicroseconds } from '../../ui/format';
import { onDemand } from '../../ui/on-demand';
import css from './commentary.css?inline';
import { useComputed } from '@preact/signals';
import { Named } from '../../panels/inspector/parts';
import { bottomPanels, closeAllPanels, shown } from '../../panels/layout/open-panels';
import { hasToolbarField } from '../../panels/layout/request-field';
import { runNote } from '../../panels/layout/workbench';
import { room } from '../../state/browser/screen-size';
import { hasTask } from '../../state/places/activity-card';
import { Caption } from '../../stage/guide/caption';
import { RepairBar, RepairButton } from '../../stage/view/repair-bar';
import { repairFocus } from '../../stage/view/repair-steps';
import { stageChoice } from '../../stage/labels/layers';
import { layoutOptions, stageLayout } from '../../stage/view/stage-view';
import { stopCutting, tool } from '../../stage/input/tool';
import { scrolledTo, scrollLogsTo } from '../../state/controls/view-choice';
import { linkedRun, linkFailure } from '../../state/run/linked-run';
import { can, frame, lastMove, notifyAboutMoment, playback } from '../../state/run/run';
import { embedded } from '../../state/browser/storage';
import { hasRunControls } from '../../state/controls/run-controls';

addStyles(css);

const Tour = onDemand(() => import('../tour/tour').then((m) => m.Tour));
const OwnRun = onDemand(() => import('../tour/own-run').then((m) => m.OwnRun));
const LinkButtons = onDemand(() => import('../linked-run/link-buttons').then((m) => m.LinkButtons));
const FailureLine = onDemand(() => import('../linked-run/failure-line').then((m) => m.FailureLine));

export function Commentary() {
  useEffect(syncTour, []);
  useEffect(reportNewBranches, []);
  const Note = runNote.value;
  const sentence = hasLeftStory.value ? <OwnRun /> : <Caption hint={fieldHint()} />;
  return (
    <>
      <ViolationBanner />
      {Note && <Note />}
      {tool.value === 'cut' ? (
        <p class="hint" role="status">
          Draw a line across links to cut them.<button onClick={stopCutting}>Done</button>
        </p>
      ) : null}
      {repairFocus.value && <RepairBar />}
      {captions.value.length > 0 ? <Tour /> : null}
      {linkFailure.value ? <FailureLine>{sentence}</FailureLine> : sentence}
      {linkedRun.value && <LinkButtons />}
      <div class="log-buttons">
        {scrolledTo.value !== null && <button onClick={() => scrollLogsTo(null)}>Newest entries</button>}
        <ShowLogsButton />
        <RepairButton />
      </div>
    </>
  );
}

/** An action in the past takes the later run off the timeline. Embeds and tasks have no list of branches. */
function reportNewBranches(): () => void {
  const earlier = lastMove.peek();
  return lastMove.subscribe((move) => {
    if (move === earlier || move?.by !== 'act' || move.after.branch === move.before.branch) return;
    if (!embedded && !hasTask.peek())
      notifyAboutMoment('The later run is kept under View → Branches of this run.');
  });
}

/** A panel can leave a large cluster no room even for its last entries. */
function ShowLogsButton() {
  const layout = stageLayout.value;
  const lacksRoom = layout && !layout.trays && !layout.hasChips && !layoutOptions.value.hidesLogs;
  const hasPanel = shown.value.length > 0 || (room.value !== 'phone' && bottomPanels.value.length > 0);
  if (!lacksRoom || !hasPanel) return null;

  function showLogs({ detail }: MouseEvent): void {
    closeAllPanels();
    // The button disappears, so keyboard users need the focus somewhere else.
    if (detail === 0) document.getElementById('stage')?.focus();
  }

  return (
    <button title="Close the panels to make room for the logs" onClick={showLogs}>
      Show logs
    </button>
  );
}

/** In a lesson or a playback, a violation remains the subject. Elsewhere it is old once the run has gone on. */
function violationStatus(): 'subject' | 'new' | 'old' {
  if (playback.value || stageChoice.value.layers) return 'subject';

  const { violation, now = 0 } = frame.value ?? {};
  return violation && now > violation.at ? 'old' : 'new';
}

/** The banner stays for as long as the run that violated the invariant. */
export function ViolationBanner() {
  // Compared as a string, so that the same violation in the next frame does not re-render.
  const text = useComputed(() => JSON.stringify(frame.value?.violation ?? null)).value;
  const violation = JSON.parse(text) as Violation | null;
  const status = useComputed(violationStatus).value;
  return (
    <div class="violation" role="alert" data-status={status}>
      {violation && <Broken {...violation} />}
    </div>
  );
}

/** Readers know the paper's five properties by name. The other names are ours, so the banner says what went wrong. */
const HEADLINES: Record<string, string> = {
  CommittedOnQuorum: 'Commit without a majority',
  CommitOwnTerm: 'Commit of an entry from an earlier term',
  VoteOnce: 'Two votes in one term',
  PersistBeforeSend: 'State used before it was saved',
  Monotone: 'A term or index decreased',
  Order: 'Indexes or terms out of order',
  ConfigSafety: 'Unsafe membership change',
  // The invariant compares log indexes, so the value that was read may still be current.
  ReadFresh: 'Unsafe read',
  ExactlyOnce: 'Command applied twice',
};

const headlineOf = (invariant: string): string =>
  HEADLINES[invariant] ?? `${invariant.replace(/(?<=[a-z])[A-Z]/g, ' $&')} is violated`;

function Broken({ invariant, at, text, replicas, index }: Violation) {
  return (
    <p tabIndex={0}>
      <strong>{playback.value ? invariant : headlineOf(invariant)}</strong>
      <span class="violation-rest">
        {' '}
        at {ms(at)} ms
        {index === undefined ? '' : `, index ${index}`}. {withoutMicroseconds(text)}{' '}
        {replicas.map((name) => (
          <Named key={name} name={name} />
        ))}
      </span>
    </p>
  );
}

/** The introduction ends in free play, and has not mentioned the request field. */
function fieldHint(): string | undefined {
  if (!hasRunControls.value || playback.value || !can('request')) return undefined;
  if (hasToolbarField.value) return 'Type a request in the field above, or select a replica to act on it.';

  const place = room.value === 'phone' || shown.value.includes('client') ? 'Client' : '⋯';
  return `Type a request under ${place}, or select a replica.`;
}
