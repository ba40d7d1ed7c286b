/** The stage's overlays: the cards, the list of messages, and the menu of a replica or link. */

import { signal, useSignalEffect } from '@preact/signals';
import { importOrNotify } from '../../state/browser/parts';
import { Cards } from './cards';
import { EntryCursor } from './entry-cursor';
import { EntryTip } from './entry-tip';
import { LogScrollbar } from './log-scrollbar';
import { SpokenNotes } from './repair-bar';
import { target } from '../input/tool';
import type { OpenMenu } from '../input/open-menu';
import type * as Part from '../input/message-lines';
import { addStyles } from '../../add-styles';
import css from './overlays.css?inline';

addStyles(css);

export function Overlays() {
  return (
    <>
      <Cards />
      <SpokenNotes />
      <MessageList />
      <EntryCursor />
      <LogScrollbar />
      <EntryTip />
      <StageMenu />
    </>
  );
}

const menu = signal<{ OpenMenu: typeof OpenMenu } | null>(null);

function StageMenu() {
  useSignalEffect(() => {
    if (target.value && !menu.value) {
      void importOrNotify(() => import('../input/open-menu')).then((loaded) => (menu.value = loaded));
    }
  });
  const at = target.value;
  return at && menu.value ? <menu.value.OpenMenu key={JSON.stringify(at)} at={at} /> : null;
}

const part = signal<typeof Part | null>(null);

async function begin({ currentTarget }: FocusEvent): Promise<void> {
  part.value ??= await importOrNotify(() => import('../input/message-lines'));
  if (currentTarget === document.activeElement) part.value?.begin();
}

/** The messages in flight as a list, for keyboards and screen readers. It is visible only while it has the focus. */
function MessageList() {
  const loaded = part.value;
  return (
    <div
      class="scene-messages"
      role="listbox"
      tabIndex={0}
      aria-label="Messages in flight, earliest first. Enter opens a message, Delete drops it, and left and right change its delay."
      onFocus={(event) => void begin(event)}
      onBlur={() => loaded?.end()}
      onKeyDown={(event) => loaded?.onKey(event)}
    >
      {loaded ? <loaded.Lines /> : null}
    </div>
  );
}
