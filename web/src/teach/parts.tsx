/** Controls that the tabs of the page for teachers share. */
import { useRef } from 'preact/hooks';
import type { Said } from './set-up';

/** What came of giving something away, and what is left to do. */
export function Came({ of: { text, good, link, remedy } }: { of: Said }) {
  // What there is to do about it is not to be passed over.
  const tone = good ? ((remedy ?? link) ? '' : 'quiet-text') : 'wrong';
  return (
    <>
      <p class={tone} role="status">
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

interface PickProps {
  label: string;
  /** All files of a folder. */
  folder?: boolean;
  primary?: boolean;
  picked(input: HTMLInputElement): void;
}

/** A button that asks the browser for files, or for a folder. */
export function Pick({ label, folder = false, primary = false, picked }: PickProps) {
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
        {...(folder ? { webkitdirectory: true } : { accept: '.json,application/json' })}
        aria-label={label}
        onChange={(e) => {
          picked(e.currentTarget);
          // The same files may be chosen again, once they are mended.
          e.currentTarget.value = '';
        }}
      />
    </>
  );
}
