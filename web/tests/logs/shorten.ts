/** Keeps the samples small. No line is changed. */

/** Of a warning that repeats, this many are kept at each end. */
const REPEATS = 8;
const MAX_LINES = 300;

const shapeOf = (line: string) =>
  /"level":"(?:warn|error)"|\[(?:WARN|ERROR)\]/.test(line) ? line.replace(/\b\d+|\d+Z/g, '') : undefined;

export function shortened(log: string): string {
  const lines = log.trimEnd().split('\n');
  const shapes = lines.map(shapeOf);
  const count = (shape: string, from: number, to?: number) =>
    shapes.slice(from, to).filter((other) => other === shape).length;
  const selected = lines.filter((_, i) => {
    const shape = shapes[i];
    return shape === undefined || count(shape, 0, i) < REPEATS || count(shape, i + 1) < REPEATS;
  });
  return `${selected.slice(0, MAX_LINES).join('\n')}\n`;
}
