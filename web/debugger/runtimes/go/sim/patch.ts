/** Edits of Go source text. None adds a line, so stack traces keep their line numbers. */

/** Returns the edited text, or null if the text lacks the place to edit. */
export type Patch = (text: string) => string | null;

/** Replaces every occurrence. In `to`, `$&` stands for `from`. */
export function replace(from: string, to: string): Patch {
  return (text) => (text.includes(from) ? text.replaceAll(from, to) : null);
}

/** The same, for the first occurrence only. */
export function replaceFirst(from: string, to: string): Patch {
  return (text) => (text.includes(from) ? text.replace(from, to) : null);
}

/** Puts statements at the start of a function. `name` is what stands between "func " and the parameters. */
export function begin(name: string, statements: string): Patch {
  return (text) => {
    const start = text.indexOf(`\nfunc ${name}(`);
    if (start < 0) return null;
    // A space before the brace tells the body from a type such as `interface{}`.
    const body = text.indexOf(' {', start) + ' {'.length;
    return `${text.slice(0, body)} ${statements};${text.slice(body)}`;
  };
}

/** Adds imports, such as `simruntime "runtime"`, to the line of the package clause. */
export function addImports(...specs: string[]): Patch {
  const clause = /^package \w+/m;
  return (text) => (clause.test(text) ? text.replace(clause, `$&; import (${specs.join('; ')})`) : null);
}

export function applyPatches(text: string, patches: Patch[]): string | null {
  let patched: string | null = text;
  for (const patch of patches) {
    patched = patch(patched);
    if (patched === null) return null;
  }
  return patched;
}
