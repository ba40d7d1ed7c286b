/**
 * The Markdown runs the npm package from a downloaded file. If this site offers the package, this rewrites such
 * commands to use the site's address, so that nothing has to be downloaded first.
 */
import { currentAddress, FROM_DOWNLOAD, PACKAGE_FILE, withAddress } from '../../src/share/npm-package.ts';

const INSTALL = `npm install ./${PACKAGE_FILE}`;

/** Like npx, npm refuses an address without `--allow-remote` since version 12. */
const installFrom = (address: string): string => `npm install --allow-remote=all "${address}"`;

function copyButton(code: HTMLElement): HTMLElement {
  const button = document.createElement('button');
  button.textContent = 'Copy';
  button.ariaLive = 'polite';
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code.textContent.trim());
      button.textContent = 'Copied';
    } catch {
      // The clipboard needs HTTPS or localhost.
      getSelection()?.selectAllChildren(code);
      button.textContent = 'Selected: now copy it';
    }
  };
  button.addEventListener('click', () => void copy());
  button.addEventListener('blur', () => (button.textContent = 'Copy'));
  return button;
}

function noteOf(...parts: (Node | string)[]): HTMLElement {
  const note = document.createElement('p');
  note.className = 'command-note';
  note.append(...parts);
  return note;
}

function downloadNote(address: string, command: string): HTMLElement {
  const link = Object.assign(document.createElement('a'), { href: address, download: PACKAGE_FILE });
  link.append(`download ${PACKAGE_FILE}`);
  const code = Object.assign(document.createElement('code'), { textContent: command });
  return noteOf('If npm rejects the address, or this site needs a login, ', link, ' and run ', code);
}

const NOT_OFFERED = `This site does not offer ${PACKAGE_FILE}, or you are offline. Ask your teacher for the file, or `;

function buildNote(): HTMLElement {
  const link = Object.assign(document.createElement('a'), { href: 'install.html#build-from-a-checkout' });
  link.append('build it yourself');
  return noteOf(NOT_OFFERED, link, '.');
}

export async function completeCommands(): Promise<void> {
  const commands = [...document.querySelectorAll<HTMLElement>('pre > code')].filter(
    (code) => code.textContent.startsWith(FROM_DOWNLOAD) || code.textContent.trim() === INSTALL,
  );
  if (commands.length === 0) return;
  const address = await currentAddress(new URL('..', location.href).href);
  for (const code of commands) {
    const block = code.parentElement!;
    const row = document.createElement('div');
    row.className = 'command';
    block.replaceWith(row);
    row.append(block, copyButton(code));
    const original = code.textContent.trim();
    if (code === commands[0]) row.after(address ? downloadNote(address, original) : buildNote());
    if (address)
      code.textContent = original === INSTALL ? installFrom(address) : withAddress(original, address);
  }
}
