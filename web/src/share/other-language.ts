/**
 * Recognizes a submission to CS 3700 that is written in neither Python nor JavaScript. Its folder nearly always has
 * a script or two, such as the CS 3700 grader, and starting one of those as the replica would give a false verdict.
 */

const EXTENSIONS: Record<string, RegExp> = {
  Java: /\.java$/,
  Go: /\.go$/,
  'C++': /\.(cpp|cc|cxx|hpp)$/,
  C: /\.[ch]$/,
  'C#': /\.cs$/,
  TypeScript: /(?<!\.d)\.[cm]?tsx?$/,
  Rust: /\.rs$/,
  Kotlin: /\.kt$/,
  Scala: /\.scala$/,
  Ruby: /\.rb$/,
  Racket: /\.rkt$/,
  Clojure: /\.clj$/,
  Haskell: /\.hs$/,
  OCaml: /\.ml$/,
  Elixir: /\.exs?$/,
  Erlang: /\.erl$/,
  Swift: /\.swift$/,
  Zig: /\.zig$/,
};

/** The language of a source file that we cannot run. */
export const languageOfFile = (path: string): string | undefined =>
  Object.keys(EXTENSIONS).find((language) => EXTENSIONS[language]!.test(path));

/** The file that CS 3700 starts, such as `3700kvstore`. */
export const isLauncher = (path: string): boolean => /(^|\/)\d*kvstore$/i.test(path);

/**
 * The CS 3700 grader and its test runner start other processes, and so does a launcher in Python. A replica has no
 * reason to. The grader binds sockets like a replica, but only it names the file to start.
 */
export function startsPrograms(text: string): boolean {
  const spawns = /\bsubprocess\.(Popen|run|call|check_\w+)\(|\bPopen\(|\bos\.(system|exec\w+)\(/.test(text);
  return (
    spawns &&
    (/['"]\.\/\d*kvstore['"]/.test(text) || !/\bsocket\b|\bServer\b|^from \w+ import .*Replica/m.test(text))
  );
}

/** Whether a script speaks the CS 3700 protocol, or builds on our starter code. */
export const isReplica = (text: string): boolean =>
  !startsPrograms(text) &&
  (/\bclass \w+( extends Server\b|\(Server\))/.test(text) ||
    (/FFFF/i.test(text) && /['"](hello|redirect)['"]/.test(text)));

/** A file's path, and as much of its text as it takes to recognize it. */
export interface Sample {
  path: string;
  text: string;
  /** Whether it is Python or JavaScript. */
  isScript: boolean;
}

/** The language of a folder's replica, if that is one we cannot run. */
export function otherLanguageOf(files: readonly Sample[]): string | undefined {
  const foreign = files.filter(({ path }) => languageOfFile(path) !== undefined);
  if (foreign.length === 0) return undefined;
  const sizes = new Map<string, number>();
  for (const { path, text } of foreign) {
    const language = languageOfFile(path)!;
    sizes.set(language, (sizes.get(language) ?? 0) + text.length);
  }
  // C++ keeps its headers in .h files too.
  if (sizes.has('C++')) sizes.delete('C');
  const [[language]] = [...sizes].sort((one, other) => other[1] - one[1]) as [[string, number]];

  const launcher = files.find(({ path }) => isLauncher(path));
  if (launcher && !launcher.isScript && !/python|\.py\b/.test(launcher.text)) return language;
  const scripts = files.filter(({ isScript, text }) => isScript && !startsPrograms(text));
  // CS 3700's starter code is in Python, and often stays behind. It redirects no client.
  const redirects = ({ text }: Sample): boolean => /redirect/i.test(text);
  if (foreign.some(redirects) && !scripts.some(redirects)) return language;
  const mayBeReplica = ({ path, text }: Sample): boolean =>
    isLauncher(path) || isReplica(text) || /\bsocket\b/.test(text);
  return scripts.some(mayBeReplica) ? undefined : language;
}
