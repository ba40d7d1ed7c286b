/** Gives the course in the form to students, as a link or as a file. */
import { copied } from '../../ui/clipboard';
import { download, fileName } from '../../ui/download';
import type { Course } from '../../share/course';
import {
  COURSE_FILE_ENDING,
  courseFileOf,
  courseFragment,
  withoutEarlierTasks,
  withoutKeys,
} from '../../share/course-link';
import { MAX_LINK_LENGTH } from '../../share/link';
import { isLocalAddress, LOCAL_LINK } from '../../share/local-address';
import { markFormDownloaded, ownTasks } from './course-form';
import { practiceWarning } from './keys';
import { hasPrivateFile, savePrivateFile } from './private-file';
import { rememberShared } from '../salts/shared-version';
import { type FeedbackMessage, feedback, withWarnings } from './form-message';
import { courseSetUp } from './set-up';

export async function copyLink(): Promise<void> {
  // Do not await first: some browsers allow copying only within the click itself.
  const setUp = courseSetUp();
  const came = await copyCourse(setUp.then((course) => course && withoutKeys(withoutEarlierTasks(course))));
  const made = await setUp;
  if (made !== null && came?.good) rememberShared(made);
  if (made !== null && came !== null) feedback.value = came.good ? withPrivateFile(made, came) : came;
}

/** Saves what grading needs, if the assignment is new or changed. A browser may block that, so a button repeats it. */
function withPrivateFile(made: Course, came: FeedbackMessage): FeedbackMessage {
  const save = (): string =>
    `Saved ${savePrivateFile(made)}, which you need to grade. Don’t give it to students.`;
  const press = (): void => void (feedback.value = { text: save(), good: true });

  return {
    ...withWarnings(came, made.key !== undefined && practiceWarning(ownTasks.value)),
    text: hasPrivateFile(made) ? came.text : `${came.text} ${save()}`,
    remedy: { text: 'Save the private file again', press },
  };
}

/** Returns null without a course. A link shown for copying by hand counts as success. */
export async function copyCourse(made: Promise<Course | null>): Promise<FeedbackMessage | null> {
  const fragment = made.then((course) => course && courseFragment(course));
  const isCopied = await copied(
    fragment.then((text) => (text !== null && text.length <= MAX_LINK_LENGTH ? linkOf(text) : null)),
  );
  const warning = isLocalAddress(location) ? { warning: LOCAL_LINK } : {};
  if (isCopied) return { text: 'Link copied.', good: true, ...warning };
  const text = await fragment;
  if (text === null) return null;
  if (text.length > MAX_LINK_LENGTH) {
    const [length, most] = [text.length, MAX_LINK_LENGTH].map((n) => n.toLocaleString('en'));
    return {
      text: `The link has ${length} characters, and many sites truncate links at ${most}. Save the assignment as a file instead.`,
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

export async function saveCourse(): Promise<void> {
  const made = await courseSetUp();
  if (made === null) return;
  download(`${fileName(made.title, 'course')}${COURSE_FILE_ENDING}`, 'application/json', courseFileOf(made));
  markFormDownloaded();
  rememberShared(made);
  const text = 'Assignment saved. You and your students can open it by dropping it on this page.';

  // Without a salt, this file is enough to grade.
  const came = { text, good: true };
  feedback.value = made.key === undefined ? came : withPrivateFile(made, came);
}
