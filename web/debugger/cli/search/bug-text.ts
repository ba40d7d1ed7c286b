/** The report of a bug in a program, for a terminal or a pipe. */
import type { EventKind, Excerpt, LogTable, ReportEvent, Story } from '../../core/pkg/raft_debugger.js';
import type { SourceLocation } from '../../../src/engine/playback/events';
import { countText, followsGap, hasEntries, LOGS_LEGEND, type ShownReport } from '../../grading/full-report';
import { MAY_FOLLOW, placeWithCallers } from '../../grading/report';
import { plain } from '../../../cli/output';
import { nextText } from '../show/next-text';
import { padded, widthOf, withoutTabs, type Colour, type Terminal } from '../../../cli/terminal';
import { manualLink } from '../../../cli/paths';

export interface Printing {
  terminal: Terminal;
  /** The path of one of the program's files. */
  pathOf: (file: string) => string;
  isVerbose: boolean;
}

const COLOURS: Partial<Record<EventKind, Colour>> = {
  cause: 'red',
  bug: 'red',
  consequence: 'yellow',
  action: 'bold',
};

const INDENTED = { lead: '  ' };

/** `later` are the findings that came after this bug in any schedule. */
export function bugText(
  number: string,
  report: ShownReport,
  later: { name: string; text: string }[],
  printing: Printing,
): string {
  const { terminal, isVerbose } = printing;
  const { title, headline, excerpts, facts, goroutines, rule, manual, cluster, events, logs, notes } = report;
  const waits = goroutines.map(
    ({ state, place }) => `A goroutine is blocked in ${state} at ${placeText(place, printing)}`,
  );
  const eventText = ({ at, kind, text }: ReportEvent): string =>
    terminal.paragraph(text, {
      ...{ lead: `${(at / 1000).toFixed(3).padStart(11)} ms  `, leadColour: 'dim', colour: COLOURS[kind] },
    });
  const eventLines = events.map(eventText);
  const storyText = ({ heading, lines }: Story): string =>
    terminal.paragraph(`${heading}:`, INDENTED) + lines.map(eventText).join('');
  const story = report.story ? `\n${storyText(report.story)}` : '';
  const path = report.path
    ? `\n${storyText(report.path)}${terminal.paragraphs(report.path.notes, { ...INDENTED, colour: 'dim' })}`
    : '';
  // An intro brings its own empty line.
  const gap = report.story && excerpts[0]?.intro === undefined ? '\n' : '';

  const followers = isVerbose
    ? [MAY_FOLLOW, ...later.map(({ name, text }) => `${name}: ${text}`)]
    : [`${MAY_FOLLOW} ${later.map(({ name }) => name).join('; ')}.`];
  return [
    terminal.paragraph(headline, {
      lead: `${number}, ${title}: `,
      hang: 2,
      leadColour: 'red',
      colour: 'bold',
    }) +
      (report.link === undefined ? '' : terminal.paragraph(report.link, INDENTED)) +
      story +
      path +
      gap +
      excerpts.map((excerpt) => excerptText(excerpt, printing)).join('') +
      terminal.paragraphs([...facts, ...waits], INDENTED),
    (rule === undefined ? '' : terminal.paragraph(rule, { ...INDENTED, colour: 'green' })) +
      terminal.paragraph(`More in the manual: ${manualLink(manual)}`, INDENTED),
    eventLines.length > 0
      ? terminal.paragraph(`What happened, with ${cluster}`, INDENTED) + eventLines.join('')
      : '',
    logs ? logsText(logs, terminal) : '',
    terminal.paragraphs([...notes, ...(later.length > 0 ? followers : [])], INDENTED),
    nextText(report.next ?? [], printing),
  ]
    .filter((part) => part !== '')
    .join('\n');
}

export function placeText(place: SourceLocation, { pathOf }: Printing): string {
  const onDisk = (one: SourceLocation): SourceLocation => ({ ...one, file: pathOf(one.file) });
  return placeWithCallers({ ...onDisk(place), callers: (place.callers ?? []).map(onDisk) });
}

export function excerptText(
  { intro, place, lines, label, facts, sentAt, role }: Excerpt,
  printing: Printing,
  marksLine = true,
): string {
  const { terminal } = printing;
  const digits = String(lines.at(-1)?.number ?? '').length;
  const countWidth = Math.max(
    0,
    ...lines.map((line) => (line.count === undefined ? 0 : countText(line).length + 2)),
  );
  const margin = (number: number | '', count = ''): string =>
    `${count.padStart(countWidth)}  ${String(number).padStart(digits)} |  `;
  const origin = sentAt ? [`The message was sent at ${placeText(sentAt, printing)}`] : [];

  const rows = lines.map((line, nth) => {
    const { number, note = '' } = line;
    const code = plain(withoutTabs(line.text));
    const isMarked = marksLine && role !== 'context' && number === place.line;

    const hasGap = marksLine && followsGap(lines, nth);
    const gap = hasGap ? `${terminal.paint('blue', '…'.padStart(countWidth + digits + 2))}\n` : '';
    const underline = isMarked ? markText(margin(''), code, label, terminal) : '';
    const colour = isMarked ? 'bold' : undefined;
    return (
      gap + notedRow({ margin: margin(number, countText(line)), code, note, colour }, terminal, underline)
    );
  });
  return (
    (intro === undefined ? '' : `\n${terminal.paragraph(intro, INDENTED)}`) +
    terminal.paragraph(placeText(place, printing), { lead: '  --> ', leadColour: 'blue' }) +
    (rows.join('') || terminal.paragraphs(label === undefined ? [] : [label], { lead: '      ' })) +
    terminal.paragraphs([...facts, ...origin], { ...INDENTED, hang: 4 })
  );
}

/** A line of code with what a replay has seen there: beside it if that fits, and otherwise below. */
export function notedRow(
  { margin, code, note, colour }: { margin: string; code: string; note: string; colour: Colour | undefined },
  terminal: Terminal,
  underline = '',
): string {
  const row = (terminal.paint('blue', margin) + terminal.paint(colour, code)).trimEnd();
  if (note === '') return `${row}\n${underline}`;

  const beside = `  » ${note}`;
  if (terminal.fits(widthOf(margin + code + beside)))
    return `${row}${terminal.paint('yellow', beside)}\n${underline}`;

  const lead = margin.replace(/[^|]/g, ' ') + ' '.repeat(code.length - code.trimStart().length);
  return `${row}\n${underline}${terminal.paragraph(`» ${note}`, { lead, leadColour: 'blue', colour: 'yellow' })}`;
}

/** The carets under a line, and what it did: beside them if that fits, and otherwise below. */
function markText(margin: string, code: string, label: string | undefined, terminal: Terminal): string {
  const indent = ' '.repeat(widthOf(code) - widthOf(code.trimStart()));
  const carets = indent + '^'.repeat(widthOf(code.trim()));
  const row = (text: string): string => `${terminal.paint('blue', margin)}${terminal.paint('red', text)}\n`;
  if (label === undefined) return row(carets);
  const length = margin.length + carets.length + 1 + widthOf(label);
  if (length <= 120 && terminal.fits(length)) return row(`${carets} ${label}`);
  return (
    row(carets) + terminal.paragraph(label, { lead: margin + indent, leadColour: 'blue', colour: 'red' })
  );
}

function logsText(table: LogTable, terminal: Terminal): string {
  const { head, rows, marked } = table;
  const all = [head, ...rows].map((row) => row.map(plain));
  const widths = head.map((_, column) => Math.max(...all.map((row) => widthOf(row[column] ?? ''))));
  const rowText = (row: string[], nth: number): string => {
    const colourOf = (column: number) => (marked.includes(column) ? 'yellow' : nth === 0 ? 'dim' : undefined);
    const cells = row.map(
      (cell, column) =>
        terminal.paint(colourOf(column), cell) + padded(cell, widths[column] ?? 0).slice(cell.length),
    );
    return `    ${cells.join('  ').trimEnd()}\n`;
  };
  const legend = hasEntries(table) ? ` ${LOGS_LEGEND}` : '';
  return (
    terminal.paragraph(`All replicas at the moment of the bug.${legend}`, INDENTED) +
    all.map(rowText).join('')
  );
}
