/** Asks the teacher for the encoding of a roster that is not in Unicode. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { labelOfEncoding } from '../../files/encodings';
import { wrong } from '../submissions/hand-ins';
import { chooseEncoding, undecodedRoster, type UndecodedRoster } from '../submissions/roster-state';

export function EncodingChoice({ of }: { of: UndecodedRoster }) {
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => box.current!.focus(), [of]);

  return (
    <section class="roster encoding-choice" aria-label="Encoding" tabIndex={-1} ref={box}>
      <p>
        <b>Which encoding does {of.name} have?</b> The file is not in UTF-8. Choose the one that spells its
        words correctly.
      </p>
      <button class="quiet" onClick={() => (undecodedRoster.value = null)}>
        Cancel
      </button>
      <div class="encoding-choice-buttons">
        {of.readings.map(({ encoding, sample }) => (
          <button
            key={encoding.name}
            disabled={sample === null}
            onClick={() => (wrong.value = chooseEncoding(of, encoding))}
          >
            <small>{labelOfEncoding(encoding)}</small>{' '}
            {sample === null ? 'Does not fit this file' : <span lang={encoding.languageTag}>{sample}</span>}
          </button>
        ))}
      </div>
      <p class="quiet-text">
        If none is right, save the list in Excel as “CSV UTF-8” or .xlsx. You can also copy its cells, and
        paste them as your class list.
      </p>
    </section>
  );
}
