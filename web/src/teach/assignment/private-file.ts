/** The one file from which an assignment can be graded, even after the browser's storage is cleared. */
import { identityOf } from '../../share/assignment-id';
import type { Assignment } from '../../share/assignment';
import { assignmentFileOf, privateFileOf } from '../../share/assignment-link';
import { digest } from '../../share/digest';
import { PRIVATE_FILE_ENDING } from '../../share/salt-spellings';
import { readWork, writeWork } from '../../state/browser/saved-work';
import { download, fileName } from '../../ui/download';
import { noteSaltInFile } from '../salts/salt-files';
import { markSaltDownloaded, saltOf } from '../salts/salts';
import { markFormDownloaded } from './form';

/** Holds a digest of the version that was last saved. */
const savedKeyOf = (assignment: Assignment) =>
  `raft-playground.private-file ${identityOf(assignment)}` as const;

export const hasPrivateFile = (assignment: Assignment): boolean =>
  readWork(savedKeyOf(assignment)) === digest(assignmentFileOf(assignment));

/** Returns the file's name. */
export function savePrivateFile(assignment: Assignment): string {
  const name = fileName(assignment.title, 'assignment') + PRIVATE_FILE_ENDING;
  const salt = saltOf(assignment) ?? '';
  download(name, 'application/json', privateFileOf({ assignment, salt }));

  writeWork(savedKeyOf(assignment), digest(assignmentFileOf(assignment)), { asksBeforeClosing: false });
  noteSaltInFile(salt);
  markSaltDownloaded();
  markFormDownloaded();
  return name;
}
