/** Feedback gets the names that Moodle and Canvas import. */
import { expect, test } from 'vitest';
import { readRoster, type Roster } from '../../../../src/grading/class/roster';
import { rowsOf, sheetOf } from '../../../../src/grading/class/sheet';
import { unjudged, type Result } from '../../../../src/grading/results';
import { feedbackPaths } from '../../../../src/teach/feedback/paths';

function pathsFor(uploads: string[], roster?: Roster): string[] {
  const results = uploads.map((upload): Result => ({
    ...unjudged(`download.zip/${upload}`, ''),
    tag: 'Ann Lee',
    exercise: 'task',
    verdict: 'solved',
  }));
  return feedbackPaths(sheetOf(rowsOf(results), { set: ['task'], titles: new Map(), roster }).students);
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

test('a team gets a page for each member', () => {
  const roster = readRoster('Name,Group\nAnn Lee,Red\nBo Ng,Red\n') as Roster;
  expect(pathsFor(['Red_5_assignsubmission_file/a.json'], roster)).toEqual([
    'Red_5_assignsubmission_file/feedback.html',
    'Red_5_assignsubmission_file/feedback-2.html',
  ]);
});
