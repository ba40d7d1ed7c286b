/** Adds a replay's counts and blocking conditions to a bug: for `check`, `search` and the page. */
import type { Excerpt, NextQuestion, ReportFacts } from '../../core/pkg/raft_debugger.js';
import { extendEvidence, readEvidence } from '../../runtimes/replay/evidence';
import type { RunTrace } from '../../runtimes/replay/trace';
import type { Runner } from '../../runtimes/service';
import type { Program } from '../../../src/files/program';
import type { SharedProgram } from '../../../src/share/shared-program';
import { replayOf, type FoundSchedule } from '../found-schedule';
import { fullReportOf } from '../full-report';
import { scriptedRunIn } from './saved-failure';

/** The report's own excerpts, events and logs already fill a screen. */
const MAX_BLOCKERS = 2;

export interface CountedBug {
  found: FoundSchedule;
  trace?: RunTrace | undefined;
  next?: NextQuestion[];
}

function blockersFirst({ blockers, excerpts }: ReportFacts): Excerpt[] {
  const [own, ...rest] = excerpts;
  const shown = blockers.slice(0, MAX_BLOCKERS);
  if (!own || shown.length === 0) return [...shown, ...excerpts];

  return [...shown, { ...own, intro: own.intro ?? 'This line may matter too:' }, ...rest];
}

/** A comment or a closing brace has no statement to ask about. */
const HAS_STATEMENT = /^\s*(\} else )?[\w<*(]/;

/** The first questions for `show`, from the report alone. */
export function withQuestions(found: FoundSchedule, { files }: Program): CountedBug {
  const { trace } = readEvidence(found.evidence);
  if (!trace || trace.isStuck) return { found, trace };

  const next: NextQuestion[] = [];
  const excerpt = fullReportOf(found, files)?.excerpts[0];
  const marked = excerpt?.lines.find(({ number }) => number === excerpt.place.line);
  const time = `${found.fault.at / 1000}ms`;

  if (excerpt?.place.function && HAS_STATEMENT.test(marked?.text ?? '')) {
    const { file, line } = excerpt.place;
    next.push({ arguments: [`${file}:${line}`, '--to', time], about: "that line's values" });
  }
  next.push({ arguments: [time], about: "every replica's state at that time" });
  return { found, trace, next };
}

/** `run` is only needed for a bug that was found outside a schedule of the search. */
export async function withCounts(
  found: FoundSchedule,
  program: Program,
  annotate: Runner['annotate'],
  run: SharedProgram = { ...program, ...replayOf(found), meanings: {} },
): Promise<CountedBug> {
  const { fault, evidence = '{}' } = found;
  const { trace } = readEvidence(evidence);
  const report = fullReportOf(found, program.files);

  // Replaying an endless loop or a full memory would take long.
  if (!trace || !report || trace.isStuck || fault.cause) return { found, trace };

  const facts = await annotate(
    { ...scriptedRunIn(run), trace },
    { ...fault, excerpts: report.excerpts, evidence },
  );
  if (facts.length === 0) return withQuestions(found, program);

  const excerpts = facts.flatMap(blockersFirst);
  return {
    found: { ...found, evidence: extendEvidence(evidence, { counted: JSON.stringify(excerpts) }) },
    trace,
    next: facts[0]!.next,
  };
}
