/** Whole answers as text, for the page and the command line alike. */
import { plural } from '../../../engine/words/grammar';
import { PROBLEMS } from '../advice/advice';
import { isJson, messageIn } from '../facts/errors';
import type { Excerpt } from './excerpt';
import type { Cluster } from '../facts/facts';
import type { DocLink } from '../advice/vendor-docs';
import type { Loss, Problem, Report } from './why';
import { listed, timeOfDay, UNKNOWN_WRITER, wallTime } from '../facts/words';

export function overview({ program, lines, logged }: Report): string {
  const known = logged.filter((name) => name !== UNKNOWN_WRITER);
  const others = known.length > 0 ? 'perhaps others' : 'one or more members';
  const writers = known.length < logged.length ? [...known, others] : known;
  return `${plural(lines, 'line')} of ${program}, from ${listed(writers)}.`;
}

const shown = (label: string, text: string | undefined) => (text === undefined ? [] : [`  ${label}${text}`]);

/** An address ends its line, so that a terminal takes no punctuation for a part of it. */
const links = (docs: readonly DocLink[]) => docs.map(({ title, url }) => `    See ${title}  ${url}`);

/** A whole line of JSON would bury its message. */
const quotes = ({ evidence }: Pick<Loss, 'evidence'>, clock: Cluster['clock']) =>
  evidence.map(({ at, file, line, text }) => {
    const time = clock.isUnknown ? '' : `${timeOfDay(at, at, clock)} `;
    return `    ${file}:${line}: ${isJson(text) ? time + messageIn(text) : text.replace(/,? ?"stacktrace":.*/, '')}`;
  });

export function linesOfLoss(loss: Loss, clock: Cluster['clock']): string[] {
  return [
    `${wallTime(loss.at, clock)}  ${loss.why}`,
    ...quotes(loss, clock),
    `  ${loss.outcome}`,
    ...shown('Missing: ', loss.missing),
    ...shown('What helps: ', loss.help),
    ...links(loss.docs),
  ];
}

export function linesOfProblem(problem: Problem, clock: Cluster['clock']): string[] {
  return [
    `${PROBLEMS[problem.cause].label}. ${problem.why}`,
    ...quotes(problem, clock),
    ...shown('Missing: ', problem.missing),
    ...shown('What to do: ', problem.help),
    ...links(problem.docs),
    ...shown('Last resort: ', problem.lastResort),
    ...links(problem.lastResortDocs),
  ];
}

export const TITLES = { annotations: 'What the lines show', steps: 'Next steps (these change nothing)' };

export const earlierLines = (count: number): string =>
  `${plural(count, 'earlier statement')} ${count === 1 ? 'is' : 'are'} omitted.`;

function linesOfExcerpt({ end, clock }: Report, excerpt: Excerpt): string[] {
  const lines = ['', `${TITLES.annotations}:`];
  if (excerpt.leftOut > 0) lines.push(earlierLines(excerpt.leftOut));
  for (const annotation of excerpt.annotations) {
    const { at, label, why, help, docs } = annotation;
    const time = at === undefined ? '' : `${timeOfDay(at, end.at, clock)}  `;
    lines.push('', `${time}${label === undefined ? '' : `${label}. `}${why}`, ...quotes(annotation, clock));
    lines.push(...shown('What to do: ', help), ...links(docs));
  }
  if (excerpt.annotations.length === 0) lines.length = 0;
  lines.push('', `${TITLES.steps}:`);
  for (const { command, text } of excerpt.steps)
    lines.push(...(command === undefined ? [`  - ${text}`] : [`  - ${text}`, `      ${command}`]));
  return lines;
}

/** How things stand at the end of the logs and why, or what the lines of an excerpt show. */
export function linesOfEnd(report: Report): string[] {
  const { end, problems, clock, excerpt } = report;
  const rest = excerpt
    ? ['', report.summary, ...linesOfExcerpt(report, excerpt)]
    : problems.flatMap((problem) => ['', ...linesOfProblem(problem, clock)]);
  return [end.headline, ...end.details, ...rest];
}

/** The whole answer, as the command line prints it. */
export function linesOfReport(report: Report): string[] {
  const losses = report.losses.flatMap((loss) => ['', ...linesOfLoss(loss, report.clock)]);
  const history = report.excerpt ? [] : ['', report.summary, ...losses];
  return [...linesOfEnd(report), ...history, ...linesOfWarnings(report), '', overview(report)];
}

export const titleOfWarnings = ({ hasMoreWarnings }: Report): string =>
  `${hasMoreWarnings ? 'The newest warnings' : 'Warnings'} and errors that this answer does not explain`;

export const linesOfWarnings = (report: Report): string[] =>
  report.warnings.length === 0
    ? []
    : [
        '',
        `${titleOfWarnings(report)}:`,
        ...report.warnings.map(({ file, line, message }) => `    ${file}:${line}: ${message}`),
      ];
