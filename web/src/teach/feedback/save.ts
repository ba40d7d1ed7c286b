/** Saves a zip with a page of feedback for each student who submitted something. */
import { strToU8, Zip, ZipDeflate, zipSync } from 'fflate';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { AnswerKeys } from '../../engine/protocol/exercise-protocol';
import { isZipName } from '../../files/decoded';
import { feedbackWriter, getsFeedback } from '../../grading/feedback/feedback';
import type { Core, Sources } from '../../grading/feedback/sources';
import { examine } from '../../lessons/exercise/examiner';
import { assignmentFragment } from '../../share/assignment-link';
import { MAX_LINK_LENGTH } from '../../share/link';
import { isLocalAddress } from '../../share/local-address';
import { spellingsOf } from '../../share/salt-spellings';
import { download, fileName } from '../../ui/download';
import { earlierTexts } from '../assignment/graded-assignment';
import { keyOfAssignment } from '../submissions/graded-puzzles';
import { choices } from '../assignment/grading-choices';
import { linkOf } from '../assignment/share';
import { assignmentTitle, classTable, textOfExercise } from '../submissions/class-table-state';
import { textOfSubmission } from '../submissions/submitted-files';
import { judgedWith, linked } from '../submissions/grade-all';
import { feedbackPage } from './page';
import { feedbackPaths } from './paths';

type OnProgress = (done: number, all: number) => void;

/** Throws if a submission can no longer be read. */
export async function saveFeedback(onProgress: OnProgress): Promise<void> {
  const name = `${fileName(assignmentTitle.peek() || 'Raft Playground', 'assignment')}-feedback.zip`;
  const core = new CoreWorker();
  try {
    download(name, 'application/zip', await zippedPages(await sourcesOnPage(core), onProgress));
  } finally {
    core.close();
  }
}

async function zippedPages(sources: Sources, onProgress: OnProgress): Promise<Blob> {
  const students = classTable.peek().students.filter(getsFeedback);
  const feedbackFor = await feedbackWriter(classTable.peek(), assignmentTitle.peek(), sources);

  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((_, chunk) => void chunks.push(new Uint8Array(chunk)));
  const paths = feedbackPaths(students);
  for (const [done, student] of students.entries()) {
    onProgress(done, students.length);
    const page = strToU8(feedbackPage(await feedbackFor(student)));

    const file = new ZipDeflate(paths[done]!);
    zip.add(file);
    file.push(isZipName(file.filename) ? zipSync({ 'feedback.html': page }) : page, true);
  }
  zip.end();
  return new Blob(chunks);
}

async function sourcesOnPage(core: Core): Promise<Sources> {
  const key = await keyOfAssignment();
  if (key === null) throw new Error('the grader failed');

  return {
    core,
    showsAnswers: choices.peek().showsAnswers,
    salts: spellingsOf(judgedWith.peek() ?? ''),
    keyFor: (task) => (linked.peek().has(task) ? '' : key),
    earlier: earlierTexts.peek(),
    textOfTask: textOfExercise,
    async textOfFile(file) {
      const text = await textOfSubmission(file);
      if (text === null) throw new Error(`${file} can no longer be read. Drop it again`);
      return text;
    },
    practiceLink,
  };
}

/** The task with open keys, where a student can watch the solution. Undefined if students could not open the link. */
async function practiceLink(exercise: string, title: string, keys: AnswerKeys): Promise<string | undefined> {
  if (isLocalAddress(location)) return undefined;

  const text = await examine({ ask: 'seal', exercise, keys, salt: '' });
  if (text === null) return undefined;

  const fragment = await assignmentFragment({ title, lessons: [], exercises: [{ text }] });
  return fragment.length <= MAX_LINK_LENGTH ? linkOf(fragment) : undefined;
}
