/** The form for setting up an assignment. It survives a reload, and all tabs share it. */
import { batch, computed, signal } from '@preact/signals';
import type { Budget } from '../../lessons/exercise/bundled-exercises';
import {
  idOfStep,
  isValidPoints,
  nameOf,
  stepAt,
  type Assignment,
  type AssignmentStep,
  type Points,
} from '../../share/assignment';
import type { UnknownFields } from '../../share/untrusted';
import { markDownloaded, objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { askBeforeLeaving } from '../../state/browser/leaving';
import { isFilesOnly, mayHaveOpenKeys, noteStorable } from '../salts/secret-storage';

const STORAGE_KEY = 'raft-playground.set-up';

export interface OwnExercise {
  id: string;
  title: string;
  text: string;
}

export interface FormVersion {
  /** As in the assignment's file. */
  history: string[];
  /** Of the form when its history got the last ID. */
  digest: string;
  /** The digests of the files instead of which the teacher has kept this version. */
  declined: string[];
}

export interface AssignmentForm {
  /** Read it with `knownIdentity`. */
  identity?: string | undefined;
  title: string;
  due: string;
  lessons: readonly string[];
  /** Ids of bundled exercises, and of sets of puzzles. */
  exercises: readonly string[];
  /** Set if students get `exercises` in this order. Otherwise the bundled ones come first, in the catalog's order. */
  isOrdered?: true | undefined;
  /** Changed budgets of bundled exercises. */
  budgets: Readonly<Record<string, Budget>>;
  own: readonly OwnExercise[];
  earlier?: Assignment['earlier'];
  steps: readonly AssignmentStep[];
  /** The points that the teacher has typed. */
  points?: Points | undefined;
  counts?: Assignment['counts'];
  version?: FormVersion | undefined;
  /** Fields that a later version added to the assignment being edited. */
  added?: Readonly<Record<string, UnknownFields>> | undefined;
}

/** What an assignment has from the start. One from an earlier release keeps the rules that its students were told. */
export const NEW_FORM = { counts: 'latest' } as const;

const initial = parseForm(readWork(STORAGE_KEY) === null ? NEW_FORM : objectIn(readWork(STORAGE_KEY)));

const current = signal(withEveryField(initial));

export const formNow = (): AssignmentForm => current.value;

/** Each field is a signal of its own, so that its readers ignore edits to the other fields. */
const field = <Name extends keyof AssignmentForm>(name: Name) => computed(() => current.value[name]);

export const identity = field('identity');
export const title = field('title');
export const due = field('due');
export const lessons = field('lessons');
export const exercises = field('exercises');
export const isOrdered = field('isOrdered');
export const budgets = field('budgets');
export const ownTasks = field('own');
export const earlier = field('earlier');
export const steps = field('steps');
export const counts = field('counts');
export const version = field('version');
export const added = field('added');

const typedPoints = field('points');
export const points = computed(
  (): ReadonlyMap<string, number> => new Map(Object.entries(typedPoints.value ?? {})),
);

/** Replaces the whole form, as when the teacher opens another assignment. */
export function fillIn(form: AssignmentForm): void {
  current.value = withEveryField(form);
}

export function editForm(change: Partial<AssignmentForm>): void {
  const before = current.peek();
  const names = Object.keys(change) as (keyof AssignmentForm)[];

  // An edit removes the message below the form, so the same values must not count as one.
  if (names.some((name) => change[name] !== before[name])) fillIn({ ...before, ...change });
}

/** The form as it is stored. It also names the empty fields, so that `store` notices when one is cleared. */
function withEveryField(form: AssignmentForm): AssignmentForm {
  return {
    identity: form.identity,
    title: form.title,
    due: form.due,
    lessons: form.lessons,
    exercises: form.exercises,
    isOrdered: form.isOrdered,
    budgets: form.budgets,
    own: form.own,
    earlier: form.earlier,
    steps: form.steps,
    points: Object.keys(form.points ?? {}).length === 0 ? undefined : form.points,
    counts: form.counts,
    version: form.version,
    added: form.added,
  };
}

/** The IDs of the graded tasks. */
export function idsInForm(form: AssignmentForm): string[] {
  return [...form.exercises, ...form.own.map(({ id }) => id), ...form.steps.map(idOfStep)];
}

/** The stored text and the form, when they last agreed. */
let synced = { text: readWork(STORAGE_KEY), form: formNow() };

export const taskTextsIn = ({ own, earlier = [] }: AssignmentForm): string[] => [
  ...own.map(({ text }) => text),
  ...earlier,
];

noteStorable(taskTextsIn(initial));

/** Such tasks stay in this tab, until sharing encrypts their keys with the salt. */
export const mustHoldBack = (form: AssignmentForm): boolean =>
  isFilesOnly.value && taskTextsIn(form).some(mayHaveOpenKeys);

/** The form with the tasks that may be stored. */
function storableForm(): AssignmentForm {
  const form = formNow();
  return mustHoldBack(form)
    ? { ...form, own: storedTasks(form.own), earlier: form.earlier?.filter((text) => !mayHaveOpenKeys(text)) }
    : form;
}

/** An edited task keeps its stored version. */
function storedTasks(own: readonly OwnExercise[]): OwnExercise[] {
  return own.flatMap((task) =>
    mayHaveOpenKeys(task.text) ? synced.form.own.filter(({ id }) => id === task.id) : task,
  );
}

/** Writes only the fields that this tab has changed, which keeps those of other tabs and of later versions. */
function store(form: AssignmentForm): void {
  const changed = Object.entries(form).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(synced.form[name as keyof AssignmentForm]),
  );
  if (changed.length === 0) return;

  const before = readWork(STORAGE_KEY);
  const base = before === null ? { ...form, hasOwnIdentity: true } : objectIn(before);
  const text = JSON.stringify({ ...base, ...Object.fromEntries(changed) });
  // If the text has another tab's changes too, `load` must still show them.
  synced = { text: before === synced.text ? text : before, form };
  writeWork(STORAGE_KEY, text);
}

function load(text: string | null): void {
  if (text === null || text === synced.text) return;
  batch(() => {
    const form = parseForm(objectIn(text));
    noteStorable(taskTextsIn(form));
    fillIn(form);
    synced = { text, form: formNow() };
  });
}

computed(storableForm).subscribe(store);
computed(() => readWork(STORAGE_KEY)).subscribe(load);

askBeforeLeaving(() => mustHoldBack(formNow()));

export function isFromEarlierRelease(): boolean {
  const stored = readWork(STORAGE_KEY);
  return stored !== null && objectIn(stored)['hasOwnIdentity'] !== true;
}

export const markFormDownloaded = (): void => markDownloaded([STORAGE_KEY]);

export function parseForm(read: Record<string, unknown>): AssignmentForm {
  const text = (value: unknown): string => (typeof value === 'string' ? value : '');
  const list = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
  const ids = (value: unknown): string[] => list(value).filter((id) => typeof id === 'string');
  const earlierTexts = ids(read['earlier']).filter(nameOf);
  const { history, digest, declined } = (read['version'] ?? {}) as Record<string, unknown>;
  return {
    identity: text(read['identity']) || undefined,
    title: text(read['title']),
    due: text(read['due']),
    lessons: ids(read['lessons']),
    exercises: ids(read['exercises']),
    ...(read['isOrdered'] === true && { isOrdered: true }),
    budgets: Object.fromEntries(Object.entries(read['budgets'] ?? {}).filter(isBudget)),
    own: list(read['own']).flatMap((one) => ownOf(text((one as Partial<OwnExercise> | null)?.text))),
    ...(earlierTexts.length > 0 && { earlier: earlierTexts }),
    steps: list(read['steps']).flatMap(stepOf),
    points: Object.fromEntries(Object.entries(read['points'] ?? {}).filter(isPointsEntry)),
    ...(read['counts'] === 'latest' && { counts: 'latest' }),
    ...(typeof digest === 'string' && {
      version: { history: ids(history), digest, declined: ids(declined) },
    }),
    ...(read['added']
      ? { added: Object.fromEntries(Object.entries(read['added']).filter(isFieldsEntry)) }
      : {}),
  };
}

function stepOf(value: unknown): AssignmentStep[] {
  try {
    return [stepAt(value, 'step')];
  } catch {
    return [];
  }
}

function isFieldsEntry(entry: [string, unknown]): entry is [string, UnknownFields] {
  return typeof entry[1] === 'object' && entry[1] !== null;
}

function isPointsEntry(entry: [string, unknown]): entry is [string, number] {
  return isValidPoints(entry[1]);
}

function isBudget(entry: [string, unknown]): entry is [string, Budget] {
  const { actions, time_ms } = (entry[1] ?? {}) as Partial<Budget>;
  return typeof actions === 'number' && typeof time_ms === 'number';
}

export function ownOf(text: string): OwnExercise[] {
  const name = nameOf(text);
  return name ? [{ ...name, text }] : [];
}
