/** The dialog that is open. None is part of the first load. */
import { useEffect, useRef } from 'preact/hooks';
import { CutGroups } from './cut-groups';
import { openDialog } from './dialogs';
import { HelpDialog, type KeyName } from './help';
import { onDemand } from './on-demand';
import { Members } from './members';
import { PasteDialog } from './paste';
import { SettingsSheet } from './settings/sheet';
import { byHand } from './clipboard';
import { Dialog } from './dialog';

const Grader = onDemand(() => import('./grader/grader').then((m) => m.Grader));

const Gallery = onDemand(() => import('./gallery/gallery').then((m) => m.Gallery));

const Share = onDemand(() => import('./share/share-dialog').then((m) => m.ShareDialog));

export function OpenDialog({ keys }: { keys: Record<KeyName, unknown> }) {
  switch (openDialog.value) {
    case 'settings':
      return <SettingsSheet />;
    case 'help':
      return <HelpDialog bound={Object.keys(keys) as KeyName[]} />;
    case 'paste':
      return <PasteDialog />;
    case 'grader':
      return <Grader />;
    case 'gallery':
      return <Gallery />;
    case 'share':
      return <Share />;
    case 'copy':
      return <CopyByHand />;
    case 'members':
      return <Members />;
    case 'groups':
      return <CutGroups />;
    // These stand above the panels.
    case 'export':
    case 'lessons':
    case 'teach':
    case null:
      return null;
  }
}

/** A text that the browser did not let the page copy. */
function CopyByHand() {
  const area = useRef<HTMLTextAreaElement>(null);
  const { what, text } = byHand.value;
  // The dialog takes the focus when it opens, a moment after this.
  useEffect(() => queueMicrotask(() => area.current?.select()), [text]);
  return (
    <Dialog title="Copy it yourself">
      <label class="field">
        <span class="label">This browser does not let the page copy. {what}:</span>
        <textarea ref={area} class="mono" rows={6} readOnly value={text} />
      </label>
    </Dialog>
  );
}
