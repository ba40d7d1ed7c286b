/** Exports the run as text for other programs. */
import type { JournalFormat } from '../engine/protocol/find-protocol';
import { download } from '../ui/download';
import { inquire } from '../state/inquiries/inquire';
import { pause } from '../state/run/run';
import { fileOf } from './picture';
import { ExportError, type Pace } from './work';

/** Max characters that the page exports. Longer traces need the command line. */
const MAX_CHARACTERS = 200_000_000;

/** The regular expression that ShiViz parses the log with. `crate/sim/src/trace/shiviz.rs` writes it as line 1. */
export const SHIVIZ_PATTERN = String.raw`(?<host>\S*) (?<clock>{.*}) (?<ms>\S*)\n(?<event>.*)`;

const FILES = {
  ndjson: { ending: 'trace.ndjson', type: 'application/x-ndjson' },
  shiviz: { ending: 'shiviz.log', type: 'text/plain' },
} as const;

/** Saves the journal up to the current time, and returns the file name. */
export async function saveJournal(
  format: JournalFormat,
  pace: Pace,
  max = MAX_CHARACTERS,
): Promise<string | ExportError> {
  pause();
  const parts: string[] = [];
  let length = 0;
  for (let journal = 0; ;) {
    const answer = await inquire({ ask: 'journal', format, journal });
    if (pace.stop.aborted) return new ExportError('The export was stopped.');
    if (answer?.ask !== 'journal') return new ExportError('The trace cannot be written now. Try again.');
    // Another run has replaced the one being exported.
    if (journal !== 0 && journal !== answer.journal)
      return new ExportError('The run changed during the export.');
    journal = answer.journal;
    parts.push(answer.text);
    length += answer.text.length;
    pace.at(answer.share);
    if (length > max) {
      return new ExportError(
        `The trace exceeds the page’s limit of ${max.toLocaleString('en')} characters. Save the run, and use: raft-playground trace RUN --format ${format}`,
      );
    }
    if (answer.done) break;
  }
  const { ending, type } = FILES[format];
  const name = fileOf(ending);
  download(name, type, new Blob(parts));
  return name;
}
