/** How `search` prints what it has found and reads it back, in any language. */
import type {
  FindingReport,
  NextQuestion,
  ObstacleReport,
  SearchVerdict,
} from '../../core/pkg/raft_debugger.js';
import { variablesIn } from '../../../src/engine/playback/variables';
import { foundIn, type FoundSchedule } from '../../grading/found-schedule';
import { actionLinesOf, type ProgramBug, type ProgramResult } from '../../grading/search-program';
import { fullReportOf } from '../../grading/full-report';
import type { Line } from '../../../src/grading/report';
import { ALSO_AT, blamedPlace, placeWithCallers } from '../../grading/report';
import type { Program } from '../../../src/files/program';
import type { Descriptor } from '../../protocols/descriptor';
import { protocolOf } from '../../protocols/protocols';
import { LARGEST_PROGRAM_FILE } from '../../../src/share/format';
import { readProgramFile } from '../../../src/share/shared-program';
import { readText } from '../../../cli/files';
import { aboutInvariant } from '../../../cli/invariants';
import { plain } from '../../../cli/output';
import { Failure } from '../../../cli/status';
import { Terminal } from '../../../cli/terminal';
import { briefOfBug, briefText } from '../check/brief';
import { bugText, placeText, type Printing } from './bug-text';

/** A bug in a scenario of our own replicas. */
export function reportText(head: string, lines: Line[]): string {
  const terminal = new Terminal();
  const actionLines = lines.map(({ at, text, finding }) =>
    terminal.paragraph(finding ? `${finding.name}: ${text}` : text, {
      lead: `${String(at / 1000).padStart(9)} ms  `,
      colour: finding && 'red',
    }),
  );
  const about = lines.flatMap(({ finding }) => (finding ? aboutInvariant(finding.name) : []));
  return terminal.paragraph(head) + actionLines.join('') + terminal.paragraphs(about);
}

/** The reports of all bugs or `only` of that number, each with an empty line after it. */
export function bugsText(
  bugs: ProgramBug[],
  { files, go }: Program,
  printing: Printing,
  only?: number,
  questions?: { bug: number; next: NextQuestion[] },
): string {
  const numbered = ({ found, later, otherPlaces = [] }: ProgramBug, nth: number): string => {
    if (only !== undefined && only !== nth + 1) return '';
    const report = fullReportOf(found, files)!;
    const places = otherPlaces.map((place) => `${ALSO_AT} ${placeText(place, printing)}.`);
    const shown = { ...report, notes: [...places, ...report.notes] };
    if (questions?.bug === nth + 1) shown.next = questions.next;

    // Go's reports are long, so each begins with its answer.
    const brief = go ? `${briefText(briefOfBug(shown, printing.pathOf), printing.terminal)}\n` : '';
    return `${brief}${bugText(`bug ${nth + 1} of ${bugs.length}`, shown, later, printing)}\n`;
  };
  return bugs.map(numbered).join('');
}

/** Without `isVerbose`, the notes on variables and rules take two lines. */
export function notesOf({ notes, details, summary }: ProgramResult, isVerbose: boolean): string[] {
  if (isVerbose || summary.length === 0) return notes;
  const others = notes.filter((note) => !details.includes(note));
  return [...others, ...summary.with(-1, `${summary.at(-1)!} Use --verbose for details.`)];
}

const findingAsJson = ({ rule, name, replica, at, text, place, also, goroutines, layer }: FindingReport) => ({
  ...{ rule: rule ?? null, name, replica: replica ?? null, at, text },
  places: (place ? [place, ...(place.callers ?? [])] : []).map((one) => ({ ...one, callers: undefined })),
  ...(also && { also: { text: also[0], ...also[1] } }),
  ...(goroutines && { goroutines }),
  ...(layer && { layer }),
});

const bugAsJson = ({
  found: { fault, harm, inTests, ...schedule },
  later,
  trigger,
  otherPlaces = [],
}: ProgramBug) => ({
  ...findingAsJson(fault),
  harm: harm ? findingAsJson(harm) : null,
  later: later.map(({ rule, name, text }) => ({ rule: rule ?? null, name, text })),
  schedule: { ...schedule, evidence: undefined },
  ...(fault.blamesAlso && { blamed: { ...blamedPlace(fault)!, callers: undefined } }),
  inTests,
  trigger,
  otherPlaces: otherPlaces.map((place) => ({ ...place, callers: undefined })),
});

/** A program that could not be read or built, or whose search was stopped. */
export interface Unsearched {
  result: Extract<SearchVerdict, 'does not compile' | 'not tried'>;
  error: string;
}

export const obstacleText = ({ text, place }: ObstacleReport): string =>
  place ? `${text} (${placeWithCallers(place)})` : text;

export function asJson(outcome: ProgramResult | Unsearched) {
  if ('error' in outcome)
    return { result: outcome.result, found: false, complete: false, error: outcome.error };
  const { result, obstacle, found, isComplete, notes, rules, rulesOff, variables, faults } = outcome;
  const { tried, aimed, limited, missed, part, simulated } = outcome;
  const findings = outcome.bugs.map(bugAsJson);
  return {
    result,
    found: found !== null,
    ...(obstacle && { error: obstacleText(obstacle), obstacle }),
    ...findings[0],
    findings,
    ...(outcome.isAnotherBug && { anotherBug: true }),
    ...{ rules, rulesOff, variables, faults, tried, aimed, limited, missed, complete: isComplete, notes },
    ...(outcome.tooSlow.length > 0 && { tooSlow: outcome.tooSlow }),
    ...(part && { part, simulated }),
  };
}

/** What the file of `--again` holds. */
export interface SavedSchedule {
  found: FoundSchedule;
  variables: Record<string, string>;
}

export async function scheduleIn(file: string, protocol: Descriptor): Promise<SavedSchedule> {
  const read = readProgramFile(await readText(file, LARGEST_PROGRAM_FILE));
  if (!('files' in read)) throw new Failure(`${file}: ${read.place}: ${read.message}`);
  const found = foundIn(read);
  if (found === null) throw new Failure(`${file} holds no found schedule: search --out writes one`);
  if (protocolOf(found) !== protocol)
    throw new Failure(
      `${file} contains a schedule for ${protocolOf(found).programName}, not for this kind of program`,
    );
  const lines = actionLinesOf(found);
  if ('place' in lines) throw new Failure(plain(`${file}: ${lines.place}: ${lines.message}`));
  return { found, variables: variablesIn(read.meanings) };
}
