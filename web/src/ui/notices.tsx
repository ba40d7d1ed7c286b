/** Toasts that report the results of the user's actions. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { dismiss, notices, type Notice } from '../state/browser/notices';
import { isModal, openPlace } from './dialogs';

/** Real ms until a notice closes, unless it is hovered or offers an action. */
const DISMISS_AFTER_MS = { good: 6_000, info: 15_000, bad: 30_000 } as const;

/** Notices appear below the stage, or inside the dialog or place that covers it. */
export function Notices({ inDialog = false }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // A dialog makes room for its notices.
    const dialog = box.current?.closest('dialog');
    if (!dialog) return;
    const sizes = new ResizeObserver(() =>
      dialog.style.setProperty('--said', `${box.current?.offsetHeight ?? 0}px`),
    );
    sizes.observe(box.current!);
    return () => sizes.disconnect();
  }, []);

  const isStageCovered = isModal.value || openPlace.value !== null;
  return (
    <div ref={box} class="notices" role="status" aria-live="polite">
      {isStageCovered === inDialog &&
        notices.value.toReversed().map((notice) => <Toast key={notice.id} notice={notice} />)}
    </div>
  );
}

function Toast({ notice: { id, text, tone, remedy } }: { notice: Notice }) {
  const [held, hold] = useState(false);
  useEffect(() => {
    if (held || remedy) return;
    const timer = setTimeout(() => dismiss(id), DISMISS_AFTER_MS[tone]);
    return () => clearTimeout(timer);
  }, [held, id, tone]);
  return (
    <div
      class={`notice ${tone}`}
      onPointerEnter={() => hold(true)}
      onPointerLeave={() => hold(false)}
      onFocusIn={() => hold(true)}
      onFocusOut={() => hold(false)}
    >
      <p>
        {text}
        {remedy && (
          <button
            onClick={() => {
              dismiss(id);
              remedy.press();
            }}
          >
            {remedy.text}
          </button>
        )}
      </p>
      <button class="quiet square" aria-label="Dismiss" onClick={() => dismiss(id)}>
        <span aria-hidden="true">✕</span>
      </button>
    </div>
  );
}
