/** Gives the assignment in the form to students, as a link or as a file. */
import { copied } from '../../ui/clipboard';
import { download, fileName } from '../../ui/download';
import type { Assignment } from '../../share/assignment';
import {
  ASSIGNMENT_FILE_ENDING,
  assignmentFileOf,
  assignmentFragment,
  withoutEarlierTasks,
  withoutKeys,
} from '../../share/assignment-link';
import { MAX_LINK_LENGTH } from '../../share/link';
import { isLocalAddress, LOCAL_LINK } from '../../share/local-address';
import { markFormDownloaded, ownTasks } from './form';
import { practiceWarning } from './keys';
import { hasPrivateFile, savePrivateFile } from './private-file';
import { rememberShared } from '../salts/shared-version';
import { showFeedback, withWarnings, type FeedbackMessage } from './form-message';
import { assignmentFromForm } from './set-up';

export async function copyLink(): Promise<void> {
  // Do not await first: some browsers allow copying only within the click itself.
  const setUp = assignmentFromForm();
  const came = await copyAssignment(
    setUp.then((assignment) => assignment && withoutKeys(withoutEarlierTasks(assignment))),
  );
  const made = await setUp;
  if (made !== null && came?.good) rememberShared(made);
  if (made !== null && came !== null) showFeedback(came.good ? withPrivateFile(made, came) : came);
}

/** Saves what grading needs, if the assignment is new or changed. A browser may block that, so a button repeats it. */
function withPrivateFile(made: Assignment, came: FeedbackMessage): FeedbackMessage {
  const save = (): string =>
    `Saved ${savePrivateFile(made)}, which you need to grade. Don’t give it to students.`;
  const press = (): void => showFeedback({ text: save(), good: true });

  return {
    ...withWarnings(came, made.key !== undefined && practiceWarning(ownTasks.value)),
    text: hasPrivateFile(made) ? came.text : `${came.text} ${save()}`,
    remedy: { text: 'Save the private file again', press },
  };
}

/** Returns null without an assignment. A link shown for copying by hand counts as success. */
export async function copyAssignment(made: Promise<Assignment | null>): Promise<FeedbackMessage | null> {
  const fragment = made.then((assignment) => assignment && assignmentFragment(assignment));
  const isCopied = await copied(
    fragment.then((text) => (text !== null && text.length <= MAX_LINK_LENGTH ? linkOf(text) : null)),
  );
  const warning = isLocalAddress(location) ? { warning: LOCAL_LINK } : {};
  if (isCopied) return { text: 'Link copied.', good: true, ...warning };
  const text = await fragment;
  if (text === null) return null;
  if (text.length > MAX_LINK_LENGTH) {
    const [length, max] = [text.length, MAX_LINK_LENGTH].map((n) => n.toLocaleString('en'));
    return {
      text: `The link has ${length} characters, and many sites truncate links at ${max}. Save the assignment as a file instead.`,
      good: false,
    };
  }
  return {
    text: 'The browser blocked copying. Copy the link yourself.',
    good: true,
    link: linkOf(text),
    ...warning,
  };
}

export const linkOf = (fragment: string): string => location.href.split('#')[0]! + fragment;

export async function saveAssignmentFile(): Promise<void> {
  const made = await assignmentFromForm();
  if (made === null) return;
  download(
    `${fileName(made.title, 'assignment')}${ASSIGNMENT_FILE_ENDING}`,
    'application/json',
    assignmentFileOf(made),
  );
  markFormDownloaded();
  rememberShared(made);
  const text = 'Assignment saved. You and your students can open it by dropping it on this page.';

  // Without a salt, this file is enough to grade.
  const came = { text, good: true };
  showFeedback(made.key === undefined ? came : withPrivateFile(made, came));
}
