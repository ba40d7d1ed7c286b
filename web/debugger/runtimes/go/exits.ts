/**
 * Says why a Go process ended. Each text follows the replica's name, as in "… reads standard input".
 * An output that ends in 'unsupported' or 'harness' blames our environment or our Go code, not the student's Raft.
 */
import type { Output } from '../guest';
import { MAX_MEMORY_MB } from './memory';
import { isInHarness, placeIn, withoutTime, type OwnFolder } from './stacks';

const LONGEST_MESSAGE = 300;

/** Go's errors about what a process lacks here: system calls, an environment, other programs, and files to read. */
const LACKS =
  /not implemented (on|for) wasip1|\$(HOME|PATH)\b|\b(open|l?stat|chdir) .{1,300}: no such file or directory/i;

/** The panics with which the harness refuses an RPC that the lab's own network would refuse too. */
const OF_BAD_RPC = /^(gob: |the Raft )/;

export const isOutOfMemory = (line: string): boolean =>
  /^fatal error: .*(out of memory|cannot allocate memory)/.test(line);

export const READS_INPUT: Output = ['exit', 'reads standard input', null, 'unsupported'];

export const usesSocket = (stack: string, folder: OwnFolder): Output => [
  'exit',
  'opens a network socket (TCP, UDP, HTTP, net/rpc or gRPC), and only labrpc connects the peers here',
  placeIn(stack, folder),
  'unsupported',
];

function panicIn(printed: string, folder: OwnFolder): Output | null {
  const last = [...printed.matchAll(/^(?:panic|fatal error): (.*)/gm)].at(-1);
  if (!last) return null;
  const [message, stack] = [last[1]!.slice(0, LONGEST_MESSAGE), printed.slice(last.index)];
  const place = placeIn(stack, folder);
  if (isOutOfMemory(last[0])) {
    const about = place ? '. This line asked for more, but other lines may have used it up' : '';
    return ['exit', `runs out of memory: each peer may use ${MAX_MEMORY_MB} MB${about}`, place, 'memory'];
  }
  if (message.startsWith('labrpc: ')) return ['exit', `fails in ${message}`, place];
  if (LACKS.test(message)) return ['exit', `panics: ${message}`, place, 'unsupported'];
  if (isInHarness(stack) && !OF_BAD_RPC.test(message)) return ['exit', `panics: ${message}`, null, 'harness'];
  return ['exit', `panics: ${message}`, place];
}

/** `printed` is the end of the process's output. `exiting` is the stack of its call to `os.Exit`, or else empty. */
export function exitIn(printed: string, exiting: string, folder: OwnFolder): Output {
  const panic = exiting === '' ? panicIn(printed, folder) : null;
  if (panic) return panic;
  const said = withoutTime(printed.trimEnd().split('\n').at(-1)!).slice(0, LONGEST_MESSAGE);
  const text = said === '' ? 'exits' : `exits after printing "${said}"`;
  const place = placeIn(exiting, folder);
  return LACKS.test(said) ? ['exit', text, place, 'unsupported'] : ['exit', text, place];
}

/** Go explains each error of a program before it stops. A trap without that comes from our changes to its runtime. */
export const trapIn = (printed: string, folder: OwnFolder): Output =>
  panicIn(printed, folder) ?? ['exit', 'stops with a WebAssembly trap', null, 'harness'];
