/** The dialog with the ways to share the current run. */
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { pause, pauseFor } from '../../state/run/run';
import { Dialog } from '../../ui/dialog';
import { showDialog, closeDialog } from '../../ui/dialogs';
import { saveRun } from './download-run';
import { copyEmbedding, copyLink, saveMoment } from './copy-link';

export function ShareDialog() {
  // Pause, so that the shared moment is the one on screen when the dialog opens.
  useEffect(pauseFor, []);
  return (
    <Dialog title="Share" help="share">
      <ul class="offers">
        <Offer does="Copy link" take={copyLink} key="link">
          Opens this run at this moment. Everything is in the link: no server stores or sees it. <kbd>L</kbd>
        </Offer>
        <Offer does="Save moment" take={saveMoment} key="moment">
          Saves this moment as a file, for runs that are too long for a link. Drop it on the page to open it.
        </Offer>
        <Offer does="Save run" take={saveRun} key="run">
          Saves the scenario and all your actions as a file that you can edit or run on the command line.
        </Offer>
        <Offer does="Copy embed HTML" take={copyEmbedding} key="embed">
          Shows this run on your own page, such as a course site, where readers can act on it. Nothing is
          stored there.
        </Offer>
        <Offer does="Export…" take={exports} key="export">
          Pictures, video, and traces for other tools.
        </Offer>
      </ul>
    </Dialog>
  );
}

const exports = (): void => {
  // The export is of this moment too, so the run must not resume.
  pause();
  showDialog('export');
};

interface OfferProps {
  does: string;
  take(): Promise<void> | void;
  children: ComponentChildren;
}

function Offer({ does, take, children }: OfferProps) {
  return (
    <li>
      <button
        onClick={() => {
          closeDialog();
          void take();
        }}
      >
        {does}
      </button>
      <p>{children}</p>
    </li>
  );
}
