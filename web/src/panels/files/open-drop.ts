/** Opens the files of a drop, and those in its folders. */
import { isRecordFile } from '../../share/submission-files';
import { isEnvironment, isOfTool } from '../../share/program-files';
import { notify } from '../../state/browser/notices';
import type { DropItem } from './drop-items';
import { filesOfItems, MAX_FILES } from './dropped';
import { openFiles } from './open-files';

export async function openDrop(items: readonly DropItem[]): Promise<void> {
  const environments: string[] = [];
  const found = await filesOfItems(items, {
    // Safari unpacks a downloaded zip, so a submission may come as a folder.
    wants: (name) => !name.startsWith('.') || isRecordFile(name),
    // Skip tool folders and virtual environments: their thousands of files would crowd out the program's.
    enters(path, names) {
      if (isOfTool(path.replace(/.*\//, ''))) return false;
      if (isEnvironment(names)) environments.push(path);
      return !isEnvironment(names);
    },
  });
  // A file in a folder is named by its path.
  const dropped = found.files.flatMap(({ name, file }) => (file ? new File([file], name) : []));
  await openFiles(dropped, environments);
  if (found.files.length > MAX_FILES)
    notify(`Only the first ${MAX_FILES.toLocaleString('en')} files were read.`, 'bad');
  if (found.unread.length > 0) notify(`${found.unread[0]}: some of its files could not be read.`, 'bad');
}
