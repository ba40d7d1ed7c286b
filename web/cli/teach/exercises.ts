/** Reads the exercise and assignment files that `--exercise` names. */
import { isBadInput } from '../../src/engine/core/core';
import { check_task, assignment_key } from '../../src/engine/pkg/raft_playground.js';
import {
  ASSIGNMENT_LIMITS,
  idsOfTasks,
  nameOf,
  nameOfStep,
  ownTexts,
  pointsOf,
  type Assignment,
  type Points,
} from '../../src/share/assignment';
import { readAssignmentAndSalt } from '../../src/share/assignment-link';
import { kindOf } from '../../src/share/format';
import { spellingFor, spellingsOf, type Spellings } from '../../src/share/salt-spellings';
import type { AssignmentSummary } from '../../src/grading/results';
import { questionIn } from '../../src/share/single-question';
import { readStepFile } from '../../src/grading/steps';
import { gradedNameOf } from '../../src/grading/versions';
import { loadCore } from '../core';
import { readText } from '../files';
import { Failure } from '../status';
import { isRandomId } from '../../src/share/assignment-id';
import { chosenVersions } from './versions';

/** Returns the validated texts of the exercises, the salt as their assignment spells it, and its points. */
export async function exercises(
  files: readonly string[],
  salt: string,
  homework?: Assignment,
): Promise<{
  own: string[];
  earlier: string[];
  salts: Spellings;
  pointsByTask?: Points;
  assignment?: AssignmentSummary;
}> {
  const read = await Promise.all(files.map((file) => exercisesIn(file, salt)));
  if (homework) read.push({ file: homework.title, texts: [], assignment: homework });

  const given = read.flatMap(({ file, texts }) => texts.map((text) => ({ file, text })));
  if (given.length > 0) await loadCore();
  for (const { file, text } of given) {
    try {
      const read = kindOf(text) === 'program' ? readStepFile(text) : { id: check_task({ exercise: text }) };
      if ('place' in read) throw new Failure(`${file}: ${read.place}: ${read.message}`);
    } catch (thrown) {
      if (isBadInput(thrown)) throw new Failure(`${file}: ${thrown.place}: ${thrown.message}`);
      throw thrown;
    }
  }

  const known = read.find(({ spelling }) => spelling !== undefined)?.spelling;
  const withOtherSalt = read.find(({ spelling }) => spelling && spelling.normalize() !== known!.normalize());
  if (withOtherSalt) throw new Failure(`${withOtherSalt.file} has a different salt, so grade it by itself`);

  const salts = spellingsOf(salt || (known ?? ''), known);
  const assignmentFiles = read.flatMap(({ file, assignment }) => (assignment ? { file, assignment } : []));
  const taskFiles = read.flatMap(({ file, texts: [text], assignment }) => {
    const id = !assignment && (nameOf(text!) ?? nameOfStep(text!))?.id;
    return id ? { file, id, text: text! } : [];
  });
  const assignments = await chosenVersions(assignmentFiles, taskFiles, salts);

  const points = assignments.flatMap((assignment) => Object.entries(pointsIn(assignment) ?? {}));
  const loose = read.flatMap(({ texts, assignment }) => (assignment ? [] : texts));
  return {
    ...(assignments.length > 0 && { assignment: summaryOf(assignments) }),
    own: [...new Set([...loose, ...assignments.flatMap(ownTexts)])],
    earlier: assignments.flatMap(({ earlier = [] }) => earlier),
    salts,
    ...(points.length > 0 && { pointsByTask: Object.fromEntries(points) }),
  };
}

/** Reports name a task by its ID, unless the page chose that: in "Write questions for students", or at random in a form. */
export function titlesOf(own: readonly string[]): Map<string, string> {
  const titles = new Map<string, string>();
  for (const text of own) {
    const name = nameOf(text);
    if (name && (isRandomId(name.id) || 'sealed' in (JSON.parse(text) as object)))
      titles.set(name.id, name.title);
  }
  return titles;
}

function summaryOf(assignments: readonly Assignment[]): AssignmentSummary {
  const titles = titlesOf(assignments.flatMap(ownTexts));
  const points = assignments.flatMap((assignment) =>
    idsOfTasks(assignment).map((id) => [id, pointsOf(assignment.points, id)] as const),
  );
  const latest = assignments.filter(({ counts }) => counts === 'latest').flatMap(idsOfTasks);
  return {
    title: assignments.map(({ title }) => title).join(', '),
    points: Object.fromEntries(points),
    names: assignments.map(gradedNameOf),
    ...(latest.length > 0 && { latest }),
    ...(titles.size > 0 && { titles: Object.fromEntries(titles) }),
  };
}

/**
 * The points of each task. Undefined for an assignment with no points, puzzles or questions, which keeps the command's default.
 * An assignment with puzzles must list its tasks, or a student could earn points with sets that were not assigned.
 */
function pointsIn(assignment: Assignment): Points | undefined {
  const ids = idsOfTasks(assignment);
  const hasPuzzles =
    ids.some((id) => /^(puzzles|replica)-v\d/.test(id)) || ownTexts(assignment).some(questionIn);
  if (assignment.points === undefined && !hasPuzzles) return undefined;
  return Object.fromEntries(ids.map((id) => [id, pointsOf(assignment.points, id)]));
}

/** Fails on a wrong salt, since every result that depends on it would be wrong. */
async function spellingIn(
  { key, title }: Assignment,
  file: string,
  salt: string,
): Promise<string | undefined> {
  if (key === undefined) return undefined;
  await loadCore();
  const spelling = await spellingFor(key, salt, (one) => assignment_key({ salt: one }));
  if (spelling !== undefined) return spelling;
  const wrong =
    salt === ''
      ? 'has a salt: pass it with --salt or --salt-file, or pass your private file instead'
      : 'has a different salt';
  throw new Failure(`${file}: "${title}" ${wrong}`);
}

/** Reads one exercise, or an assignment's own exercises. */
async function exercisesIn(
  file: string,
  salt: string,
): Promise<{ file: string; texts: string[]; assignment?: Assignment; spelling?: string | undefined }> {
  const text = await readText(file, ASSIGNMENT_LIMITS.bytes);
  if (text.trim() === '') throw new Failure(`${file}: the file is empty`);

  // The core would take such a text for the ID of a bundled exercise.
  if (text.includes('{') && !/^\s*[{[]/.test(text))
    throw new Failure(`${file}: file: is damaged: it is not valid JSON`);

  if (kindOf(text) !== 'assignment') return { file, texts: [text] };
  const read = readAssignmentAndSalt(text);
  if ('place' in read) throw new Failure(`${file}: ${read.place}: ${read.message}`);

  const { assignment } = read;
  const spelling = await spellingIn(assignment, file, salt || read.salt);
  return { file, texts: ownTexts(assignment), spelling, assignment };
}
