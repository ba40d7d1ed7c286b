/** Feedback gets the names that Moodle and Canvas import. */
import { expect, test } from 'vitest';
import { readClassList, type ClassList } from '../../../../src/grading/class/class-list/class-list';
import { rowsOf, classTableOf, skippedFile } from '../../../../src/grading/class/class-table/class-table';
import { uploadsIn } from '../../../../src/grading/class/submissions/upload-names';
import { unjudged, type Result } from '../../../../src/grading/results';
import { feedbackPaths } from '../../../../src/teach/feedback/paths';
import { realCore } from '../../real-core';

await realCore();

const resultOf = (upload: string): Result => ({
  ...unjudged(`download.zip/${upload}`, ''),
  studentName: 'Ann Lee',
  exercise: 'task',
  verdict: 'solved',
});

function pathsFor(uploads: string[], classList: ClassList | null = null): string[] {
  const { students } = classTableOf(rowsOf(uploads.map(resultOf)), {
    assignedTasks: ['task'],
    titles: new Map(),
    classList: classList,
  });
  const withFiles = students.filter(({ files }) => files.length > 0);
  return feedbackPaths(withFiles);
}

test.each([
  ['Ann Lee_48_assignsubmission_file/raft.zip/a.json', 'Ann Lee_48_assignsubmission_file/feedback.html'],
  ['Ann Lee_48_assignsubmission_file_/raft.zip/a.json', 'Ann Lee_48_assignsubmission_file_/feedback.html'],
  ['Ann Lee_48_assignsubmission_file_my_raft.zip/a.json', 'Ann Lee_48_assignsubmission_file_feedback.html'],
  ['leeann_77_9044_raft.zip/a.json', 'leeann_77_9044_feedback.zip'],
  ['leeann_LATE_77_9044_1_2_a.json', 'leeann_LATE_77_9044_feedback.html'],
  ['LATE_anon_x7Kq2_9044_raft.zip/a.json', 'LATE_anon_x7Kq2_9044_feedback.zip'],
  ['raft.zip/a.json', 'ann-lee.html'],
])('%s gets %s', (upload, path) => {
  expect(pathsFor([upload])).toEqual([path]);
});

test('a student cannot name a file so that the feedback goes to another', () => {
  const upload = 'Ann Lee_48_assignsubmission_file/raft.zip/Bo Ng_49_assignsubmission_file/a.json';
  expect(pathsFor([upload])).toEqual(['Ann Lee_48_assignsubmission_file/feedback.html']);
});

test('on Canvas, the feedback belongs to the latest upload', () => {
  const uploads = ['leeann_77_9044_raft.zip/a.json', 'leeann_LATE_77_10001_raft-1.zip/a.json'];
  expect(pathsFor(uploads)).toEqual(['leeann_LATE_77_10001_feedback.zip']);
});

const WORKSHEET = readClassList(`Identifier,Full name,Status,Group,Grade,Maximum Grade
Participant 3,Ann Lee,Submitted for grading,Red,,100.00
Participant 4,Bo Ng,Submitted for grading,Red,,100.00
Participant 5,Cy Wu,No submission,Blue,,100.00
`) as ClassList;
const TEAMS = readClassList('Name,Group\nAnn Lee,Red\nBo Ng,Red\n') as ClassList;

test.each([WORKSHEET, TEAMS])('on Moodle, a team’s feedback keeps the team’s number', (classList) => {
  expect(pathsFor(['Red_5_assignsubmission_file/a.json'], classList)).toEqual([
    'Red_5_assignsubmission_file/feedback.html',
    'Red_5_assignsubmission_file/feedback-2.html',
  ]);
  expect(pathsFor(['Green_5_assignsubmission_file/a.json'], classList)).toEqual([
    'Green_5_assignsubmission_file/feedback.html',
  ]);
});

test.each([WORKSHEET, TEAMS])('a student’s own upload keeps its prefix with a class list', (classList) => {
  expect(pathsFor(['Ann Lee_3_assignsubmission_file/a.json'], classList)).toEqual([
    'Ann Lee_3_assignsubmission_file/feedback.html',
  ]);
});

test('on Canvas, a team gets a page for each member', () => {
  expect(pathsFor(['red_77_9044_a.json'], TEAMS)).toEqual([
    'red_77_9044_feedback.html',
    'red_77_9044_feedback-2.html',
  ]);
});

test('on Canvas, a typed text is an upload that cannot be graded, and takes no feedback', () => {
  const rows = rowsOf([resultOf('leeann_77_9044_a.json')]);
  const skipped = [skippedFile('download.zip/ngbo_LATE_78_text.html', new Map())];
  const { students } = classTableOf(rows, { assignedTasks: ['task'], titles: new Map(), skipped });

  expect(students[1]).toMatchObject({
    id: '78',
    total: null,
    remarks: [{ kind: 'late' }, { kind: 'not graded' }],
  });
  expect(feedbackPaths(students)).toEqual(['leeann_77_9044_feedback.html', 'ngbo-78.html']);
});

test('a name like that of a typed text is no upload without others from Canvas', () => {
  expect(uploadsIn('', ['chapter_1_text.html', 'raft.py'])).toEqual([undefined, undefined]);
});
