/** Reads the reports back from what the command line prints into a pipe, as far as contradictions.ts looks at them. */
import type { Excerpt, FullReport, LogTable, ReportEvent } from '../../core/pkg/raft_debugger.js';

export interface PrintedReport {
  report: FullReport;
  /** The sentences that `test` prints above its reports. */
  summary: string[];
}

/** A report is its first line, and the indented or empty lines that follow. */
const REPORT = /^(?:Bug|bug \d+ of \d+|Finding \d+[^,\n]*), ([^:\n]+): (.*)\n((?: .*\n|\n)*)/gm;
const SUMMARY = /^Why .*\n((?: .*\n)*)/m;
const MANUAL = /^ {2}More in the manual: /gm;

function excerptsIn(lines: string[]): Excerpt[] {
  const excerpts: Excerpt[] = [];
  for (const [nth, line] of lines.entries()) {
    const [, file, number] = /^ {2}--> (.*?):(\d+)/.exec(line) ?? [];
    if (file !== undefined) {
      const hasIntro = lines[nth - 2] === '' && lines[nth - 1] !== '';
      const intro = hasIntro && { intro: lines[nth - 1]!.trim() };
      excerpts.push({ ...intro, place: { file, line: Number(number) }, lines: [], facts: [] });
    } else if (/^ {2}[A-Z\d]/.test(line) && !/^ +([\d,]+× +)?\d+ \|/.test(line)) {
      excerpts.at(-1)?.facts.push(line.trim());
    }
  }
  return excerpts;
}

/** A service's story has the same form as a timeline. */
function eventsIn(lines: string[], title: string): ReportEvent[] {
  return lines.flatMap((line) => {
    const [, ms, text] = /^ *([\d.]+) ms {2}(.*)/.exec(line) ?? [];
    if (text === undefined) return [];
    return {
      at: Math.round(Number(ms) * 1000),
      kind: text.startsWith(`${title}: `) ? 'bug' : 'message',
      text,
    };
  });
}

function tableIn(lines: string[]): LogTable | undefined {
  const start = lines.findIndex((line) => line.startsWith('  All replicas at the moment')) + 1;
  if (start === 0) return undefined;

  const rest = lines.slice(start);
  const [head, ...rows] = rest.slice(0, rest.indexOf(''));
  // The column of names has no heading.
  const columns = [0, ...[...head!.matchAll(/(?<= {2})\S/g)].map(({ index }) => index)];
  const cellsOf = (row: string): string[] =>
    columns.map((from, nth) => row.slice(from, columns[nth + 1]).trim());
  return { head: cellsOf(head!), rows: rows.map(cellsOf), marked: [] };
}

function reportOf(title: string, headline: string, body: string): FullReport {
  // What follows a report of `test` is indented too.
  const [own] = body.split(/^ {2}(?:The checks also found|The RPCs for|Not checked:)/m);
  const lines = own!.split('\n');
  const manual = lines.findIndex((line) => line.startsWith('  More in the manual: '));
  const rule = lines[manual - 1]!.trim();
  const top = lines.slice(0, manual - 1);

  const excerpts = excerptsIn(top);
  const facts = excerpts.length === 0 ? top.map((line) => line.trim()).filter(Boolean) : [];
  const logs = tableIn(lines);
  return {
    ...{ title, headline, excerpts, facts, goroutines: [], manual: '', events: eventsIn(lines, title) },
    ...(rule !== '' && { rule }),
    ...(logs && { logs }),
  };
}

export function printedReports(stdout: string): PrintedReport[] {
  const sentences = SUMMARY.exec(stdout)?.[1]!.split('\n') ?? [];
  // With several groups, a sentence of the summary may be about another one.
  const summary = sentences
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('In group'));

  const reports = [...stdout.matchAll(REPORT)];
  if (reports.length !== (stdout.match(MANUAL)?.length ?? 0))
    throw new Error(`A report has a form that this test cannot read:\n${stdout}`);
  return reports.map(([, title, headline, body]) => ({
    report: reportOf(title!, headline!, body!),
    summary,
  }));
}
