/** The link that opens an embed's current run in the full page. */
import { useSignal, useSignalEffect } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { title } from '../state/run/open-text';
import { runOnScreen, whyNotShareable } from '../panels/share/on-screen';
import { fragmentOf } from '../share/link';
import { actionsShown, changes, frame, playing } from '../state/run/run';

const addressWith = (fragment: string): string => location.origin + location.pathname + fragment;

/** No server sees this link, so it may have any length. Null if the run cannot be shared. */
async function currentFragment(): Promise<string | null> {
  await actionsShown();
  const recording = changes.peek();
  const run = await runOnScreen();

  if (changes.peek() !== recording) return currentFragment();
  return run && whyNotShareable(run) === null ? fragmentOf(run) : null;
}

export function WholePage() {
  const fragment = useSignal(location.hash);
  const refreshes = useRef(0);

  async function refresh(): Promise<void> {
    const mine = ++refreshes.current;
    const latest = await currentFragment();
    if (latest !== null && mine === refreshes.current) fragment.value = latest;
  }

  // For a reader who copies the link, or opens it from the browser's menu.
  useSignalEffect(() => {
    const moment = playing.value ? null : frame.value;
    if (changes.value > 0 || moment) void refresh();
  });

  /** Making a link takes a moment, and a tap may come right after an action. */
  async function openCurrent(event: MouseEvent): Promise<void> {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;

    event.preventDefault();
    open(addressWith((await currentFragment()) ?? fragment.peek()), '_blank', 'noopener');
  }

  return (
    <a
      class="whole-page"
      href={addressWith(fragment.value)}
      target="_blank"
      rel="noopener"
      title={`Open “${title.value}” in the full playground`}
      onPointerDown={() => void refresh()}
      onClick={(event) => void openCurrent(event)}
    >
      Open in Raft Playground
    </a>
  );
}
