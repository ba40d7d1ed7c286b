/** The field for the salt of an assignment that already has one. */
import type { ComponentChildren } from 'preact';
import { MAX_SALT_LENGTH } from '../../share/salt-spellings';
import { AskFirst } from '../../ui/fields';
import { useId } from '../../ui/use-id';
import { FilePicker } from './parts';
import { forgetSaltFiles, saltInFile } from '../salts/salt-files';
import { isFilesOnly } from '../salts/secret-storage';
import { forgetSalts, publishedSalts, hasStoredSalts } from '../salts/salts';

interface SaltFieldProps {
  value: string;
  set(salt: string): void;
  explained: string;
  isReadOnly?: boolean;
  placeholder?: string;
  /** Buttons beside the field. */
  children?: ComponentChildren;
}

export function SaltField(props: SaltFieldProps) {
  const {
    value,
    set,
    explained,
    isReadOnly = false,
    placeholder = 'The assignment’s salt',
    children,
  } = props;
  const id = useId();
  // For shared computers.
  const forget = (): void => {
    forgetSaltFiles();
    forgetSalts();
    set('');
  };
  const open = async (file: File | undefined): Promise<void> => {
    const salt = file && (await saltInFile(file));
    if (salt) set(salt);
  };

  return (
    <div class="field">
      <label for={id}>Salt</label>
      <span class="salt">
        <input
          id={id}
          type="text"
          class="mono"
          autoComplete="off"
          list={isReadOnly ? undefined : `${id}-given`}
          spellcheck={false}
          maxLength={MAX_SALT_LENGTH}
          placeholder={placeholder}
          readOnly={isReadOnly}
          aria-describedby={`${id}-about`}
          value={value}
          onInput={(e) => set(e.currentTarget.value)}
        />
        <datalist id={`${id}-given`}>
          {publishedSalts.value.map((one) => (
            <option key={one.key} value={one.salt} label={one.title} />
          ))}
        </datalist>
        {children}
        {isFilesOnly.value && !isReadOnly ? (
          <FilePicker
            label="Open…"
            accept=".txt,.json,text/plain"
            picked={({ files }) => void open(files?.[0])}
          />
        ) : null}
      </span>
      <p class="quiet-text salt-about">
        <span id={`${id}-about`}>{explained}</span>{' '}
        {hasStoredSalts() ? (
          <AskFirst look="go" question="Forget them for good?" press={forget}>
            Forget all saved salts
          </AskFirst>
        ) : null}
      </p>
    </div>
  );
}
