/** A native dialog, open while it is rendered. Closing restores the focus, unless that has moved. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { closeDialog, noteModal } from './dialogs';
import css from './dialogs.css?inline';
import { Icon } from './icons';
import { ManualLink } from './manual-link';
import type { ManualTopic } from './manual-topics';
import { Notices } from './notices';
import { useId } from './use-id';

addStyles(css);

interface DialogProps {
  title: string;
  /** Its page of the manual. */
  help?: ManualTopic;
  /** Makes it a sheet beside the stage, which stays usable. */
  isSheet?: boolean;
  /** For a sheet, and for a dialog over a place, which stays open. */
  onClose?: () => void;
  children: ComponentChildren;
}

export function Dialog({ title, help, isSheet = false, onClose = closeDialog, children }: DialogProps) {
  const box = useRef<HTMLDialogElement>(null);
  const id = useId();
  /** A text selection may end on the backdrop, so only a press that began there closes the dialog. */
  const beganOnBackdrop = useRef(false);

  useEffect(() => (isSheet ? undefined : noteModal()), []);
  useEffect(() => {
    const [dialog, before] = [box.current!, document.activeElement];
    if (isSheet) dialog.show();
    else dialog.showModal();
    // Focus the dialog, not its first button, so that screen readers start with the title.
    (dialog.querySelector<HTMLElement>('[autofocus]') ?? dialog).focus();
    return () => {
      // Something opened from the dialog may have taken the focus.
      const now = document.activeElement;
      if (before instanceof HTMLElement && (now === document.body || dialog.contains(now))) before.focus();
    };
  }, []);

  return (
    <dialog
      ref={box}
      class={isSheet ? 'sheet' : 'dialog'}
      aria-labelledby={id}
      tabIndex={-1}
      onClose={(e) => {
        // The event fires shortly after the key press. Another dialog may have replaced this one by then.
        if (e.currentTarget.isConnected) onClose();
      }}
      // A press on the backdrop targets the dialog element itself.
      onPointerDown={(e) => (beganOnBackdrop.current = e.target === e.currentTarget)}
      onClick={(e) => {
        if (!isSheet && beganOnBackdrop.current && e.target === e.currentTarget) onClose();
      }}
    >
      <div class="dialog-body">
        <div class="dialog-head">
          <h2 id={id}>{title}</h2>
          {help && <ManualLink topic={help} />}
          <button class="quiet square" aria-label="Close" onClick={onClose}>
            <Icon name="close" />
          </button>
        </div>
        {children}
      </div>
      {isSheet ? null : <Notices inDialog />}
    </dialog>
  );
}
