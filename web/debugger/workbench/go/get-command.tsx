/** "Bring your own → Go": the one line that runs the command line from this site. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { addStyles } from '../../../src/add-styles';
import { currentAddress, FROM_DOWNLOAD, fromAddress, PACKAGE_FILE } from '../../../src/share/npm-package';
import { copied, copyByHand } from '../../../src/ui/clipboard';
import { Icon } from '../../../src/ui/icons';
import { ManualLink } from '../../../src/ui/manual-link';
import css from './get-command.css?inline';

addStyles(css);

export function ComingWithGo() {
  const offered = useSignal<string | null | undefined>(undefined);
  useEffect(() => void currentAddress(document.baseURI).then((found) => (offered.value = found)), []);
  const address = offered.value;
  if (address === undefined) return <div class="with-go" aria-busy />;
  const program = address ? fromAddress(address) : 'raft-playground';
  return (
    <div class="with-go">
      <p>
        For MIT 6.5840 (6.824). Your Raft is built on your machine, so you need Node and Go. Run this in your
        repository to open it here and rebuild on every save:
      </p>
      <Command text={`${program} open .`} label="the command that opens your Raft" />
      <p>Or search for bugs in the terminal:</p>
      <Command text={`${program} search .`} label="the search command" />
      {address ? (
        <details>
          <summary>If npm rejects the URL</summary>
          <p>
            <a href={address} download={PACKAGE_FILE}>
              Download {PACKAGE_FILE}
            </a>{' '}
            into your repository, and run:
          </p>
          <Command text={`${FROM_DOWNLOAD} open .`} label="the command for the downloaded file" />
        </details>
      ) : (
        <p>
          This site does not host the command-line tool, or you are offline. The manual explains how to
          install it.
        </p>
      )}
      <ManualLink topic="install" text="Installing, also in PowerShell" />
      <ManualLink topic="go" text="How the search tests Go code" />
    </div>
  );
}

function Command({ text, label }: { text: string; label: string }) {
  const isCopied = useSignal(false);
  const copy = async (): Promise<void> => {
    isCopied.value = await copied(Promise.resolve(text));
    if (!isCopied.value) copyByHand('The command', text);
  };
  return (
    <div class="command">
      <code>{text}</code>
      <button
        title={`Copy ${label}`}
        aria-live="polite"
        onClick={() => void copy()}
        onBlur={() => (isCopied.value = false)}
      >
        {isCopied.value ? <Icon name="ok" size={12} /> : null}
        {isCopied.value ? 'Copied' : 'Copy'}
      </button>
    </div>
  );
}
