/** A schedule that the search has found for a program, and how links and files hold it. This needs no core. */
import type { FaultKind, FindingReport, StoredSchedule } from '../core/pkg/raft_debugger.js';
import { eventChecker } from '../../src/engine/playback/format';
import { fingerprintOf, type Program } from '../../src/files/program';
import { testOf, type StoredSettings } from '../protocols/descriptor';
import { protocolOf } from '../protocols/protocols';
import type { SharedProgram } from '../../src/share/shared-program';
import { FAULTS } from '../../src/grading/step-checks';
import type { Report } from './report';

export type { FaultKind };

/** Pauses are only tried on request. */
export const OFFERED_FAULTS: readonly FaultKind[] = [...FAULTS, 'pauses'];

/** The kinds of finding that restart a replica. */
export const RESTARTS: readonly FaultKind[] = ['restarts', 'slow-disks'];

export const NO_RESTARTS =
  'Restarts and slow disks were skipped: in a trial run, no restarted replica read back what it had written.';

/** As kept tests and `--json` hold it. */
export type Schedule = Omit<StoredSchedule, 'protocol'> & StoredSettings;

export type FoundSchedule = Schedule & Report;

/** A found run opens this long before its finding, in µs: the last message is still in flight. */
const BEFORE = 4000;

/** Whether a value from the browser's storage has the parts that a list of bugs reads. The core checks its actions. */
export function isFoundSchedule(found: FoundSchedule): boolean {
  try {
    findingIn(JSON.stringify(found.fault));
    return Array.isArray(found.actions);
  } catch {
    return false;
  }
}

/**
 * The parts of a program's link or file that replay a found schedule, up to just before the step that caused its
 * bug. `files` is the code that it was found in.
 */
export function replayOf(
  found: FoundSchedule,
  files?: Program['files'],
): Omit<SharedProgram, keyof Program | 'meanings'> {
  const { seed, amongOurs, actions, fault, harm, aim, evidence } = found;
  const test = {
    name: 'found schedule',
    text: testOf(found.replicas),
    ...protocolOf(found).toTest(found),
    fault: JSON.stringify(fault),
    ...(harm && { harm: JSON.stringify(harm) }),
    ...(aim && { aim }),
    ...(evidence !== undefined && { evidence }),
    ...(files && { code: fingerprintOf(files) }),
  };
  return { test, seed, amongOurs, actions, now: Math.max(0, (fault.causedAt ?? fault.at) - BEFORE) };
}

/** The reverse of `replayOf`; null for any other run. Only the core can tell whether its actions are valid. */
export function foundIn(program: SharedProgram): FoundSchedule | null {
  const [{ test, seed, amongOurs, actions }, protocol] = [program, protocolOf(program)];
  if (test?.fault === undefined || protocolOf(test) !== protocol) return null;
  try {
    const { replicas } = JSON.parse(test.text) as StoredSchedule;
    const found = {
      ...{ replicas, seed, actions, fault: findingIn(test.fault) },
      ...protocol.fromTest({ checks: '', ...test }, amongOurs),
      ...(test.harm !== undefined && { harm: findingIn(test.harm) }),
      ...(test.evidence !== undefined && { evidence: test.evidence }),
      ...(test.aim !== undefined && { aim: test.aim as NonNullable<StoredSchedule['aim']> }),
    };
    return testOf(replicas) === test.text ? found : null;
  } catch {
    return null;
  }
}

function findingIn(json: string): FindingReport {
  const finding = JSON.parse(json) as FindingReport;
  const { name, at, text, place, rule, also, blamesAlso, causedAt, goroutines, layer } = finding;
  const check = eventChecker({ title: '', members: [] });
  // A goroutine without a place gets null, which is refused.
  const waits = (goroutines ?? []).map((one) => ({ ...{ place: null }, ...(one as Partial<typeof one>) }));
  const earlier = also ? [{ state: also[0], place: also.at(1) ?? null }] : [];
  for (const one of [{ state: text, place }, ...earlier, ...waits]) {
    const mistake = check({ type: 'violation', name, at, text: one.state, place: one.place });
    if (mistake !== null) throw new Error(mistake);
  }
  return {
    name,
    at,
    text,
    ...(place && { place }),
    ...(rule && { rule }),
    ...(also && { also }),
    ...(also && blamesAlso === true && { blamesAlso }),
    ...(causedAt !== undefined &&
      Number.isInteger(causedAt) &&
      causedAt >= 0 &&
      causedAt <= at && { causedAt }),
    ...(goroutines && { goroutines }),
    ...(layer && ['raft', 'service', 'clerk'].includes(layer) && { layer }),
  };
}
