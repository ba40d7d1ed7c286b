/** Opens the zips among the chosen files. The code that unpacks them loads only if there is one. */
import { isZipName } from '../../files/decoded';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';

/** The max number of broken files listed in one notice. */
const MAX_ERRORS_SHOWN = 5;

/** Replaces each zip with its files. Appends errors to `wrong`. */
export async function withZipsOpened(files: readonly File[], wrong: string[]): Promise<readonly File[]> {
  if (!files.some(({ name }) => isZipName(name))) return files;
  return (await (await importOrNotify(() => import('./unzipped')))?.unzipped(files, wrong)) ?? [];
}

/** One notice for all files that could not be read. */
export function notifyErrors(wrong: readonly string[]): void {
  if (wrong.length === 0) return;
  const more = wrong.length > MAX_ERRORS_SHOWN ? `; and ${wrong.length - MAX_ERRORS_SHOWN} more` : '';
  notify(wrong.slice(0, MAX_ERRORS_SHOWN).join('; ') + more, 'bad');
}
