/**
 * Carries salts and answer keys through a reload, until the teacher says whether they may be stored. They wait in the
 * state of the tab's history entry, which other pages on the host cannot read, unlike `sessionStorage`. A browser can
 * reopen a closed tab with that state, so this is not for a teacher who keeps her secrets in files only.
 */
import { stateAtLoad } from '../../state/browser/storage';

const FIELD = 'unstored';

const fromBefore = { ...(stateAtLoad as { [FIELD]?: Record<string, unknown> } | null)?.[FIELD] };

const sources = new Map<string, () => string | undefined>();

/** Returns the text that `read` gave before the reload. */
export function keepThroughReload(name: string, read: () => string | undefined): string | undefined {
  sources.set(name, read);

  const text = fromBefore[name];
  return typeof text === 'string' ? text : undefined;
}

function writeToEntry(): void {
  const texts = { ...fromBefore };
  for (const [name, read] of sources) texts[name] = read();

  const state = { ...(history.state as object | null) };
  if (FIELD in state || Object.values(texts).some(Boolean))
    history.replaceState({ ...state, [FIELD]: texts }, '');
}

// During `pagehide`, it is too late to change the entry.
if (typeof addEventListener === 'function') addEventListener('beforeunload', writeToEntry);
