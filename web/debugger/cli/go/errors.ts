/** Tells a mistake in a Raft's code from a build that fails because of what the search lacks. */
import { printable } from './toolchain';
import { CompileError, Failure } from '../../../cli/status';

/** Go gives these errors the place of an import, which may be in a file of ours. */
const OF_PACKAGE = /found packages |import cycle not allowed/;
const WITH_PLACE = /^\S.*\.go:\d+(:\d+)?: /;
const IN_OUR_FILE = /^(\.[/\\])?playground(_main)?[/\\]|^[^:]*\bplayground_\w+\.go:/;
const NOT_IN_WASM = /undefined: (syscall|unix|windows)\.|build constraints exclude all Go files/;
const NOT_DOWNLOADED = /: (Get "|reading https?:)|disabled by GOPROXY/;
const MISSING_NAME =
  /undefined: (?:labrpc|tester|kvtest)\.(\w+)|type \*?(?:(?:labrpc|tester|playground)\.\w+|config) has no field or method (\w+)/;

/** `replaced` has the texts of the lab's files that were left out of the build. */
export function failureOf(output: string, replaced: string[]): Failure {
  const errors = output.split('\n').filter((line) => WITH_PLACE.test(line) && !/too many errors/.test(line));
  const isReplaced = (line: string): boolean => {
    const [, qualified, name = qualified] = MISSING_NAME.exec(line) ?? [];
    return name !== undefined && replaced.some((text) => new RegExp(`\\b${name}\\b`).test(text));
  };
  const causeOf = (line: string): string | null => {
    if (NOT_IN_WASM.test(line)) return 'this Raft uses a system feature that WebAssembly does not support';
    if (NOT_DOWNLOADED.test(line)) return 'Go cannot download a module that this Raft imports';
    if (isReplaced(line))
      return 'this Raft uses a part of the course’s network or tester that the search does not provide';
    if (!IN_OUR_FILE.test(line)) return null;
    return line.includes('playground.Raft')
      ? 'the result of Make lacks Start(command interface{}) (int, int, bool) or GetState() (int, bool)'
      : 'the search’s own Go code does not compile together with this Raft';
  };
  const causes = errors.map(causeOf);
  if (OF_PACKAGE.test(output) || causes.includes(null)) return new CompileError(printable(output));
  return new Failure(`${causes[0] ?? 'go build failed'}:\n${printable(output)}`);
}
