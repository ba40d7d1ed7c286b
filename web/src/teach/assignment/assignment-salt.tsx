/**
 * The salt in the assignment's form. Anyone can test guesses against the key in the link, and a guessed salt opens every
 * answer key. So a new salt is generated, and a typed one counts only if a shared assignment already has it.
 */
import { useEffect, useState } from 'preact/hooks';
import { EvictionNote } from '../../ui/eviction-note';
import { Switch } from '../../ui/fields';
import { hasSalt } from './assignments';
import { title as formTitle } from './form';
import { SaltField } from './salt-field';
import { fillInSalt, keepInFilesOnly, saveSaltFile } from '../salts/salt-files';
import { awaitsPermission, isFilesOnly, setFilesOnly } from '../salts/secret-storage';
import { changeFormSalt, formSalt, generateFormSalt, isBlank, saltOf } from '../salts/salts';
import { sharedVersion } from '../salts/shared-version';

const EXPLAINED =
  'A salt is a secret. It makes per-student tasks unique to your assignment, and hides your answer keys and the runs that grade code and timeouts. Tasks that are the same for everyone can still be copied. Your private file has it.';

export function AssignmentSalt() {
  const shared = sharedVersion.value;
  const sharedSalt = shared?.key === undefined ? '' : saltOf(shared);

  return (
    <>
      {shared?.key !== undefined && sharedSalt === undefined ? (
        <MissingSalt key={shared.key} title={shared.title} />
      ) : (
        <KnownSalt sharedSalt={shared ? sharedSalt : undefined} />
      )}
      {!isFilesOnly.value && !isBlank(formSalt.value) && <EvictionNote of="salt" />}
      {!awaitsPermission.value && <StorageChoice />}
    </>
  );
}

/** `sharedSalt` is empty if the assignment was shared without one. */
function KnownSalt({ sharedSalt }: { sharedSalt: string | undefined }) {
  const plain = (text: string): string => text.trim().normalize();
  const hasChanged = sharedSalt !== undefined && plain(sharedSalt) !== plain(formSalt.value);

  return (
    <SaltField
      isReadOnly
      value={formSalt.value}
      set={changeFormSalt}
      placeholder={hasSalt.value ? 'Generated when you share' : 'None'}
      explained={EXPLAINED}
    >
      {hasChanged && <button onClick={() => changeFormSalt(sharedSalt)}>Undo the change</button>}
      {!hasChanged && !hasSalt.value && <button onClick={generateFormSalt}>Generate</button>}
      {!hasChanged && !isBlank(formSalt.value) && (
        <button onClick={() => saveSaltFile(formTitle.value, formSalt.value)}>Save the salt</button>
      )}
    </SaltField>
  );
}

function MissingSalt({ title }: { title: string }) {
  const [typed, setTyped] = useState('');

  // The teacher may have dropped the salt's file before she chose this assignment.
  useEffect(() => void fillInSalt(), []);

  async function take(text: string): Promise<void> {
    setTyped(text);
    if (!isBlank(text)) await fillInSalt([text]);
  }

  const request = isBlank(typed) ? `Enter the salt of “${title}”.` : `This is not the salt of “${title}”.`;
  return (
    <SaltField
      value={typed}
      set={(text) => void take(text)}
      explained={`${request} To start over with a new salt, press “Duplicate”.`}
    />
  );
}

function StorageChoice() {
  return (
    <div class="salt-storage">
      <Switch on={isFilesOnly.value} set={(on) => (on ? void keepInFilesOnly() : setFilesOnly(false))}>
        Keep salts in files only
      </Switch>
      <p class="quiet-text salt-about">
        {isFilesOnly.value
          ? 'This browser stores no salts, and no new drafts or readable answer keys. Open your private file to edit or grade.'
          : `Any page on ${location.host} can read the salts and answer keys in this browser, even a student’s page.`}
      </p>
    </div>
  );
}
