/**
 * A shared run: everything needed to replay it, and what was on screen.
 *
 * Fields that later versions add to these objects are preserved. A field that changes the run needs a new
 * version of links and files, so that older pages cannot ignore it.
 */
import type { BadInput, Stamped } from '../engine/protocol/protocol';
import { fileOf, readFile, versionError, type FileExtras } from './format';
import {
  objectWith,
  objectAt,
  isDeeper,
  ValidationError,
  unknownFields,
  readJson,
  textAt,
  integerAt,
  type UnknownFields,
} from './untrusted';
import { NEWEST_REVISION, withStoredRevision } from '../engine/run/revision';
import { GRADER, withGrader } from '../files/test-file';

export interface SharedRun extends FileExtras {
  /** A bundled scenario's id, or the text and name of any other. */
  scenario: string | { text: string; name: string };
  seed: number;
  /** All actions, including those after `moment`. */
  actions: Stamped[];
  moment: SharedMoment;
  view: SharedView;
  /**
   * The version of the CS 3700 grader that ran a test file. Defaults to 1, the only version in the first
   * pages, which refuse a run that names one.
   */
  grader?: number;
  /** The revision of the simulation. Defaults to the one that the scenario names, and else to 1. */
  revision?: number;
  /** What went wrong in the program that made the link. It stays unchecked here, and `failure.ts` reads it. */
  failure?: unknown;
  /** What the test's own state machine has done. It stays unchecked here, and `machine.ts` reads it. */
  machine?: unknown;
}

/** The position in the run. The hash verifies that the replay matches. */
export interface SharedMoment {
  now: number;
  processed: number;
  hash: string;
}

export interface SharedView {
  /** The replica or client that the inspector shows. */
  selected?: string;
  panel?: (typeof PANELS)[number];
  /** The bottom panel. Omitted if it shows only the logs. */
  foot?: (typeof BOTTOM_PANELS)[number];
  /** Omitted unless the stage was switched. */
  layout?: 'ring' | 'table';
  /** The panel to the left of the bottom panel. */
  beside?: (typeof BOTTOM_PANELS)[number];
}

const PANELS = ['inspector', 'events', 'client', 'logs'] as const;

/** The bottom panels that a shared run can open. */
export const BOTTOM_PANELS = ['logs', 'history', 'diagram'] as const;

/** Limits on a shared run. They bound the work of opening one. */
export const RUN_LIMITS = {
  /** Bytes of JSON. */
  bytes: 4_000_000,
  /** Characters per scenario: the same limit as for files. */
  scenario: 1_000_000,
  actions: 10_000,
  /** The nesting depth of an action. Real actions reach 4. */
  depth: 8,
  /** Events up to the moment. */
  processed: 2_000_000,
  /** One day of virtual time, in µs. */
  now: 86_400_000_000,
  name: 200,
} as const;

const KNOWN_FIELDS = {
  run: ['scenario', 'seed', 'actions', 'moment', 'view', 'grader', 'revision'],
  scenario: ['text', 'name'],
  moment: ['now', 'processed', 'hash'],
  view: ['selected', 'panel', 'foot', 'beside', 'layout'],
} as const;

/** Fields that later versions added to a run. Actions keep their own unknown fields. */
export type UnknownRunFields = Record<keyof typeof KNOWN_FIELDS, UnknownFields>;

export function unknownRunFields(run: SharedRun): UnknownRunFields {
  const { scenario, moment, view } = run;
  const others = (object: object, of: keyof UnknownRunFields): UnknownFields =>
    unknownFields({ ...object }, of, KNOWN_FIELDS[of]);
  return {
    run: others(run, 'run'),
    scenario: typeof scenario === 'string' ? {} : others(scenario, 'scenario'),
    moment: others(moment, 'moment'),
    view: others(view, 'view'),
  };
}

/** Parses and validates untrusted JSON. */
export const readSharedRun = (json: string, place: string): SharedRun | BadInput =>
  readJson(json, place, RUN_LIMITS.bytes, sharedRunOf);

export function sharedRunOf(value: unknown, place: string): SharedRun {
  const run = objectWith(value, place, ['scenario', 'seed', 'actions', 'moment', 'view']);
  return {
    ...unknownFields(run, place, KNOWN_FIELDS.run),
    scenario: scenarioOf(run['scenario'], `${place}.scenario`),
    seed: integerAt(run['seed'], `${place}.seed`, Number.MAX_SAFE_INTEGER),
    actions: actionsOf(run['actions'], `${place}.actions`),
    moment: momentOf(run['moment'], `${place}.moment`),
    view: viewOf(run['view'], `${place}.view`),
    ...graderOf(run['grader'], `${place}.grader`),
    ...revisionOf(run['revision'], `${place}.revision`),
  };
}

function graderOf(value: unknown, place: string): Pick<SharedRun, 'grader'> {
  if (value === undefined) return {};
  const grader = integerAt(value, place, 1000);
  if (grader > GRADER) throw new ValidationError(place, versionError(grader, GRADER)!);
  return { grader };
}

function revisionOf(value: unknown, place: string): Pick<SharedRun, 'revision'> {
  if (value === undefined) return {};
  const revision = integerAt(value, place, 1000);
  if (revision > NEWEST_REVISION) throw new ValidationError(place, versionError(revision, NEWEST_REVISION)!);
  return { revision };
}

/** The text with which a run replays, given one that its scenario has or had. */
export function textToReplay(text: string, { grader, revision }: SharedRun): string {
  return withStoredRevision(withGrader(text, grader), revision);
}

function scenarioOf(value: unknown, place: string): SharedRun['scenario'] {
  if (typeof value === 'string') return textAt(value, place, RUN_LIMITS.name);
  const scenario = objectWith(value, place, KNOWN_FIELDS.scenario);
  const { text, name } = scenario;
  return {
    ...unknownFields(scenario, place, KNOWN_FIELDS.scenario),
    text: textAt(text, `${place}.text`, RUN_LIMITS.scenario),
    name: textAt(name, `${place}.name`, RUN_LIMITS.name),
  };
}

export function actionsOf(value: unknown, place: string): Stamped[] {
  if (!Array.isArray(value)) throw new ValidationError(place, 'is missing or not a list');
  if (value.length > RUN_LIMITS.actions)
    throw new ValidationError(place, `has more than ${RUN_LIMITS.actions} actions`);
  let before = 0;
  return value.map((one: unknown, nth) => {
    const here = `${place}[${nth}]`;
    const read = objectWith(one, here, ['at', 'action']);
    const stamped = {
      ...unknownFields(read, here, ['at', 'action']),
      at: integerAt(read['at'], `${here}.at`, RUN_LIMITS.now),
      action: actionOf(read['action'], `${here}.action`),
    };
    if (read['endsScript'] !== undefined && read['endsScript'] !== true)
      throw new ValidationError(`${here}.endsScript`, 'is not true');
    if (stamped.at < before) throw new ValidationError(`${here}.at`, 'is earlier than the action before it');
    before = stamped.at;
    return stamped;
  });
}

/** Checks only the shape. The core validates actions when the run opens. */
function actionOf(value: unknown, place: string): Stamped['action'] {
  if (typeof objectAt(value, place)['do'] !== 'string')
    throw new ValidationError(`${place}.do`, 'is missing or not a string');
  if (isDeeper(value, RUN_LIMITS.depth))
    throw new ValidationError(place, `is nested more than ${RUN_LIMITS.depth} deep`);
  return value as Stamped['action'];
}

function momentOf(value: unknown, place: string): SharedMoment {
  const moment = objectWith(value, place, KNOWN_FIELDS.moment);
  const { now, processed, hash } = moment;
  if (typeof hash !== 'string' || !/^[0-9a-f]{16}$/.test(hash)) {
    throw new ValidationError(`${place}.hash`, 'is not 16 hexadecimal digits');
  }
  return {
    ...unknownFields(moment, place, KNOWN_FIELDS.moment),
    now: integerAt(now, `${place}.now`, RUN_LIMITS.now),
    processed: integerAt(processed, `${place}.processed`, RUN_LIMITS.processed),
    hash,
  };
}

function viewOf(value: unknown, place: string): SharedView {
  const read = objectAt(value, place);
  const { selected, panel, foot, beside, layout } = read;
  const view: SharedView = { ...unknownFields(read, place, KNOWN_FIELDS.view) };
  if (selected !== undefined) {
    if (typeof selected !== 'string' || !/^[SC]\d{1,2}$/.test(selected)) {
      throw new ValidationError(
        `${place}.selected`,
        'is not the name of a replica or client, such as S1 or C1',
      );
    }
    view.selected = selected;
  }
  const panels = {
    panel: oneOf(PANELS, panel, `${place}.panel`),
    foot: oneOf(BOTTOM_PANELS, foot, `${place}.foot`),
    layout: oneOf(['ring', 'table'], layout, `${place}.layout`),
    beside: oneOf(BOTTOM_PANELS, beside, `${place}.beside`),
  };
  return Object.assign(view, Object.fromEntries(Object.entries(panels).filter(([, name]) => name)));
}

/** Ignores an unknown panel: a later version may have it, and it does not affect the run. */
function oneOf<Name extends string>(names: readonly Name[], value: unknown, place: string): Name | undefined {
  if (value !== undefined) textAt(value, place, RUN_LIMITS.name);
  return names.find((name) => name === value);
}

/** The version of links and files. Version 2 added `endsScript` to actions, and version 3 added `revision`. */
export const RUN_VERSION = 3;

// A run as a file, for runs too long for a link: the same JSON plus a format version.

export const RUN_FILE = { ending: '.raft.json', largest: RUN_LIMITS.bytes } as const;

const FORMAT = {
  name: 'raft_playground_run',
  version: RUN_VERSION,
  holds: 'run',
  maxBytes: RUN_LIMITS.bytes,
};

export const runFileOf = (run: SharedRun): string => fileOf(FORMAT, run);

export const readRunFile = (text: string): SharedRun | BadInput => readFile(text, FORMAT, sharedRunOf);
