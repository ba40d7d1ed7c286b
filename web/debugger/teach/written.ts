/** Picks the lines of a submission that the student wrote, by comparing it with the starter of its step. */
import { methodLinesOf } from '../../src/grading/steps';
import type { Language } from '../../src/files/program';

export const linesOf = (code: string): string[] => code.replace(/\r\n?/g, '\n').trimEnd().split('\n');

/**
 * The numbers of the lines to show, from 1: each method that differs from the starter, has a TODO or has a marked line,
 * and other lines that are new or marked. Empty if there are none.
 */
export function writtenLines(code: string, starter: string, language: Language, marked: number[]): number[] {
  const [lines, given] = [linesOf(code), linesOf(starter)];
  const methodsIn = (all: string[]) =>
    methodLinesOf(`${all.join('\n')}\n`, language).map((method) => ({
      ...method,
      text: all.slice(method.first - 1, method.last).join('\n'),
    }));
  const unchanged = new Set(methodsIn(given).map(({ text }) => text));
  const own = methodsIn(lines).filter(
    ({ text, first, last }) =>
      !unchanged.has(text) || text.includes('TODO') || marked.some((line) => first <= line && line <= last),
  );
  const known = new Set(['', ...given.map((line) => line.trim())]);
  return lines.flatMap((text, nth) => {
    const line = nth + 1;
    const isInOwn = own.some(({ first, last }) => first <= line && line <= last);
    return isInOwn || marked.includes(line) || !known.has(text.trim()) ? [line] : [];
  });
}
