/** The teachers' page: the ready lecture, her own assignments, and grading. Nothing leaves the browser. */
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { isSaltName } from '../share/salt-spellings';
import {
  filesForTeach,
  chooseTeachPart,
  takeFilesForTeach,
  teachPart,
  type TeachPart,
} from '../state/places/teach-part';
import { Segments } from '../ui/fields';
import { onDemand } from '../ui/on-demand';
import { hasAssignments } from './assignment/assignments';
import { addDroppedFiles } from './submissions/submissions';
import { Submissions } from './submissions-part';
import markingCss from './marking/marking.css?inline';
import { Ready } from './ready/ready-part';
import { addFiles } from './assignment/read-files';
import { loadBundled } from './assignment/set-up';
import { SetUp } from './set-up-part';
import classTableCss from './class-table/class-table.css?inline';
import css from './teach.css?inline';

addStyles(css);
addStyles(classTableCss);
addStyles(markingCss);

// The editor is the largest tab and the least used.
const Write = onDemand(() => import('./write-part').then((m) => m.WritePart));

const Exam = onDemand(() => import('../puzzles/exam/exam').then((m) => m.ExamPrinter));

const PARTS = { ready: Ready, 'set-up': SetUp, submissions: Submissions, write: Write, exam: Exam };

const TABS: [TeachPart, string][] = [
  ['ready', 'Ready to teach'],
  ['set-up', 'Your assignments'],
  ['write', 'Write an exercise'],
  ['submissions', 'Submissions'],
  ['exam', 'Print an exam'],
];

function takeWaitingFiles(): void {
  const files = takeFilesForTeach();
  if (files.length === 0) return;

  const isAssignment = files.every(
    ({ name }) => isSaltName(name) || /\.(course|private)\b.*\.json$/i.test(name),
  );
  chooseTeachPart(isAssignment ? 'set-up' : 'submissions');
  if (isAssignment) void addFiles(files);
  else
    void addDroppedFiles({
      files: files.map((file) => ({ name: file.name, file })),
      skipped: [],
      unread: [],
    });
}

export function Teach() {
  useEffect(() => void loadBundled(), []);
  useEffect(takeWaitingFiles, [filesForTeach.value]);

  // Keep the choice, or deleting the last assignment would change the tab.
  const shown = teachPart.value ?? (hasAssignments() ? 'set-up' : 'ready');
  useLayoutEffect(() => chooseTeachPart(teachPart.peek() ?? shown));

  // Writing is one way to add a task, so it has a tab only while it is open.
  const tabs = TABS.filter(([tab]) => tab !== 'write' || shown === 'write');
  const Part = PARTS[shown];
  return (
    <div class="teach">
      <div class="place-tabs">
        <Segments<TeachPart> label="Part" value={shown} options={tabs} set={chooseTeachPart} />
      </div>
      <Part />
    </div>
  );
}
