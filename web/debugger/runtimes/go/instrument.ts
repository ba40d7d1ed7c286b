/** The instrumenter is a Go program that adds our calls to a package of a lab. These are its sources and its interface. */
import type { Site } from '../../core/pkg/raft_debugger.js';
import names from './names/names.go?raw';

const SOURCES = import.meta.glob<string>(['./instrumenter/*.go', '!**/*_test.go'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The files of its module, by their paths. */
export const INSTRUMENTER: Record<string, string> = {
  'go.mod': 'module playground\n\ngo 1.24\n',
  'names/names.go': names,
  ...Object.fromEntries(Object.entries(SOURCES).map(([path, text]) => [path.split('/').at(-1)!, text])),
};

/** Where a package has files for several systems, those for this one are built. */
export type System = 'linux' | 'wasip1';

export interface PackageRequest {
  /** The package's files without tests, by name. */
  sources: Record<string, string>;
  system: System;
  /** The Raft's package loses the lab's tester, and reports its assignments. Other packages only report loops. */
  isRaft: boolean;
  /** A Raft with a RawNode reports its assignments too. */
  hasRawNode?: boolean;
  /** The name of the Persister's type, if another package than the Raft's declares it. */
  persister?: string;
  /** The Raft's package also reports the calls of a key-value service. */
  isBelowService?: boolean;
  /** A package of such a service loses the lab's tester too, and reports its assignments and its clerk's returns. */
  isService?: boolean;
  /** Prepares the package for a run of its own tests. `sources` then includes them, and only `simulated` is returned. */
  simulation?: { debug: boolean };
  /** Adds the recorder's calls. `sources` has no tests, and only `recorded` is returned. */
  isRecording?: boolean;
  /** Only `outline` is returned. */
  wantsOutline?: boolean;
  /** Adds the sites of `show`, after the edits of `simulation` or of the search. Only `probed` is returned. */
  probing?: { firstSite: number; readsValues: boolean };
}

export interface TypeName {
  /** The import path, or "" for the Raft's own package. */
  package: string;
  name: string;
}

/** The function `Make`. The other keys only count if it `fits` the lab's. */
export interface Constructor {
  file: string;
  signature: string;
  fits: boolean;
  /** The import path of `labrpc`. */
  labrpc: string;
  persister: TypeName | null;
  /** What `applyCh` carries. Null if its package is not named like its folder. */
  message: TypeName | null;
}

export interface PreparedFile {
  /** Differs from the file's own name if that names a system, as `log_linux.go` does. */
  name: string;
  /** Without our calls in loops and after assignments, so that the compiler's errors have the right columns. */
  plain: string;
  instrumented: string;
  /** False for the lab's own `persister.go`. */
  isOwn: boolean;
}

export interface PlacedName {
  /** The file's name, without its folder. */
  file: string;
  line: number;
  name: string;
}

export interface SimulatedPackage {
  /** The files that have changed, by name. */
  edited: Record<string, string>;
  tests: PlacedName[];
  /** The examples and fuzz tests that `go test` would run too. */
  notRun: string[];
  /** The switches that were turned on. */
  debugSwitches: PlacedName[];
  /** The assignments to package-level variables outside `init` and the tests. */
  writtenGlobals: PlacedName[];
  /** The calls of their methods. */
  calledGlobals: PlacedName[];
}

export interface RecordedPackage {
  /** Why the package cannot be recorded, or "". The other keys then do not count. */
  problem: string;
  /** The files that have changed, by name. */
  edited: Record<string, string>;
  /** What the recorder needs the package to declare besides. */
  declarations: string[];
  /** The names of the files that are neither the lab's tester nor its Persister. */
  ownFiles: string[];
  /** Those of all its structs. */
  fieldNames: string[];
  isRaft: boolean;
  /** Whether a tester or a service in it calls `CondInstallSnapshot`. */
  callsCondInstall: boolean;
}

/** The core's site, with what it takes to read the site's facts. */
export interface GoSite extends Site {
  /** The names of the values that it reports, and of those that a function reports at its end. */
  names?: string[];
  namesAtEnd?: string[];
  /** A test inside `!(…)` reports the opposite of its `text`. */
  isNegated?: boolean;
  /** Such a loop reports each iteration as true. */
  hasNoCondition?: boolean;
  /** The statement reports before its tests do. */
  reportsFirst?: boolean;
  /** The RPC handlers that it names in a string. */
  handlers?: string[];
}

export interface ProbedPackage {
  /** The files that have changed, by name. */
  edited: Record<string, string>;
  sites: GoSite[];
  ownFiles: string[];
}

/** One declaration at the top level of a file. */
export interface Declaration {
  /** Its name, if it is a function without a receiver. */
  function?: string;
  /** Its name, if it is a method. */
  method?: string;
  isEmpty?: boolean;
  /** Whether it never mentions its first parameter. */
  ignoresArgument?: boolean;
  /** Whether it assigns to a field or an element, or uses a channel. */
  hasEffect?: boolean;
  /** The functions and methods that it calls, without their receivers or packages. */
  calls?: string[];
  /** The names after a dot. */
  members?: string[];
  /** The types of its composite literals. */
  literals?: string[];
}

/** Empty if a file has a syntax error. */
export interface PackageOutline {
  imports: string[];
  declarations: Declaration[];
}

/** The names of the Persister's fields. */
export interface PersisterFields {
  state: string;
  /** May be "". */
  snapshot: string;
  /** Those that a solution has added, and those of them that a restart keeps. */
  added: string[];
  kept: string[];
  /** Whether there is a `MakePersister` without parameters. */
  hasMaker: boolean;
}

export interface PreparedPackage {
  name: string;
  /** The parser's first error in each file, or an import that `Make` lacks. The other keys then do not count. */
  syntaxErrors: Record<string, string>;
  /** By name. The tester's files and those for other systems are missing. */
  files: Record<string, PreparedFile>;
  imports: string[];
  /** The names of the fields of each struct, with "" for an embedded one. */
  structs: Record<string, string[]>;
  /** Whether `system` has chosen other files than Go would for WebAssembly. */
  dependsOnSystem: boolean;
  make: Constructor | null;
  persister: PersisterFields | null;
  /** Whether the Raft refers to the tester's `config`. */
  usesConfig: boolean;
  /** Whether the lab's tester calls `CondInstallSnapshot`. */
  callsCondInstall: boolean;
  /** Whether the package has a `command.(int)` that would panic on a string. */
  castsCommandToInt: boolean;
  /** Whether a Raft below a service has the lab's `Snapshot(index, snapshot)`. */
  hasSnapshot: boolean;
  simulated?: SimulatedPackage;
  recorded?: RecordedPackage;
  outline?: PackageOutline;
  probed?: ProbedPackage;
}
