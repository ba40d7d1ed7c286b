/** Reads a probed step: where a line is in it, and the values after each line. */
import type { SourceLocation } from '../../../src/engine/playback/events';
import { fieldsOf } from '../../../src/engine/playback/messages';
import type { Origin } from '../../../src/engine/playback/origins';
import { apply, type Variables } from '../../../src/engine/playback/variables';
import type { Line, ProbedStep } from '../../runtimes/probe';

export interface Position {
  step: number;
  line: number;
}

export const holds = ({ place, last }: Line, { file, line }: SourceLocation): boolean =>
  place.file === file && place.line <= line && line <= last;

export const sendsOf = ({ lines, sends }: ProbedStep, line: number): string[] =>
  sends.slice(lines[line - 1]?.sent ?? 0, lines[line]!.sent);

/** Where an origin's line ran, or the call that led there. A line may run many times, so what it did decides. */
export function positionOf(
  steps: ProbedStep[],
  { place, step: did }: Origin,
  caller?: SourceLocation,
): Position | undefined {
  const all = steps.flatMap(({ lines }, step) =>
    lines.flatMap((one, line) => (holds(one, place) ? { step, line } : [])),
  );
  const position =
    all.find(
      ({ step, line }) => did.sends !== undefined && sendsOf(steps[step]!, line).includes(did.sends),
    ) ??
    all.findLast(({ step, line }) =>
      steps[step]!.lines[line]!.changes.some(({ name }) => name === did.changes),
    ) ??
    all.at(-1);
  if (position === undefined || caller === undefined) return position;
  const line = steps[position.step]!.lines.slice(0, position.line).findLastIndex((one) => holds(one, caller));
  return line < 0 ? undefined : { ...position, line };
}

export function valuesAfter({ before, lines }: ProbedStep, line: number) {
  const { call, locals } = lines[line]!;
  const variables: Variables = new Map();
  for (const change of [...before, ...lines.slice(0, line + 1).flatMap(({ changes }) => changes)])
    apply(variables, change);
  const earlier = lines.slice(0, line).findLast((one) => one.call === call);
  const old = new Map(earlier?.locals ?? locals);
  return {
    variables,
    locals: locals.map(([name, text]) => ({ name, text, isChanged: old.get(name) !== text })),
  };
}

function messageName(datagram: string, preposition: string, field: 'src' | 'dst'): string {
  const { type, [field]: other } = fieldsOf(datagram);
  const name = typeof type === 'string' ? type : 'a message';
  return typeof other === 'string' ? `${name} ${preposition} ${other}` : name;
}

/** What began a step: "receives RequestVote from 0001". */
export const causeOf = ({ received, isFirst }: ProbedStep): string =>
  received !== null ? `receives ${messageName(received, 'from', 'src')}` : isFirst ? 'starts' : 'wakes up';

const MAX_ITEMS = 3;

/** What a line did to the variables and the network: "term = 2", "sends ok to C1". */
export function effectsOf(step: ProbedStep, line: number): string[] {
  const changes = step.lines[line]!.changes.flatMap(({ name, text, size, items = [] }) => {
    if (text === null) return `removes ${name}`;
    if (size === undefined) return `${name} = ${text}`;
    if (items.length === 0 || items.length > MAX_ITEMS)
      return `${name} now has ${size} ${size === 1 ? 'item' : 'items'}`;
    return items.map(([key, item]) =>
      item === null ? `removes ${name}[${key}]` : `${name}[${key}] = ${item}`,
    );
  });
  return [
    ...changes,
    ...sendsOf(step, line).map((datagram) => `sends ${messageName(datagram, 'to', 'dst')}`),
  ];
}
