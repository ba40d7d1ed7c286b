/**
 * What a Rust test's own state machine has done. It is the link's field `machine`, which changes nothing in the run.
 * `crate/cluster/src/report/machine.rs` writes it.
 */
import type { MachineEntry, MachineFault, MachineFinding, MachineRecord } from '../engine/protocol/machine';
import { quotationOf, unlessInvalid } from './quotation';
import { RUN_LIMITS, type SharedRun } from './shared-run';
import { integerAt, objectAt, ValidationError } from './untrusted';

/** A test writes 200, and may add the state before them. */
const MAX_ENTRIES = 201;

/** That is enough for three differences. */
const MAX_DETAIL = 1500;

const MAX_FAULTS = 4;
const MAX_FAULT_TEXT = 400;

/** Null if the record is damaged, or if the run was shared again at another moment, and so may have changed. */
export function machineOf({ machine, moment }: SharedRun): MachineRecord | null {
  return unlessInvalid(() => recordOf(machine, moment.hash)) ?? null;
}

function recordOf(value: unknown, hash: string): MachineRecord | undefined {
  const record = objectAt(value, 'machine');
  if (record['hash'] !== hash) return undefined;

  const { entries, before, after, finding, faults } = record;
  if (!Array.isArray(entries) || entries.length > MAX_ENTRIES)
    throw new ValidationError('entries', 'is not a short list');

  return {
    entries: entries.map(entryOf),
    before: countOf(before),
    after: countOf(after),
    finding: finding === undefined ? undefined : findingOf(finding),
    faults: Array.isArray(faults) ? faults.slice(0, MAX_FAULTS).map(faultOf) : [],
  };
}

function entryOf(value: unknown): MachineEntry {
  const { index, request, command, answer, state } = objectAt(value, 'entry');
  return {
    index: countOf(index),
    request: countOf(request),
    command: quotationOf(command),
    answer: optionalText(answer),
    state: optionalText(state),
  };
}

function findingOf(value: unknown): MachineFinding {
  const { title, detail, label, index, replica, answer, state } = objectAt(value, 'finding');
  return {
    title: quotationOf(title),
    detail: quotationOf(detail, MAX_DETAIL),
    label: quotationOf(label),
    index: index === undefined ? 0 : countOf(index),
    replica: optionalText(replica),
    answer: optionalText(answer),
    state: optionalText(state),
  };
}

function faultOf(value: unknown): MachineFault {
  const { index, text } = objectAt(value, 'fault');
  return { index: countOf(index), text: quotationOf(text, MAX_FAULT_TEXT) };
}

const countOf = (value: unknown): number => integerAt(value, 'count', RUN_LIMITS.processed);

const optionalText = (value: unknown): string | undefined =>
  value === undefined ? undefined : quotationOf(value);
