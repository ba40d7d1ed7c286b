/** Shares the current run as a link, or as a file if it is too long for one. */
import { fragmentOf, MAX_LINK_LENGTH, snippetOf } from '../../share/link';
import { RUN_FILE, runFileOf, type SharedRun } from '../../share/shared-run';
import { notify } from '../../state/browser/notices';
import { pause } from '../../state/run/run';
import { copied, copyByHand } from '../../ui/clipboard';
import { download, fileName } from '../../ui/download';
import { title } from '../../state/run/open-text';
import { runOnScreen, whyNotShareable } from './on-screen';

/** Pauses, so that the shared moment is the visible one. Reports an unshareable run and returns null. */
async function shareable(): Promise<SharedRun | null> {
  pause();
  const run = await runOnScreen();
  const why = run === null ? 'The run cannot be shared now. Try again.' : whyNotShareable(run);
  if (why !== null) notify(why, 'bad');
  return why === null ? run : null;
}

export const copyLink = (): Promise<void> =>
  copy('The link to this moment', (fragment) => location.href.split('#')[0]! + fragment);

/** Copies HTML that embeds this run in another page. */
export const copyEmbedding = (): Promise<void> =>
  copy('The HTML for this run', (fragment) =>
    snippetOf(location.origin + location.pathname, fragment, title.peek()),
  );

async function copy(what: string, textWith: (fragment: string) => string): Promise<void> {
  const made = fragmentToShare().then((fragment) => (fragment === null ? null : textWith(fragment)));
  if (await copied(made)) {
    notify(`${what} was copied.`, 'good');
    return;
  }
  const text = await made;
  if (text !== null) copyByHand(what, text);
}

/** The run as a link's fragment. If it is too long or cannot be shared, says why and returns null. */
async function fragmentToShare(): Promise<string | null> {
  const run = await shareable();
  if (run === null) return null;
  const fragment = await fragmentOf(run);
  if (fragment.length <= MAX_LINK_LENGTH) return fragment;
  const length = fragment.length.toLocaleString('en');
  notify(
    `The run is too long for a link: ${length} characters. Many sites truncate links at ${MAX_LINK_LENGTH.toLocaleString('en')}.`,
    'info',
    {
      text: 'Save as a file',
      press: () => saveFile(run),
    },
  );
  return null;
}

export async function saveMoment(): Promise<void> {
  const run = await shareable();
  if (run !== null) saveFile(run);
}

function saveFile(run: SharedRun): void {
  download(`${fileName(title.peek(), 'run')}${RUN_FILE.ending}`, 'application/json', runFileOf(run));
}
