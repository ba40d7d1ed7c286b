/** An answer of `show`, for a terminal or a pipe. */
import { basename } from 'node:path';
import type { AnswerEvent, RunAnswer, WalkRow } from '../../core/pkg/raft_debugger.js';
import { plain } from '../../../cli/output';
import { excerptText, notedRow, placeText, type Printing } from '../search/bug-text';
import { padded, widthOf, type Terminal } from '../../../cli/terminal';
import { nextText } from './next-text';

const MAX_INDENT = 8;

export function answerText(answer: RunAnswer, printing: Printing): string {
  const { terminal } = printing;
  const { summary, walk, excerpts, heading, events, table, waits, leftOut, next } = answer;
  const waitRows = waits.map(({ place, text }) => `${placeText(place, printing)}: ${text}`);

  const blocks = [
    terminal.paragraph(summary, { colour: 'bold' }) +
      walkText(walk, printing) +
      excerpts.map((excerpt) => excerptText(excerpt, printing, excerpt.intro !== undefined)).join('') +
      tableText(table, terminal),
    titled(heading, eventsText(events, terminal), terminal),
    titled('Where they wait', terminal.paragraphs(waitRows, { lead: '  ', hang: 4 }), terminal),
    terminal.paragraphs(leftOut, { colour: 'dim' }) + nextText(next, printing),
  ];
  return blocks.filter((block) => block !== '').join('\n');
}

function titled(heading: string, rows: string, terminal: Terminal): string {
  return heading === '' || rows === '' ? rows : terminal.paragraph(`${heading}:`) + rows;
}

function walkText(walk: WalkRow[], { terminal, pathOf }: Printing): string {
  const digits = String(Math.max(0, ...walk.map(({ place }) => place?.line ?? 0))).length;
  let file: string | undefined;
  let all = '';

  for (const { place, depth, text, note } of walk) {
    if (place && place.file !== file) {
      ({ file } = place);
      all += terminal.paragraph(pathOf(file), { lead: '  --> ', leadColour: 'blue' });
    }

    const margin = `  ${String(place?.line ?? '').padStart(digits)} |  `;
    const code = '  '.repeat(Math.min(depth, MAX_INDENT)) + (place ? text : `… ${text}`);
    all += notedRow({ margin, code, note, colour: place ? undefined : 'dim' }, terminal);
  }
  return all;
}

function eventsText(events: AnswerEvent[], terminal: Terminal): string {
  const leads = aligned(
    events.map(({ when }) => [`${(when.at / 1e6).toFixed(3).padStart(6)} s`, when.replica, `@${when.step}`]),
  );

  const rows = events.map(({ when, text, place }, nth) => {
    const line = place ? ` (${basename(place.file)}:${place.line})` : '';
    const row = terminal.paragraph(text + line, { lead: `  ${leads[nth]!}  `, hang: 6, leadColour: 'blue' });

    // Several events of one step share its message.
    if (when.message === undefined || events[nth + 1]?.when.step === when.step) return row;
    return row + terminal.paragraph(`with ${when.message}`, { lead: ' '.repeat(6), colour: 'dim' });
  });
  return rows.join('');
}

function tableText(table: string[][], terminal: Terminal): string {
  const rows = aligned(table).map((row, nth) =>
    terminal.paint(nth === 0 ? 'blue' : undefined, row.trimEnd()),
  );
  return rows.map((row) => `  ${row}\n`).join('');
}

function aligned(table: string[][]): string[] {
  const rows = table.map((row) => row.map(plain));
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]!))));
  return rows.map((row) => row.map((cell, column) => padded(cell, widths[column]!)).join('  '));
}
