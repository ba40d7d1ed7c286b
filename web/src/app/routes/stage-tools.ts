/** Opens `#play.TOOL`, with which the search links to a tool of the current run. */
import type { StageTool } from '../../site/destinations';
import { notify } from '../../state/browser/notices';
import { showBottomPanel, bringToFront } from '../../panels/layout/open-panels';
import { focusRequestField } from '../../panels/layout/request-field';
import { editRegions, showSettings } from '../../state/places/settings-sheet';
import { showDialog } from '../../ui/dialogs';
import { can } from '../../state/run/run';

interface Opener {
  /** What the run must offer. A program's run or a playback has fewer tools. */
  needs?: Parameters<typeof can>[0];
  open(): unknown;
}

const OPENERS: Record<StageTool, Opener> = {
  settings: { needs: 'tune', open: showSettings },
  regions: { needs: 'tune', open: editRegions },
  client: { needs: 'request', open: () => focusRequestField({}) },
  partition: { needs: 'heal', open: () => showDialog('groups') },
  members: { needs: 'configure', open: () => showDialog('members') },
  events: { open: () => bringToFront('events') },
  diagram: { open: () => showBottomPanel('diagram') },
  history: { open: () => showBottomPanel('history') },
  share: { needs: 'share', open: () => showDialog('share') },
  export: { needs: 'export', open: () => showDialog('export') },
  shortcuts: { open: () => showDialog('help') },
};

export function openStageTool(name: string): void {
  if (!Object.hasOwn(OPENERS, name)) {
    notify('This link points to a tool that this page does not have.');
    return;
  }

  const opener = OPENERS[name as StageTool];
  if (opener.needs && !can(opener.needs)) notify('The run on the stage does not have this tool.');
  else opener.open();
}
