/** Asks the teacher for the encoding of a class list that is not in Unicode. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { decodedAs, ENCODINGS, labelOfEncoding } from '../../files/encodings';
import { Select } from '../../ui/select';
import { showErrors } from '../submissions/submissions';
import {
  cancelEncodingChoice,
  chooseEncoding,
  classListFile,
  type UndecodedClassList,
} from '../submissions/class-list-state';

const MAX_SHOWN_LINES = 100;

/** All other lines read the same in every encoding. */
function previewOf(text: string): string {
  const lines = text.split(/[\r\n]+/).filter((line) => /\P{ASCII}/u.test(line));
  return lines.slice(0, MAX_SHOWN_LINES).join('\n');
}

export function EncodingChoice({ of }: { of: UndecodedClassList }) {
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => box.current!.focus(), [of]);

  const [encoding, setEncoding] = useState(classListFile.value?.converted?.encoding ?? ENCODINGS[0]!);
  const text = useMemo(() => decodedAs(of.bytes, encoding), [of, encoding]);

  return (
    <section class="class-list-part encoding-choice" aria-label="Choice of encoding" tabIndex={-1} ref={box}>
      <p>
        <b>Which encoding does {of.name} have?</b> The file is not in UTF-8. Choose the one that spells all of
        the lines below correctly.
      </p>
      <Select
        label="Encoding"
        value={encoding.name}
        options={ENCODINGS.map((one) => [one.name, labelOfEncoding(one)])}
        set={(name) => setEncoding(ENCODINGS.find((one) => one.name === name)!)}
      />
      <button
        class="primary"
        disabled={text === null}
        onClick={() => showErrors(chooseEncoding(of, encoding))}
      >
        Use this encoding
      </button>
      <button class="quiet" onClick={cancelEncodingChoice}>
        Cancel
      </button>
      {text === null ? (
        <p class="class-list-note" role="status">
          This encoding does not fit the file.
        </p>
      ) : (
        <pre role="group" aria-label="Preview" tabIndex={0} lang={encoding.languageTag}>
          {previewOf(text)}
        </pre>
      )}
      <p class="quiet-text">
        If none is right, save the list in Excel as “CSV UTF-8” or .xlsx. You can also copy its cells, and
        paste them as your class list.
      </p>
    </section>
  );
}
