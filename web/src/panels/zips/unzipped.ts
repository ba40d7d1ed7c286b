/** Opens zip files so that they read like folders. */
import { isZipName } from '../../files/decoded';
import { BadZip, Budget, entriesOf, unpack } from '../../files/zip';
import { isLauncher } from '../../share/other-language';
import { isOfTool } from '../../share/program-files';
import { dismiss, notify } from '../../state/browser/notices';
import { isRecordFile } from '../../share/submission-files';

/** Replaces each zip with its files, named by their paths. Appends errors to `wrong`. */
export async function unzipped(given: readonly File[], wrong: string[]): Promise<File[]> {
  const budget = new Budget();
  const files: File[] = [];
  for (const zip of given) {
    if (!isZipName(zip.name)) {
      files.push(zip);
      continue;
    }
    const busy = notify(`Unpacking ${zip.name}…`);
    try {
      // A launcher that is a link has its target's path as content, and so tells which file to start.
      const entries = (await entriesOf(zip)).filter(
        ({ path, isLink }) => (!isLink || isLauncher(path)) && (isRecordFile(path) || !isOfTool(path)),
      );
      if (entries.length === 0) wrong.push(`${zip.name}: it contains no files`);
      for (const [nth, { path, content }] of (await unpack(entries, budget)).entries()) {
        const lastModified = entries[nth]!.modifiedAt;
        if (content instanceof BadZip) wrong.push(`${zip.name}/${path}: ${content.message}`);
        else files.push(new File([content], `${zip.name}/${path}`, { lastModified }));
      }
    } catch (failure) {
      if (!(failure instanceof BadZip)) throw failure;
      wrong.push(`${zip.name}: ${failure.message}`);
    } finally {
      dismiss(busy);
    }
  }
  return files;
}
