/** The salt field, for setting up a course and for judging its hand-ins. */
import { useId } from 'preact/hooks';
import { MAX_SALT_LENGTH } from '../share/salt-spellings';
import { AskFirst } from '../ui/fields';
import { forgetSalts, freshSalt, publishedSalts, hasStoredSalts } from './salts';

interface SaltFieldProps {
  value: string;
  set(salt: string): void;
  explained: string;
  /** Shows a "Generate" button. */
  fresh?: boolean;
}

export function SaltField({ value, set, explained, fresh = false }: SaltFieldProps) {
  const id = useId();
  // For shared computers.
  const forget = (): void => {
    forgetSalts();
    set('');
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
          list={`${id}-given`}
          spellcheck={false}
          maxLength={MAX_SALT_LENGTH}
          placeholder="A secret word or phrase"
          aria-describedby={`${id}-about`}
          value={value}
          onInput={(e) => set(e.currentTarget.value)}
        />
        <datalist id={`${id}-given`}>
          {publishedSalts.value.map((one) => (
            <option key={one.key} value={one.salt} label={one.title} />
          ))}
        </datalist>
        {fresh ? <button onClick={() => set(freshSalt())}>Generate</button> : null}
      </span>
      <p class="quiet-text salt-about">
        <span id={`${id}-about`}>{explained}</span>{' '}
        {hasStoredSalts() ? (
          <AskFirst look="go" question="Forget them for good?" loses={() => true} press={forget}>
            Forget all saved salts
          </AskFirst>
        ) : null}
      </p>
    </div>
  );
}
