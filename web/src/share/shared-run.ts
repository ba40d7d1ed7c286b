/**
 * A run that one person shows to another: all that it takes to have it again, and what of it was looked at.
 *
 * Each of these objects may have parts beside those named here, which a later version has added: they stay in it. A part
 * that changes what happens in the run needs another version of links and files, so that no page goes past it.
 */
import type { BadInput, Stamped } from '../engine/protocol';
import { fileOf, readFile, refusalOf, type OfFile } from './format';
import {
  inObject,
  inside,
  isDeeper,
  Misfit,
  othersIn,
  readJson,
  textAt,
  wholeAt,
  type Others,
} from './untrusted';
import { GRADER } from '../engine/test-file';

export interface SharedRun extends OfFile {
  /** One that comes with the page by its id, any other as text, with the name that it goes by. */
  scenario: string | { text: string; name: string };
  seed: number;
  /** What was done, also later than the moment. */
  actions: Stamped[];
  moment: SharedMoment;
  view: SharedView;
  /**
   * The version of the course's grader with which a test file was run. Where it is missing it is 1, the only one that the
   * first pages had; these refuse a run that names one.
   */
  grader?: number;
}

/** Where the run stands. The hash tells whether it is the same run where it is opened. */
export interface SharedMoment {
  now: number;
  processed: number;
  hash: string;
}

export interface SharedView {
  /** The replica or client that the inspector shows. */
  selected?: string;
  panel?: (typeof PANELS)[number];
  /** What stands below the stage, unless it is the logs alone. */
  foot?: (typeof FEET)[number];
  /** What stands to the left of that. */
  beside?: (typeof FEET)[number];
}

const PANELS = ['inspector', 'events', 'client', 'logs'] as const;

/** What can stand below the stage where a run is opened. */
export const FEET = ['logs', 'history', 'diagram'] as const;

/** Within these limits a run can be shared, and whoever opens one is asked for no more work than this. */
export const MOST = {
  /** Bytes of JSON. */
  bytes: 4_000_000,
  /** Characters of a scenario: as many as the page reads from a file. */
  scenario: 1_000_000,
  actions: 10_000,
  /** How deep objects and lists stand in each other, in an action. The deepest that there is has 4. */
  depth: 8,
  /** Events up to the moment. */
  processed: 2_000_000,
  /** The moment: a day, in µs of virtual time. */
  now: 86_400_000_000,
  name: 200,
} as const;

/** The parts that are known here. */
const PARTS = {
  run: ['scenario', 'seed', 'actions', 'moment', 'view', 'grader'],
  scenario: ['text', 'name'],
  moment: ['now', 'processed', 'hash'],
  view: ['selected', 'panel', 'foot', 'beside'],
} as const;

/** What a later version has added to a run, apart from its actions, which keep what they have. */
export type Added = Record<keyof typeof PARTS, Others>;

export function addedTo(run: SharedRun): Added {
  const { scenario, moment, view } = run;
  const others = (object: object, of: keyof Added): Others => othersIn({ ...object }, of, PARTS[of]);
  return {
    run: others(run, 'run'),
    scenario: typeof scenario === 'string' ? {} : others(scenario, 'scenario'),
    moment: others(moment, 'moment'),
    view: others(view, 'view'),
  };
}

/** Reads what someone else wrote. */
export const readSharedRun = (json: string, place: string): SharedRun | BadInput =>
  readJson(json, place, MOST.bytes, sharedRunOf);

export function sharedRunOf(value: unknown, place: string): SharedRun {
  const run = inObject(value, place, ['scenario', 'seed', 'actions', 'moment', 'view']);
  return {
    ...othersIn(run, place, PARTS.run),
    scenario: scenarioOf(run['scenario'], `${place}.scenario`),
    seed: wholeAt(run['seed'], `${place}.seed`, Number.MAX_SAFE_INTEGER),
    actions: actionsOf(run['actions'], `${place}.actions`),
    moment: momentOf(run['moment'], `${place}.moment`),
    view: viewOf(run['view'], `${place}.view`),
    ...graderOf(run['grader'], `${place}.grader`),
  };
}

function graderOf(value: unknown, place: string): Pick<SharedRun, 'grader'> {
  if (value === undefined) return {};
  const grader = wholeAt(value, place, 1000);
  if (grader > GRADER) throw new Misfit(place, refusalOf(grader, GRADER)!);
  return { grader };
}

function scenarioOf(value: unknown, place: string): SharedRun['scenario'] {
  if (typeof value === 'string') return textAt(value, place, MOST.name);
  const scenario = inObject(value, place, PARTS.scenario);
  const { text, name } = scenario;
  return {
    ...othersIn(scenario, place, PARTS.scenario),
    text: textAt(text, `${place}.text`, MOST.scenario),
    name: textAt(name, `${place}.name`, MOST.name),
  };
}

export function actionsOf(value: unknown, place: string): Stamped[] {
  if (!Array.isArray(value)) throw new Misfit(place, 'is missing, or no list');
  if (value.length > MOST.actions) throw new Misfit(place, `has more than ${MOST.actions} actions`);
  let before = 0;
  return value.map((one: unknown, nth) => {
    const here = `${place}[${nth}]`;
    const read = inObject(one, here, ['at', 'action']);
    const stamped = {
      ...othersIn(read, here, ['at', 'action']),
      at: wholeAt(read['at'], `${here}.at`, MOST.now),
      action: actionOf(read['action'], `${here}.action`),
    };
    if (stamped.at < before) throw new Misfit(`${here}.at`, 'is earlier than the action before it');
    before = stamped.at;
    return stamped;
  });
}

/** Which actions there are and what belongs to each, the core knows best: it reads them when the run is opened. */
function actionOf(value: unknown, place: string): Stamped['action'] {
  if (typeof inside(value, place)['do'] !== 'string')
    throw new Misfit(`${place}.do`, 'is missing, or no text');
  if (isDeeper(value, MOST.depth)) throw new Misfit(place, `is nested more than ${MOST.depth} deep`);
  return value as Stamped['action'];
}

function momentOf(value: unknown, place: string): SharedMoment {
  const moment = inObject(value, place, PARTS.moment);
  const { now, processed, hash } = moment;
  if (typeof hash !== 'string' || !/^[0-9a-f]{16}$/.test(hash)) {
    throw new Misfit(`${place}.hash`, 'is not 16 hexadecimal digits');
  }
  return {
    ...othersIn(moment, place, PARTS.moment),
    now: wholeAt(now, `${place}.now`, MOST.now),
    processed: wholeAt(processed, `${place}.processed`, MOST.processed),
    hash,
  };
}

function viewOf(value: unknown, place: string): SharedView {
  const read = inside(value, place);
  const { selected, panel, foot, beside } = read;
  const view: SharedView = { ...othersIn(read, place, PARTS.view) };
  if (selected !== undefined) {
    if (typeof selected !== 'string' || !/^[SC]\d{1,2}$/.test(selected)) {
      throw new Misfit(`${place}.selected`, 'is not the name of a replica or client, such as S1 or C1');
    }
    view.selected = selected;
  }
  const panels = {
    panel: oneOf(PANELS, panel, `${place}.panel`),
    foot: oneOf(FEET, foot, `${place}.foot`),
    beside: oneOf(FEET, beside, `${place}.beside`),
  };
  return Object.assign(view, Object.fromEntries(Object.entries(panels).filter(([, name]) => name)));
}

/** The panel of this name. One that there is not here is left out: a later version may have it, and the run is the same. */
function oneOf<Name extends string>(names: readonly Name[], value: unknown, place: string): Name | undefined {
  if (value !== undefined) textAt(value, place, MOST.name);
  return names.find((name) => name === value);
}

// A run as a file, for what is too long for a link: the same JSON, beside the version of the format.

export const RUN_FILE = { ending: '.raft.json', largest: MOST.bytes } as const;

const FORMAT = { name: 'raft_playground_run', version: 1, holds: 'run', most: MOST.bytes };

export const runFileOf = (run: SharedRun): string => fileOf(FORMAT, run);

export const readRunFile = (text: string): SharedRun | BadInput => readFile(text, FORMAT, sharedRunOf);
