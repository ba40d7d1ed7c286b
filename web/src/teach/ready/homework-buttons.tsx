/** The two ways to assign a ready homework: as it is, or as the teacher's own copy. */
import { signal } from '@preact/signals';
import type { Assignment } from '../../share/assignment';
import { isLocalAddress } from '../../share/local-address';
import { withNewestCases } from '../../share/replica-set';
import { notify } from '../../state/browser/notices';
import { chooseTeachPart } from '../../state/places/teach-part';
import { copyOfAssignment, switchTo } from '../assignment/assignments';
import { Feedback } from '../assignment/parts';
import { bundled } from '../assignment/set-up';
import { copyAssignment } from '../assignment/share';
import { showFeedback, type FeedbackMessage } from '../assignment/form-message';
import { formOf } from '../assignment/versions';

interface HomeworkProps {
  homework: Assignment;
}

const LOCAL_ADVICE =
  'It works only on this computer. For your students, put the site on a web host, and copy the link there.';

/** Set if the browser refused to copy the last link. */
const blocked = signal<{ homework: Assignment; message: FeedbackMessage } | null>(null);

async function copyLink(homework: Assignment): Promise<void> {
  const message = await copyAssignment(Promise.resolve(homework));
  if (message === null) return;

  blocked.value = message.link ? { homework, message } : null;
  if (message.link) return;

  const advice = isLocalAddress(location) ? LOCAL_ADVICE : 'Send it to your students.';
  notify(`Copied the link to “${homework.title}”. ${advice}`);
}

export function CopyLinkButton({ homework, label }: HomeworkProps & { label: string }) {
  return <button onClick={() => void copyLink(homework)}>{label}</button>;
}

export function LinkToCopyByHand({ homework }: HomeworkProps) {
  if (blocked.value?.homework !== homework) return null;
  return (
    <div class="ready-link">
      <Feedback of={blocked.value.message} />
    </div>
  );
}

function makePrivateCopy(homework: Assignment): void {
  // A ready homework keeps the generator that it was released with, but its copy is a new assignment.
  const form = formOf(homework, bundled.value);
  const exercises = form.exercises.map(withNewestCases);
  const pointsOfTasks = Object.entries(form.points ?? {}).map(
    ([id, maxPoints]) => [withNewestCases(id), maxPoints] as const,
  );

  const copy = copyOfAssignment(
    { ...form, exercises, points: Object.fromEntries(pointsOfTasks) },
    `${homework.title} (private copy)`,
  );
  if (!switchTo(copy)) return;

  chooseTeachPart('set-up');
  showFeedback({
    text: 'This copy is yours, and has its own salt. Each task’s row says whether students can still copy or reveal its answer.',
    good: true,
  });

  // The pressed button goes away with its tab, and may have been far down the page.
  const place = document.querySelector<HTMLElement>('.place-body');
  place?.focus();
  place?.scrollTo(0, 0);
}

export function PrivateCopyButton({ homework }: HomeworkProps) {
  return (
    <button class="go ready-copy" onClick={() => makePrivateCopy(homework)}>
      Make a private copy…
    </button>
  );
}
