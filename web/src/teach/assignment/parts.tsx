/** Controls shared by the tabs of the teachers' place. */
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { FeedbackMessage } from './form-message';

/** Shows the result of copying or saving, and any next step. */
export function Feedback({ of: { text, good, link, remedy, warning } }: { of: FeedbackMessage }) {
  const status = useRef<HTMLParagraphElement>(null);
  // A warning can push the message out of view.
  useEffect(() => {
    if (warning) status.current?.scrollIntoView({ block: 'nearest' });
  }, [warning, text]);
  // Do not mute a message that asks for a next step.
  const tone = good ? ((remedy ?? link) ? '' : 'quiet-text') : 'wrong';
  return (
    <>
      {warning ? (
        <p class="wrong" role="alert">
          {warning}
        </p>
      ) : null}
      <p ref={status} class={tone} role="status">
        {text}{' '}
        {remedy ? (
          <button class="go" onClick={remedy.press}>
            {remedy.text}
          </button>
        ) : null}
      </p>
      {link ? (
        <input
          class="mono"
          type="text"
          readOnly
          aria-label="Link"
          value={link}
          onFocus={(event) => event.currentTarget.select()}
        />
      ) : null}
    </>
  );
}

/** Shows the warning that `check` gives. It runs again when a signal changes that it read before its first `await`. */
export function CheckedWarning({ check }: { check: () => Promise<string | null> }) {
  const warning = useSignal<string | null>(null);

  useSignalEffect(() => {
    let isCurrent = true;
    void check().then((text) => {
      if (isCurrent) warning.value = text;
    });
    return () => void (isCurrent = false);
  });

  if (warning.value === null) return null;
  return (
    <p class="wrong" role="alert">
      {warning.value}
    </p>
  );
}

const JSON_OR_ZIP = '.json,.zip,application/json,application/zip';

/** Submissions, gradebooks, salts, and Gradescope's list of submitters. */
export const GRADING_FILES = '.json,.zip,.csv,.tsv,.xls,.xlsx,.yml,.txt';

interface PickProps {
  label: string;
  /** Pick a whole folder. */
  folder?: boolean;
  primary?: boolean;
  accept?: string;
  picked(input: HTMLInputElement): void;
}

/** A button that asks the browser for files, or for a folder. */
export function FilePicker({
  label,
  folder = false,
  primary = false,
  accept = JSON_OR_ZIP,
  picked,
}: PickProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button class={primary ? 'primary' : ''} onClick={() => input.current?.click()}>
        {label}
      </button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        {...(folder ? { webkitdirectory: true } : { accept })}
        aria-label={label}
        onChange={(e) => {
          picked(e.currentTarget);
          // Allow the same files to be picked again after they are fixed.
          e.currentTarget.value = '';
        }}
      />
    </>
  );
}
