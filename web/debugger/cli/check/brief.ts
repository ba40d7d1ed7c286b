/** The few lines with which a Go report begins. In `--json`, `problem` has the same for every language. */
import type { FullReport, NextQuestion, TestExplanation, TestReport } from '../../core/pkg/raft_debugger.js';
import type { Brief, CheckProblem } from '../../grading/check/problem';
import type { CheckState } from '../../grading/check/check';
import type { ShownReport } from '../../grading/full-report';
import { placeWithCallers } from '../../grading/report';
import { leadToBeginWith } from '../../grading/test-explanation';
import type { Terminal } from '../../../cli/terminal';
import type { Printing } from '../search/bug-text';
import { nextText } from '../show/next-text';

const MAX_QUESTIONS = 2;

/** Stored reports have this title, so it never changes. */
const DATA_RACE = 'Data race';

export type BriefedProblem = CheckProblem & Brief;

type BriefWithQuestions = Brief & Pick<CheckProblem, 'next'>;

type PathOf = Printing['pathOf'];

function placeOnDisk(excerpt: CheckProblem['excerpt'], pathOf: PathOf): Brief['place'] {
  if (!excerpt) return null;

  const { callers: _, ...place } = excerpt.place;
  return { ...place, file: pathOf(place.file) };
}

/** A report begins with a helper's caller. But a race is between two exact lines, and either may lack the lock. */
function linesOfRace({ title, excerpts }: FullReport): FullReport['excerpts'] {
  if (title !== DATA_RACE) return [];
  return excerpts.filter(({ isCaller, role }) => !isCaller && role !== 'context');
}

function generalAdvice(place: Brief['place'], next: readonly NextQuestion[]): string {
  if (next.length > 0) return 'Ask the failing run what your code did, starting with the next questions.';
  return place
    ? 'Read the code at that place, and check again after your edit.'
    : 'Start from the error message.';
}

/** The problem of any check, with the parts of a brief that it does not have yet. */
export function briefed(
  problem: CheckProblem,
  { problemStage, result }: CheckState,
  pathOf: PathOf,
): BriefedProblem {
  const { text, excerpt, bug, next = [] } = problem;
  const place = placeOnDisk(excerpt, pathOf);

  return {
    error: problemStage ? `The check “${problemStage.title}” fails.` : text,
    finding: result === 'broken' ? text : null,
    place,
    advice: bug?.rule ?? generalAdvice(place, next),
    notes: [],
    next,
    ...problem,
  };
}

/** The problem of a Go test's run. `error` has the test's own message. */
export function problemOfTest(
  error: string,
  explanation?: TestExplanation,
  pathOf: PathOf = (file) => file,
): BriefedProblem {
  const {
    reports: [first, second] = [],
    leads: [lead] = [],
    summary = [],
    cause,
    margin,
    end = 0,
  } = explanation ?? {};

  const start = (explanation && leadToBeginWith(explanation)) ?? first;
  const [excerpt, ...more] = start?.report.excerpts ?? [];
  const [racing, otherRacing] = start ? linesOfRace(start.report) : [];
  const place = placeOnDisk(racing ?? excerpt, pathOf);
  const otherPlace = placeOnDisk(otherRacing, pathOf);
  const next = first?.report.next ?? second?.report.next ?? explanation?.next ?? [];

  function mention(label: string, { report }: TestReport): string {
    const line = placeOnDisk(report.excerpts[0], pathOf);
    return `${label}: ${report.title}${line ? `, at ${placeWithCallers(line)}` : ''}.`;
  }

  // Without a finding, the summary has all that is known.
  const notes = first ? [] : summary.filter((sentence) => sentence !== margin);
  if (first && cause !== undefined && !first.isLinked) notes.push(first.link);
  if (second) notes.push(mention('A second finding', second));
  if (lead) notes.push(mention('A lead, which may be harmless', lead));

  const finding = first?.report.headline ?? null;
  return {
    at: first?.at ?? end,
    text: finding === null ? error : `${error.replace(/\.$/, '')}. ${finding}`,
    ...(excerpt && { excerpt, more }),
    details: [],
    error,
    finding,
    place,
    ...(otherPlace && { otherPlace }),
    advice: margin ?? start?.report.rule ?? generalAdvice(place, next),
    notes,
    next,
  };
}

/** The brief of a bug that `search` has found. */
export function briefOfBug(report: ShownReport, pathOf: PathOf): BriefWithQuestions {
  const { next = [] } = report;
  const place = placeOnDisk(report.excerpts[0], pathOf);

  return {
    error: `The search found the bug “${report.title}”.`,
    finding: report.headline,
    place,
    advice: report.rule ?? generalAdvice(place, next),
    notes: [],
    next,
  };
}

export function briefText(
  { error, finding, place, otherPlace, advice, notes, next = [] }: BriefWithQuestions,
  terminal: Terminal,
): string {
  const row = (label: string, text: string | null): string =>
    text ? terminal.paragraph(text, { lead: `${label}:`.padEnd(9), leadColour: 'bold' }) : '';
  const places = [place, otherPlace].flatMap((one) => (one ? [placeWithCallers(one)] : []));

  return (
    row('Error', error) +
    row('Finding', finding) +
    row('Look at', places.join(', and ')) +
    row('Note', notes.join(' ')) +
    row('To do', advice) +
    nextText(next.slice(0, MAX_QUESTIONS), { terminal })
  );
}
