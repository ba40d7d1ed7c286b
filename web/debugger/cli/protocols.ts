/** Which protocol a submission speaks. `search` and `open` both ask this table, once for each path. */
import { CS3700_CHECK } from './cs3700/check';
import { ANYTHING_ELSE, CS3700 } from './cs3700/protocol';
import { realTimeCheck } from './cs3700/real-time/checker';
import { buildsLauncher, launcherAt, launcherOfCommand } from './cs3700/real-time/launcher';
import { openCs3700Failure } from './cs3700/show';
import { openGoFailure } from './go-test/show/open';
import { SERVICE } from './kv/protocol';
import { labTestsHere } from './lab/check/checker';
import { LAB, OTHER_GO } from './lab/protocol';
import { openLabFailure } from './lab/show/open';
import type { Checker, Protocol } from './protocol';
import { RAW_NODE_BELOW, RAW_NODE_ITSELF } from './rawnode/protocol';
import type { FailureOpener } from './show/open-failure';
import { Failure } from '../../cli/status';

/**
 * The first row that matches decides. Students keep a copy of etcd's Raft in their lab for reference, so a lab goes
 * before a RawNode further down.
 */
const TABLE = [SERVICE, RAW_NODE_ITSELF, LAB, RAW_NODE_BELOW, CS3700, OTHER_GO];

export async function protocolAt(path: string): Promise<Protocol> {
  for (const protocol of TABLE) if (await protocol.matches(path)) return protocol;
  return ANYTHING_ELSE;
}

/** What a command without a path works on: the Raft in the current folder, if we recognize one. */
export async function raftHere(): Promise<string | undefined> {
  for (const protocol of TABLE) {
    const path = await protocol.here?.();
    if (path !== undefined) return path;
  }
  return undefined;
}

/** What `check` works on without a path. It also runs the tests of labs that `search` does not know. */
export async function codeToCheckHere(): Promise<string | undefined> {
  const path = (await raftHere()) ?? (await labTestsHere());
  if (path !== undefined) return path;

  return (await buildsLauncher('.')) ? '.' : undefined;
}

/** How to check a path, and what to call that kind of program. `command` starts a CS 3700 replica in real time. */
export async function checkOf(path: string, command?: string): Promise<{ checker: Checker; kind: string }> {
  const protocol = await protocolAt(path);

  let launcher;
  if (command !== undefined) launcher = await launcherOfCommand(path, command);
  else if (protocol.check === CS3700_CHECK || (await buildsLauncher(path))) launcher = await launcherAt(path);

  if (launcher) return { checker: realTimeCheck(launcher), kind: 'CS 3700, in real time' };
  return { checker: protocol.check, kind: protocol.search.title };
}

const refuse: FailureOpener<{ kind: string; reason: string }> = ({ reason }) =>
  Promise.reject(new Failure(reason));

/** How `show` opens each kind of stored failure. */
export const OPENERS = new Map<string, FailureOpener<never>>([
  ['cs3700', openCs3700Failure],
  ['go-test', openGoFailure],
  ['go-search', openLabFailure],
  ['no replay', refuse],
]);
