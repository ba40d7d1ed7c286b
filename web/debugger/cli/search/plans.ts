/** Finds each program's protocol, and what the options mean for it. One call may mix protocols. */
import { stat } from 'node:fs/promises';
import { DEFAULT_SCHEDULES, type SearchPlan } from '../../grading/search-program';
import { whole } from '../../../cli/arguments';
import { reading } from '../../../cli/files';
import { variablesOf } from '../programs/read-program';
import { protocolAt } from '../protocols';
import { Failure } from '../../../cli/status';
import type { ProgramKind } from './kind';
import { planLike } from './like';
import { KIND_OPTIONS, type SearchValues } from './options';
import { scheduleIn, type SavedSchedule } from './text';

export interface Planned {
  kind: ProgramKind;
  plan: SearchPlan;
  savedSchedule: SavedSchedule | undefined;
  /** The variables that a person has pointed at, now or in the file of `--again`. */
  variables: Record<string, string>;
}

/**
 * For each path its plan, or why it is not tried. An option that fits none of the programs is a mistake in the call,
 * and throws. The core must be loaded.
 */
export async function plansFor(
  paths: readonly string[],
  values: SearchValues,
): Promise<Map<string, Planned | Failure>> {
  const seeds = whole('seeds', values.seeds ?? String(DEFAULT_SCHEDULES), 1, 1e9);
  const kindsByPath = new Map<string, ProgramKind | Failure>();
  for (const path of paths) kindsByPath.set(path, await kindAt(path).catch(asValue));
  const kinds = [...new Set(kindsByPath.values())].filter(
    (kind): kind is ProgramKind => !(kind instanceof Failure),
  );

  const plans = new Map<ProgramKind, Planned | Failure>();
  for (const kind of kinds) plans.set(kind, await planned(kind, values, seeds).catch(asValue));
  if (kinds.length > 0) {
    const unused = KIND_OPTIONS.find(
      (name) => name in values && !kinds.some(({ options }) => options.includes(name)),
    );
    if (unused !== undefined)
      throw new Failure(
        `--${unused} does not apply to this code (${kinds.map(({ title }) => title).join('; ')})`,
      );
    const failures = [...plans.values()].filter((plan) => plan instanceof Failure);
    if (failures.length === kinds.length) throw failures[0]!;
  }
  return new Map(
    [...kindsByPath].map(([path, kind]) => [path, kind instanceof Failure ? kind : plans.get(kind)!]),
  );
}

async function kindAt(path: string): Promise<ProgramKind> {
  if (path !== '-') await reading(path, () => stat(path));
  return (await protocolAt(path)).search;
}

async function planned(kind: ProgramKind, values: SearchValues, seeds: number): Promise<Planned> {
  const { again, first = false, ignore = [] } = values;
  const savedSchedule = again === undefined ? undefined : await scheduleIn(again, kind.protocol);
  const variables = { ...savedSchedule?.variables, ...variablesOf(values.variables) };
  const plan = planLike(kind.plan(values, seeds, savedSchedule, variables), values);
  return {
    kind,
    savedSchedule,
    variables,
    plan: { ...plan, all: !first && !savedSchedule, exhaustive: values.all === true, ignore },
  };
}

function asValue(thrown: unknown): Failure {
  if (thrown instanceof Failure) return thrown;
  throw thrown;
}
