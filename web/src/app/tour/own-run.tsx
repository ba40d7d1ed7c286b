/** Takes the place of a tour once the reader has changed its run. */
import { useComputed } from '@preact/signals';
import { Caption } from '../../stage/guide/caption';
import { actions, frame, playing, scenarioText, settings } from '../../state/run/run';
import { backToStory } from '../../state/controls/story';

/** Some stories set timeouts of at least this many ms, so that only their script starts elections. */
const LONG_TIMEOUT = 1000;

export function OwnRun() {
  const hasJustActed = useComputed(() => !playing.value && frame.value?.now === actions.value.at(-1)?.at);
  // Switching a rule repeats the same faults, so that only the rule differs.
  const hasScript = useComputed(() => {
    const scenario = JSON.parse(scenarioText.value?.trim() ?? '{}') as { actions?: unknown[] };
    return Boolean(scenario.actions?.length) && !actions.value.some(({ endsScript }) => endsScript);
  });
  const status = hasScript.value ? 'The story’s actions repeat until you act.' : 'This is your run now.';
  const hasJustStopped = hasJustActed.value && !hasScript.value;
  const advice =
    settings.value!.raft.election_timeout_ms[0] >= LONG_TIMEOUT
      ? 'Press Play. Timers are slow here: for an election, select a replica and “Time out now”.'
      : 'The story has stopped. Press Play to see what happens.';
  return (
    <section class="tour own-run" aria-label="Your run" data-region tabIndex={-1}>
      <div class="tour-text">
        <b role="status">{status}</b> {hasJustStopped ? advice : <Caption />}
      </div>
      <button onClick={() => void backToStory()}>Back to the story</button>
    </section>
  );
}
