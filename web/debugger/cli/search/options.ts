import { OFFERED_FAULTS } from '../../grading/found-schedule';
import { HOST_FAULTS } from '../../../src/grading/search-ours';
import { DEFAULT_SCHEDULES } from '../../grading/search-program';
import { flag, grouped, input, list, output, value, type Values } from '../../../cli/options';
import { UNSANDBOXED_OPTION } from '../class-code';
import { VARIABLES_OPTION } from '../programs/read-program';

export const BUILT_IN_SCHEDULES = 5000;

const COMMON = {
  seeds: value(
    'N',
    `try N schedules (default: ${DEFAULT_SCHEDULES}; ${BUILT_IN_SCHEDULES} for the built-in Raft)`,
  ),
  out: output('save the first bug in the list, to open on the page or to rerun with --again'),
  faults: value(
    'LIST',
    `for Python and JavaScript, choose from ${OFFERED_FAULTS.join(', ')}. For the built-in Raft, add ${HOST_FAULTS.join(', ')}`,
  ),
};

const FOR_PROGRAMS = {
  ...grouped('For your code', {
    first: flag('stop at the first bug'),
    like: value(
      'TEST',
      'use the cluster, faults and load of one test, such as crash-3 or TestFigure8Unreliable3C',
    ),
    ignore: list('WORD', 'skip bugs with this rule, title or function'),
    bug: value('N', 'print bug N in full, and make --out save that bug'),
    all: flag('print every bug in full, and keep searching even if no leader is ever elected'),
    again: input('rerun the bug that --out saved, to check a fix'),
    variables: VARIABLES_OPTION,
    verbose: flag('print all notes on variables and rules'),
    json: flag('print one JSON object per program'),
  }),
  ...grouped('For Go', {
    part: value('PART', "test only up to this part: A, B, C or D of MIT's lab, or 2A, 2C or 3A of TinyKV"),
    network: value('in-order|any', 'for etcd and TinyKV: whether messages may be reordered and duplicated'),
  }),
  ...grouped('For Python and JavaScript', {
    'among-ours': flag('run your program as one replica, and built-in replicas as the others'),
    'unput-keys': flag('let clients also get keys that were never put'),
  }),
  ...grouped('For a class', {
    unsandboxed: UNSANDBOXED_OPTION,
    csv: flag('print the table as CSV'),
    'csv-file': output('also write the table as CSV for Excel'),
    shard: value(
      'I/N',
      'split the programs into N shards, and search only shard I; merge combines the results',
    ),
  }),
};

const FOR_BUILT_IN = grouped('For the built-in Raft', {
  'built-in': flag('search the built-in Raft instead of yours'),
  rule: value('NAME', 'turn off this Raft rule'),
  defence: value('NAME', 'turn off this defense'),
  'keep-cluster': flag('with a rule or defense off, keep the cluster and its settings fixed'),
});

export const SEARCH_OPTIONS = { ...COMMON, ...FOR_PROGRAMS, ...FOR_BUILT_IN };

export type SearchValues = Values<typeof SEARCH_OPTIONS>;

/** The options that only some kinds of program take. */
export const KIND_OPTIONS = ['faults', 'among-ours', 'unput-keys', 'part', 'network'] as const;

export type KindOption = (typeof KIND_OPTIONS)[number];

/** The first of the given options that only a program takes. */
export const programOption = (values: SearchValues): string | undefined =>
  Object.keys(FOR_PROGRAMS).find((name) => name in values);

/** The first of the given options that only the built-in Raft takes. */
export const builtInOption = (values: SearchValues): string | undefined =>
  Object.keys(FOR_BUILT_IN).find((name) => name in values);
