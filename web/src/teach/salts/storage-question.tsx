/** Asks once whether this browser may store salts and answer keys, if other people may have pages on its host. */
import type { ComponentChildren } from 'preact';
import { addStyles } from '../../add-styles';
import { keepInFilesOnly } from './salt-files';
import { awaitsPermission, setFilesOnly } from './secret-storage';
import css from './storage-question.css?inline';

addStyles(css);

/** Stands in for the children, which can make a secret, until the teacher has answered. */
export function StorageQuestion({ children }: { children: ComponentChildren }) {
  if (!awaitsPermission.value) return <>{children}</>;

  return (
    <div class="storage-question" role="group" aria-label="Storing salts and answer keys">
      <p>
        <b>May this browser store your salts and answer keys?</b> Every page on {location.host} could read
        them. If students have pages there, keep them in files only.
      </p>
      <button onClick={() => setFilesOnly(false)}>Store them</button>
      <button onClick={() => void keepInFilesOnly()}>Keep them in files only</button>
    </div>
  );
}
