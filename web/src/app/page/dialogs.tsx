/** The open dialog. None is part of the first load. */
import { openDialog } from '../../ui/dialogs';
import { onDemand } from '../../ui/on-demand';
import { BINDINGS } from './shortcuts';
import { useEffect, useRef } from 'preact/hooks';
import { CutGroups } from '../../panels/controls/cut-groups';
import { HelpDialog, type KeyName } from '../../panels/page/help';
import { Members } from '../../panels/members/members';
import { PasteDialog } from '../../panels/files/paste';
import { byHand } from '../../ui/clipboard';
import { Dialog } from '../../ui/dialog';

const Export = onDemand(() => import('../../export/export-dialog').then((m) => m.ExportDialog));

const Language = onDemand(() => import('../../lessons/path/language-dialog').then((m) => m.LanguageDialog));

const Share = onDemand(() => import('../../panels/share/share-dialog').then((m) => m.ShareDialog));

const State = onDemand(() => import('../screen-reader/state-table').then((m) => m.StateDialog));

export function Dialogs() {
  switch (openDialog.value) {
    case 'help':
      return <HelpDialog bound={Object.keys(BINDINGS) as KeyName[]} />;
    case 'state':
      return <State />;
    case 'paste':
      return <PasteDialog />;
    case 'language':
      return <Language />;
    case 'share':
      return <Share />;
    case 'copy':
      return <CopyByHand />;
    case 'members':
      return <Members />;
    case 'groups':
      return <CutGroups />;
    case 'export':
      return <Export />;
    // `Globals` shows the places.
    default:
      return null;
  }
}

/** Shows a text that the browser did not let the page copy. */
function CopyByHand() {
  const area = useRef<HTMLTextAreaElement>(null);
  const { what, text } = byHand.value;
  // The dialog takes the focus when it opens, a moment after this.
  useEffect(() => queueMicrotask(() => area.current?.select()), [text]);
  return (
    <Dialog title="Copy manually">
      <label class="field">
        <span class="label">Your browser blocked copying. {what}:</span>
        <textarea ref={area} class="mono" rows={6} readOnly value={text} />
      </label>
    </Dialog>
  );
}
