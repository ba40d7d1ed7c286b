/**
 * The rules that merge a text from a progress file (theirs) with the text that this browser has under the same key
 * (ours). `stored-keys.ts` says which key uses which rule. No rule lowers the browser's progress, and applying one
 * twice changes nothing, so a student can safely open the same file again.
 */
import type { ReplicaBranch } from '../../engine/pkg/raft_playground';
import { joinClosingPuzzles } from '../../puzzles/practice/closing';
import { joinPractice } from '../../puzzles/practice/progress';
import { joinDrawings } from '../../puzzles/logs/stored-logs';
import { neededFor } from '../../replica/progress';
import { ASSISTED } from '../../site/position';
import { objectIn } from '../../state/browser/saved-work';
import type { Join } from '../../state/browser/stored-keys';
import type { Slot } from '../../state/learner/student';
import { answerIn } from '../answers/store';

/** `ours` is the current student's text in this browser, and `theirs` is the file's. */
type Rule = (ours: string, theirs: string) => string;

type Fields = Record<string, unknown>;

const fieldsIn = (value: unknown): Fields => (typeof value === 'object' ? { ...value } : {});

const listIn = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

const union = (ours: unknown, theirs: unknown): unknown[] => [
  ...new Set([...listIn(ours), ...listIn(theirs)]),
];

/** Joins two objects. Our value is undefined for a field that only the file has. */
function joinFields(
  ours: Fields,
  theirs: Fields,
  join: (our: unknown, their: unknown, name: string) => unknown,
): Fields {
  const joined = Object.entries(theirs).map(([name, their]) => {
    const our = Object.hasOwn(ours, name) ? ours[name] : undefined;
    return [name, join(our, their, name)] as const;
  });
  return { ...ours, ...Object.fromEntries(joined) };
}

function byField(join: Parameters<typeof joinFields>[2]): Rule {
  return (ours, theirs) => JSON.stringify(joinFields(objectIn(ours), objectIn(theirs), join));
}

/** Takes the value with less work left, as `workLeft` counts it. Ours wins a tie. */
function closerToDone(our: unknown, their: unknown, workLeft: (fields: Fields) => unknown): unknown {
  if (our === undefined) return their;

  const isTheirsCloser = Number(workLeft(fieldsIn(their))) < Number(workLeft(fieldsIn(our)));
  return isTheirsCloser ? their : our;
}

/** The essay stores the chapters that were `read`, and the questions that were answered `right` or `missed`. */
function joinEssay(ourText: string, theirText: string): string {
  const [ours, theirs] = [objectIn(ourText), objectIn(theirText)];

  const missed = joinFields(fieldsIn(ours['missed']), fieldsIn(theirs['missed']), (our, their, id) => {
    if (listIn(ours['right']).includes(id)) return our;
    if (listIn(theirs['right']).includes(id)) return their;
    return closerToDone(our, their, ({ misses, streak }) => Number(misses) - Number(streak));
  });

  const lists = { read: union(ours['read'], theirs['read']), right: union(ours['right'], theirs['right']) };
  return JSON.stringify({ ...theirs, ...ours, ...lists, missed });
}

/** Progress in "You are the replica". The entries "branch …", and "idea …" from release 1.4, count the cases left. */
const joinCases = byField((our, their, name) => {
  if (name.startsWith('idea '))
    return closerToDone(our, their, ({ traps, twins }) => Number(traps) + Number(twins));
  if (!name.startsWith('branch ')) return our ?? their;

  // A branch can be finished here without having an entry. The file's entry must not make it unfinished again.
  const isFinished = neededFor(name.slice('branch '.length) as ReplicaBranch) === 0;
  const ourDefault = isFinished ? { needed: 0, misses: 0 } : undefined;
  return closerToDone(our ?? ourDefault, their, ({ needed }) => needed);
});

/** Each lesson has a list of finished steps under its ID, and a list of wrongly answered steps under "missed ID". */
function joinLessons(ourText: string, theirText: string): string {
  const ours = objectIn(ourText);

  const joined = joinFields(ours, objectIn(theirText), (our, their, name) => {
    // Ignore the file's wrong answer to a step that is already finished in this browser.
    const finished = name.startsWith('missed ') ? listIn(ours[name.slice('missed '.length)]) : [];
    const added = listIn(their).filter((step) => !finished.includes(step));
    return union(our, added);
  });
  return JSON.stringify(joined);
}

/** The answer that scores more wins. `open.ts` asks the student about those that score the same. */
function joinRecord(ourText: string, theirText: string): string {
  const ours = objectIn(ourText);
  const [our, their] = [answerIn(ours['answer']), answerIn(objectIn(theirText)['answer'])];
  if (their === null || (our !== null && our.score >= their.score)) return ourText;

  return JSON.stringify({ ...ours, answer: their, previous: ours['previous'] ?? our });
}

const isBlank = (draft: string): boolean => objectIn(draft)['blank'] === true;

const RULES: Record<Join, Rule> = {
  answer: joinRecord,
  cases: joinCases,
  'closing-puzzles': byField((our, their, chapter) => joinClosingPuzzles(chapter, our, their)),
  draft: (ours, theirs) => (isBlank(ours) && !isBlank(theirs) ? theirs : ours),
  drawings: joinDrawings,
  essay: joinEssay,
  'keep-ours': (ours) => ours,
  lessons: joinLessons,
  marks: byField((our, their) => our === true || their === true),
  practice: (ours, theirs) => JSON.stringify(joinPractice(objectIn(ours), objectIn(theirs))),
  win: (ours, theirs) => (ours === ASSISTED ? theirs : ours),
  words: (ours, theirs) => union(ours.split(' '), theirs.split(' ')).join(' '),
};

/** The rule for this text. Null if the text does not belong in the `work` of a progress file. */
export function joinOf({ row: { travels } }: Slot, text: string): Join | null {
  if (travels === undefined || travels === 'field') return null;

  // A prediction's draft stays in its browser, or a student could watch its run there and then answer it elsewhere.
  const isPredictionDraft = travels === 'draft' && 'draw' in objectIn(text);
  return isPredictionDraft ? null : travels;
}

export function joinedText(join: Join, ours: string | null, theirs: string): string {
  return ours === null || ours === theirs ? theirs : RULES[join](ours, theirs);
}
