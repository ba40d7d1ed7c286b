/** Saves the Gradescope autograder for the assignment in the form. Its files come from this site. */
import { autograder, DEFAULT_MINUTES, questionNotes, zipOf } from '../../grading/autograder';
import { DEFAULT_POINTS, idsOfTasks, ownTexts } from '../../share/assignment';
import { spellingsOf } from '../../share/salt-spellings';
import { download, fileName } from '../../ui/download';
import { choicesFor } from './grading-choices';
import { saltOf } from '../salts/salts';
import { assignmentFromForm } from './set-up';
import { showFeedback, showRefusal } from './form-message';
import { identityOf, nameOfAssignment } from '../../share/assignment-id';

async function readSiteFile(name: string): Promise<Uint8Array> {
  const response = await fetch(new URL(name, location.href)).catch(() => null);
  // Some hosts answer for any missing file with a page.
  if (!response?.ok || response.headers.get('content-type')?.includes('html')) {
    throw new Error(`the page could not fetch ${name} from its site`);
  }
  return new Uint8Array(await response.arrayBuffer());
}

export async function saveAutograder(): Promise<void> {
  const assignment = await assignmentFromForm();
  if (assignment === null) return;
  const salt = assignment.key === undefined ? '' : (saltOf(assignment) ?? '');
  const settings = {
    salts: spellingsOf(salt, salt),
    own: ownTexts(assignment),
    ...(assignment.earlier && { earlier: assignment.earlier }),
    assignments: [nameOfAssignment(assignment)],
    expected: idsOfTasks(assignment),
    points: DEFAULT_POINTS,
    ...(assignment.points && { pointsByTask: assignment.points }),
    minutes: DEFAULT_MINUTES,
    visibility: choicesFor(identityOf(assignment)).visibility,
  };
  showFeedback({ text: 'Packing the autograder…', good: true });
  try {
    const zip = zipOf(await autograder(settings, readSiteFile));
    const name = `${fileName(assignment.title, 'assignment')}-autograder.zip`;
    download(name, 'application/zip', new Blob([new Uint8Array(zip)]));
    const secret = salt === '' ? '' : ' It contains your salt, so keep it from students.';
    const warning = questionNotes(settings).join(' ');
    showFeedback({
      ...(warning && { warning }),
      text: `Saved as ${name}. Upload it under “Configure Autograder”.${secret}`,
      good: true,
    });
  } catch (failure) {
    const text = `No autograder was saved: ${(failure as Error).message}. Check that you are online.`;
    showRefusal(text);
  }
}
