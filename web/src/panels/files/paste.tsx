import { useState } from 'preact/hooks';
import type { BadInput } from '../../engine/protocol/protocol';
import { dismissBad } from '../../state/browser/notices';
import { Dialog } from '../../ui/dialog';
import { isFromElsewhere, openOwn, openPasted } from './open-files';
import { closeDialog } from '../../ui/dialogs';

export function PasteDialog() {
  const [text, setText] = useState('');
  const [why, setWhy] = useState<BadInput | null>(null);
  const take = async (): Promise<void> => {
    if (isFromElsewhere(text)) {
      closeDialog();
      return openPasted(text);
    }
    const refused = await openOwn(text);
    setWhy(refused);
    if (!refused) closeDialog();
    // The error already appears below the text.
    else if (refused.place !== 'engine') dismissBad();
  };
  return (
    <Dialog title="Paste a scenario" help="scenarios">
      <form
        class="paste"
        onSubmit={(e) => {
          e.preventDefault();
          void take();
        }}
      >
        <label class="field">
          <span class="label">A scenario or course test file (JSON), server logs, or a history</span>
          <textarea
            class="mono"
            rows={12}
            spellcheck={false}
            value={text}
            aria-invalid={why !== null}
            aria-describedby="paste-wrong"
            placeholder={'{\n  "replicas": 5,\n  "seed": 1\n}'}
            onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
        <p class="wrong" id="paste-wrong" role="alert">
          {why ? `${why.place}: ${why.message}` : ''}
        </p>
        <div class="dialog-end">
          <button type="button" onClick={closeDialog}>
            Cancel
          </button>
          <button class="primary" type="submit" disabled={text.trim() === ''}>
            Open
          </button>
        </div>
      </form>
    </Dialog>
  );
}
