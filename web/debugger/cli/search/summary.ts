/** The end of a search's output: a line for each bug, and the command that prints the reports that were left out. */
import type { SourceLocation } from '../../../src/engine/playback/events';
import { blamedPlace, placeWithCallers } from '../../grading/report';
import type { ProgramBug } from '../../grading/search-program';
import { plain } from '../../../cli/output';
import { programCall, quoted } from '../../../cli/shell';
import type { Printing } from './bug-text';
import type { SearchValues } from './options';

export function summaryText(bugs: readonly ProgramBug[], printing: Printing): string {
  const head = bugs.length === 1 ? 'Found 1 bug:' : `Found ${bugs.length} bugs, the most likely first:`;
  const lines = bugs.map((bug, nth) =>
    printing.terminal.paragraph(summaryLine(bug, printing), { lead: `  ${nth + 1}. `, leadColour: 'red' }),
  );
  return printing.terminal.paragraph(head, { colour: 'bold' }) + lines.join('');
}

function summaryLine(
  { found: { fault }, otherPlaces = [], trigger }: ProgramBug,
  { pathOf }: Printing,
): string {
  const placeText = (place: SourceLocation): string => {
    // A line in a helper says little without its caller.
    const frames = [place, ...(place.callers ?? []).slice(0, 1)];
    const [own = place, ...callers] = frames.map((frame) => ({ ...frame, file: pathOf(frame.file) }));
    return placeWithCallers({ ...own, callers });
  };
  const places = [blamedPlace(fault) ?? [], otherPlaces].flat().map(placeText);
  const where = places.length > 0 ? ` at ${places.join(' and ')}` : '';
  return `${fault.name}${where}.${trigger ? ` ${trigger.text}` : ''}`;
}

/** These only say what to do with a result. */
const OF_OUTPUT = new Set(['bug', 'all', 'out', 'csv-file']);

/** The command that prints bug number `bug` of the same search. */
export function commandForBug(bug: number, path: string, values: SearchValues): string {
  const options = Object.entries(values).flatMap(([name, given]) => {
    if (OF_OUTPUT.has(name) || given === false) return [];
    if (given === true) return [`--${name}`];
    return [given].flat().flatMap((one) => [`--${name}`, quoted(one)]);
  });
  const operand = quoted(path.startsWith('-') ? `./${path}` : path);
  return plain([programCall(), 'search', operand, ...options, `--bug ${bug}`].join(' '));
}
