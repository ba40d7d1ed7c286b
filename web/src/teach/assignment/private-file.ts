/** The one file from which an assignment can be graded, even after the browser's storage is cleared. */
import { identityOf } from '../../share/assignment-id';
import type { Course } from '../../share/course';
import { courseFileOf, privateFileOf } from '../../share/course-link';
import { digest } from '../../share/digest';
import { PRIVATE_FILE_ENDING } from '../../share/salt-spellings';
import { readWork, writeWork } from '../../state/browser/saved-work';
import { download, fileName } from '../../ui/download';
import { noteSaltInFile } from '../salts/salt-files';
import { markSaltDownloaded, saltOf } from '../salts/salts';
import { markFormDownloaded } from './course-form';

/** Holds a digest of the version that was last saved. */
const savedKeyOf = (course: Course) => `raft-playground.private-file ${identityOf(course)}` as const;

export const hasPrivateFile = (course: Course): boolean =>
  readWork(savedKeyOf(course)) === digest(courseFileOf(course));

/** Returns the file's name. */
export function savePrivateFile(course: Course): string {
  const name = fileName(course.title, 'course') + PRIVATE_FILE_ENDING;
  const salt = saltOf(course) ?? '';
  download(name, 'application/json', privateFileOf({ course, salt }));

  writeWork(savedKeyOf(course), digest(courseFileOf(course)), { asksBeforeClosing: false });
  noteSaltInFile(salt);
  markSaltDownloaded();
  markFormDownloaded();
  return name;
}
