/** Times, lists and whole answers in words, for the page and the command line alike. */
import type { Cluster } from './facts';
import type { Loss, Report } from './why';

export function span(ms: number): string {
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${(ms / 1000).toFixed(1)} s`;
  const minutes = Math.round(ms / 60_000);
  if (minutes < 60) return `${minutes} min`;
  return `${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? '' : ` ${minutes % 60} min`}`;
}

const LIST = new Intl.ListFormat('en-GB');
export const listed = (names: Iterable<string>): string => LIST.format(new Set(names));

export const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/** As the logs have it, not in the reader's zone: she will look for this time in them. */
export function wallTime(at: number, { zone, hasYear }: Cluster['clock']): string {
  const date = new Date(at + (zone ?? 0) * 60_000);
  const [day, time] = date.toISOString().slice(0, -5).split('T') as [string, string];
  const offset = zone
    ? (zone < 0 ? '-' : '+') + new Date(Math.abs(zone) * 60_000).toISOString().slice(11, 16)
    : '';
  return `${hasYear ? day : date.toUTCString().slice(5, 11)} ${time}${zone === undefined ? '' : ` UTC${offset}`}`;
}

export const overview = ({ program, lines, logged }: Report): string =>
  `${counted(lines, 'line')} of ${program}, from ${listed(logged)}.`;

export function linesOfLoss(loss: Loss, clock: Cluster['clock']): string[] {
  return [
    `${wallTime(loss.at, clock)}  ${loss.why}`,
    ...loss.evidence.map(({ file, line, text }) => `    ${file}:${line}: ${text}`),
    `  ${loss.outcome}`,
    ...(loss.missing === undefined ? [] : [`  Missing: ${loss.missing}`]),
    ...(loss.help === undefined ? [] : [`  What helps: ${loss.help}`]),
  ];
}
