/** Which versions of Go the search supports, and which one to switch to. See https://go.dev/doc/toolchain. No I/O. */

/** `go:wasmexport` came with 1.24. CI builds a lab with both of these. */
export const OLDEST = 24;
export const NEWEST = 26;
/** The Go to download. */
export const PREFERRED = `go1.${NEWEST}.3`;
/** An older Go ignores GOTOOLCHAIN. */
const FIRST_THAT_SWITCHES = 21;

export const GET_GO = `Get Go 1.${NEWEST} at https://go.dev/dl/ or, in mainland China, https://golang.google.cn/dl/`;

/** Reads "go1.23.5", "1.22", "go1.25rc1" and "devel go1.28-abcdef". A Go before 1.16 tells no version: that gives zeros. */
function numbersOf(version: string): { minor: number; patch: number } {
  const [, minor = 0, patch = 0] = /1\.(\d+)(?:\.(\d+))?/.exec(version) ?? [];
  return { minor: Number(minor), patch: Number(patch) };
}

function compare(one: string, other: string): number {
  const [first, second] = [numbersOf(one), numbersOf(other)];
  return first.minor - second.minor || first.patch - second.patch;
}

export const isTooOld = (version: string): boolean => numbersOf(version).minor < OLDEST;
export const isSupported = (version: string): boolean =>
  !isTooOld(version) && numbersOf(version).minor <= NEWEST;

export interface Machine {
  /** The Go that runs in the student's folder. */
  version: string;
  /** What `go env GOTOOLCHAIN` prints. */
  setting: string;
  /** Whether the setting is an environment variable, which `go env -w` cannot override. */
  isSetInEnvironment: boolean;
  /** The programs on the PATH with names such as "go1.25.4". */
  onPath: string[];
  /** The version in the `go` line of the student's go.mod, or "". */
  required: string;
}

export type Choice =
  /** `setting` is the GOTOOLCHAIN that selects `name`. */
  | { name: string; setting: string; mayDownload: boolean }
  /** `obstacle` says why Go cannot switch, and what the user can do. */
  | { obstacle: string };

/** Chooses a supported Go, as far as the user's GOTOOLCHAIN allows. */
export function chooseGo({ version, setting, isSetInEnvironment, onPath, required }: Machine): Choice {
  if (numbersOf(version).minor < FIRST_THAT_SWITCHES) return { obstacle: GET_GO };
  const fits = (name: string): boolean => isSupported(name) && compare(name, required) >= 0;
  const installed = onPath.filter(fits).sort(compare).at(-1);
  if (installed === undefined && !fits(PREFERRED))
    return { obstacle: `Your go.mod asks for Go ${required}.` };

  // The setting is "auto" or "path", alone or after a version and a plus. Any other setting pins one Go.
  const mode = setting.split('+').at(-1);
  if (installed !== undefined && (mode === 'auto' || mode === 'path'))
    return { name: installed, setting: `${installed}+path`, mayDownload: false };
  if (mode === 'auto') return { name: PREFERRED, setting: PREFERRED, mayDownload: true };

  const allow = isSetInEnvironment
    ? 'set the environment variable GOTOOLCHAIN to auto'
    : 'run:\n  go env -w GOTOOLCHAIN=auto';
  const shown = setting === '' ? 'An empty GOTOOLCHAIN' : `GOTOOLCHAIN=${setting}`;
  const forbidden = mode === 'path' ? 'download another version' : 'switch to another version';
  return { obstacle: `${shown} does not let Go ${forbidden}.\n${GET_GO}\nOr, to let Go fetch it, ${allow}` };
}

/** What to try after a failed download. `go env -w` cannot override the variables in `environment`. */
export function downloadAdvice(
  GOSUMDB: string,
  error: string,
  environment: Partial<Record<string, string>>,
): string {
  const set = (name: string, value: string): string =>
    environment[name]
      ? `set the environment variable ${name} to ${value}`
      : `run:\n  go env -w "${name}=${value}"`;
  const lines: string[] = [];
  const hasArrived = /verifying|checksum database/.test(error);
  if (!hasArrived)
    lines.push(
      `Go downloads other versions through GOPROXY, which must name a module proxy that you can reach. In mainland China, for example, ${set('GOPROXY', 'https://goproxy.cn,direct')}`,
    );
  // See useSumDB and dbDial in Go's cmd/go/internal/modfetch: a toolchain is always verified, and this name is an alias.
  const database = set('GOSUMDB', 'sum.golang.google.cn');
  if (GOSUMDB === 'off')
    lines.push(
      `With GOSUMDB=off, Go rejects any Go that it downloads. To turn checksums on, also in mainland China, ${database}`,
    );
  else if (hasArrived)
    lines.push(
      `Go could not verify the download. If its checksum database is blocked, as in mainland China, ${database}`,
    );
  return [...lines, `You can also install it yourself. ${GET_GO}`].join('\n');
}
