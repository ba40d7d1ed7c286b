/** The parts of a lab, which the names of its tests give, and whether the student has begun them. */
import { basename, join, resolve } from 'node:path';
import type { Declaration, PackageOutline } from '../../../runtimes/go/instrument';
import type { SelectedTest } from '../../go-test/pattern';
import { ownCodeIn } from './outline';

export interface LabPart {
  /** Such as "3B". Undefined for the tests that name no part. */
  name: string | undefined;
  tests: SelectedTest[];
  /** The sharded lab's challenges, which a finished solution need not pass. */
  isOptional?: boolean;
}

const partOf = (test: string): string | undefined => /\d[A-D]$/.exec(test)?.[0];

export function labPartsOf(tests: readonly SelectedTest[]): LabPart[] {
  const names = [...new Set(tests.flatMap(({ name }) => partOf(name) ?? []))].sort();
  const challenges = tests.filter(({ name }) => /^TestChallenge\d/.test(name));

  const parts: LabPart[] = [...names, undefined].map((name) => ({
    name,
    tests: tests.filter((test) => partOf(test.name) === name && !challenges.includes(test)),
  }));
  parts.push({ name: undefined, tests: challenges, isOptional: true });
  return parts.filter((part) => part.tests.length > 0);
}

const isRsm = (folder: string): boolean => basename(resolve(folder)) === 'rsm';

export const isRaft = (code: PackageOutline): boolean =>
  code.declarations.some((declaration) => declaration.function === 'Make');

/**
 * What shows that a part is still as the lab hands it out, or undefined. Don't ask once all its tests have passed.
 * In doubt a part counts as begun, so that its failure is explained. `allTests` includes those that `--run` leaves out.
 */
export async function whyNotBegun(
  { name }: LabPart,
  folder: string,
  allTests: readonly string[],
): Promise<string | undefined> {
  const code = await ownCodeIn(folder);
  const letter = name?.at(-1);
  if (isRaft(code)) return missingInRaft(letter, code);
  if (basename(folder) === 'shardkv1')
    return missingInController(letter, await ownCodeIn(join(folder, 'shardctrler')));

  const usesRaft = code.imports.some((path) => ['raft', 'raft1', 'rsm'].includes(basename(path)));
  if (!usesRaft) return undefined;
  if (!hasCall(code, /^(Start|Submit)$/))
    return isRsm(folder) ? 'your Submit never calls Start' : 'your server never calls Start or Submit';

  const isAboutSnapshots = allTests.find((test) => partOf(test) === name)?.includes('Snapshot');
  const takesSnapshots = hasCall(code, /Snapshot|Encode$|Marshal$/);
  return isAboutSnapshots && !takesSnapshots ? 'your server never takes a snapshot' : undefined;
}

const RAFT_PARTS = ['A', 'B', 'C', 'D'];

/** For a lab whose tests cannot run: its first part that is not begun, and the part before that. */
export async function firstPartNotBegun(
  folder: string,
): Promise<{ part: string | undefined; reason: string; partBefore: string | undefined } | undefined> {
  const parts = isRaft(await ownCodeIn(folder)) ? RAFT_PARTS : [undefined];

  for (const [nth, part] of parts.entries()) {
    const reason = await whyNotBegun({ name: part, tests: [] }, folder, []);
    if (reason !== undefined) return { part, reason, partBefore: parts[nth - 1] };
  }
  return undefined;
}

/** The letter of the Raft's last part that is both selected and begun. "" if there is none. */
export async function lastPartInReach(folder: string, selected: readonly SelectedTest[]): Promise<string> {
  const missing = await firstPartNotBegun(folder);
  const lastBegun = missing ? (missing.partBefore ?? '') : 'D';

  const named = labPartsOf(selected).findLast(({ name }) => name !== undefined);
  const lastSelected = named?.name?.at(-1) ?? 'D';
  return lastSelected < lastBegun ? lastSelected : lastBegun;
}

/** The search runs the whole key-value service. Says why it must not, if the check is only about an earlier part. */
export async function whyServiceIsOutOfReach(
  folder: string,
  selected: readonly SelectedTest[],
  allTests: readonly string[],
): Promise<string | undefined> {
  if (isRsm(folder)) return 'the search needs the whole service, so check the folder above rsm';

  const parts = labPartsOf(allTests.map((name) => ({ name })));
  const snapshots = parts.find(
    ({ name, tests }) => name !== undefined && tests[0]!.name.includes('Snapshot'),
  );
  if (!snapshots || selected.some(({ name }) => partOf(name) === snapshots.name)) return undefined;

  // The search sees for itself if a service takes no snapshots at all.
  if ((await whyNotBegun(snapshots, folder, allTests)) !== undefined) return undefined;
  return `the search also tests the snapshots of part ${snapshots.name!}, which --run leaves out`;
}

function missingInRaft(letter: string | undefined, code: PackageOutline): string | undefined {
  if (letter === 'A' && !code.declarations.some(asksForVotes)) return 'your Raft never sends a RequestVote';
  if (letter === 'B' && isStub(code, 'Start')) return 'Start does not use its command';
  if (letter === 'C' && isEmpty(code, 'persist') && !savesState(code))
    return 'your Raft never saves its state';
  if (letter === 'D' && isStub(code, 'Snapshot')) return 'Snapshot does not use its index';
  return undefined;
}

function asksForVotes({ method, members = [], literals = [] }: Declaration): boolean {
  // The lab hands out this method, with its call.
  if (method === 'sendRequestVote') return false;
  return (
    members.includes('Call') || members.includes('sendRequestVote') || literals.includes('RequestVoteArgs')
  );
}

const savesState = (code: PackageOutline): boolean => hasCall(code, /^Save|Encode$|Marshal$/);

function missingInController(letter: string | undefined, code: PackageOutline): string | undefined {
  if (letter === 'A' && isStub(code, 'InitConfig')) return 'InitConfig does not use its configuration';
  if (letter === 'B' && isEmpty(code, 'InitController')) return 'InitController is empty';
  return undefined;
}

const hasCall = (code: PackageOutline, name: RegExp): boolean =>
  code.declarations.some(({ calls }) => calls?.some((called) => name.test(called)));

const methodOf = (code: PackageOutline, method: string): Declaration | undefined =>
  code.declarations.find((declaration) => declaration.method === method);

const isEmpty = (code: PackageOutline, method: string): boolean => methodOf(code, method)?.isEmpty === true;

/** The names of functions that store something. */
const STORES = /append|persist|save|put/i;

/** A method that does something without its argument is begun, and has a bug. */
function isStub(code: PackageOutline, name: string): boolean {
  const method = methodOf(code, name);
  if (!method?.ignoresArgument) return false;

  const changesState = method.hasEffect || method.calls?.some((called) => STORES.test(called));
  return !changesState;
}
