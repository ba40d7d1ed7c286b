/** What kind of failure a run has, and its lines in the student's code. */
import type { TestFailure } from '../../../core/pkg/raft_debugger.js';
import { accessesIn, goroutineStacksIn, locationOf, type NameOf } from '../../../runtimes/go/traceback';
import type { TestRun } from '../engine/types';
import type { Problem } from '../results';
import { blockedIn } from './blocked';

/** Returns nothing for a run that did not fail. */
export function failureOf(
  { outcome, output }: TestRun,
  { kind, message }: Pick<Problem, 'kind' | 'message'>,
  nameOf: NameOf,
): TestFailure | undefined {
  if (outcome.kind === 'hang') {
    const place =
      outcome.cause === 'busy loop' ? locationOf(outcome.goroutines[0]?.frames ?? [], nameOf) : undefined;
    if (place) return { kind: 'busy-loop', message, place };

    // A test may report its failure, and then hang in its cleanup.
    const hasReported = kind === 'failure' || kind === 'panic';
    if (hasReported) return { kind: 'message', message };

    const blocked = blockedIn(outcome, nameOf);
    return { kind: 'hang', message, ...(blocked && { blocked }) };
  }

  if (outcome.kind !== 'failed') return undefined;
  if (kind === 'race') return raceIn(output, nameOf);
  if (kind === 'panic') return panicIn(output, message, nameOf);
  return { kind: 'message', message: wholeLine(message, output) };
}

function panicIn(output: string, message: string, nameOf: NameOf): TestFailure {
  const rest = output.slice(Math.max(0, output.indexOf(message.replace(/…$/, ''))));
  const place = locationOf(goroutineStacksIn(rest)[0]?.frames ?? [], nameOf);

  return { kind: 'panic', message: message.replace(/^panic: /, ''), ...(place && { place }) };
}

/** Some tests print a command of 5,000 letters in the middle of their message. */
function wholeLine(message: string, output: string): string {
  const start = message.endsWith('…') ? output.indexOf(message.slice(0, -1)) : -1;
  return start < 0 ? message : /.*/.exec(output.slice(start, start + 20_000))![0];
}

function raceIn(output: string, nameOf: NameOf): TestFailure {
  const [later, earlier] = accessesIn(output.slice(output.indexOf('WARNING: DATA RACE')));
  const [place, other] = [later, earlier].map((access) => locationOf(access?.frames ?? [], nameOf));

  const message =
    `One goroutine ${later?.kind ?? 'read'}s a variable that another has ${earlier?.kind === 'write' ? 'written' : 'read'}, ` +
    'and no lock or channel orders the two. Hold the same lock at both places, and copy a slice before you put it into an RPC';
  const also = `another goroutine ${earlier?.kind === 'write' ? 'wrote' : 'read'} it`;
  return { kind: 'race', message, ...(place && { place }), ...(other && { also: [also, other] }) };
}
