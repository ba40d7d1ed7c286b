/** From 2026 on, MIT's servers are processes. Here they share their package-level variables, and so can race on them. */
import type { PlacedName } from '../../../runtimes/go/instrument';
import { accessesIn } from '../../../runtimes/go/traceback';

/** Why a data race in this output could be the simulation's fault, or null. */
export function doubtAboutRace(output: string, sharedCalls: readonly PlacedName[]): string | null {
  if (sharedCalls.length === 0) return null;

  // An access's own line may race on an argument of the call, and not on the variable.
  const callers = accessesIn(output).flatMap(({ frames }) => frames.slice(1));
  const call = sharedCalls.find(({ file, line }) =>
    callers.some((caller) => caller.line === line && caller.file.endsWith(`/${file}`)),
  );
  if (!call) return null;

  return (
    `the test has a data race, but the simulation may be the cause: ${call.file}:${call.line} uses the ` +
    `package-level variable ${call.name}. Each real server process has its own copy, and here all servers ` +
    'share one. Move the variable into a struct'
  );
}
