/** The pattern of `go test -run`: alternatives at the top level, and in each a regular expression per level of subtests. */
import { RE2JS } from 're2js';
import { Failure } from '../../../cli/status';

export interface SelectedTest {
  name: string;
  /** What follows `^name$/` in a pattern that selects the same subtests. Absent if all of them run. */
  subtests?: string;
}

/** Returns the tests that the pattern selects, in their order. */
export type Selector = (tests: readonly string[]) => SelectedTest[];

export function selectorOf(pattern: string): Selector {
  const alternatives = alternativesOf(pattern).map((levels) => ({
    top: levels.map((level) => compiled(level, pattern))[0]!,
    below: levels.slice(1),
  }));
  return (tests) =>
    tests.flatMap((name) => {
      const matching = alternatives.filter(({ top }) => top.matcher(name).find());
      if (matching.length === 0) return [];
      if (matching.some(({ below }) => below.length === 0)) return [{ name }];
      return [{ name, subtests: matching.map(({ below }) => below.join('/')).join(`|^${name}$/`) }];
    });
}

/** A pattern for just this test. It has anchors only if it needs them, since shells need quotes for those. */
export function patternFor({ name, subtests }: SelectedTest, all: readonly string[]): string {
  const isAmbiguous = all.some((other) => other !== name && other.includes(name));
  const top = isAmbiguous ? `^${name}$` : name;
  return subtests === undefined ? top : `${top}/${subtests}`;
}

function compiled(level: string, pattern: string): RE2JS {
  try {
    // Go replaces the spaces in names and in patterns with underscores.
    return RE2JS.compile(level.replace(/\s/g, '_'));
  } catch (failure) {
    const reason = (failure as Error).message.replace(/^error parsing regexp: /, '');
    throw new Failure(`--run is "${pattern}", which is not a valid Go regular expression: ${reason}`);
  }
}

/** Like Go, this splits at `|` and `/` only outside of brackets and parentheses. */
function alternativesOf(pattern: string): string[][] {
  const alternatives: string[][] = [[]];
  let brackets = 0;
  let parentheses = 0;
  let start = 0;
  for (let at = 0; at < pattern.length; at++) {
    const character = pattern[at];
    if (character === '\\') at++;
    else if (character === '[') brackets++;
    else if (character === ']') brackets = Math.max(0, brackets - 1);
    else if (brackets > 0) continue;
    else if (character === '(') parentheses++;
    else if (character === ')') parentheses--;
    else if (parentheses === 0 && (character === '/' || character === '|')) {
      alternatives.at(-1)!.push(pattern.slice(start, at));
      if (character === '|') alternatives.push([]);
      start = at + 1;
    }
  }
  alternatives.at(-1)!.push(pattern.slice(start));
  return alternatives;
}
