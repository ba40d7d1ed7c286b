/** The words around the explanation of a recorded test, which the command line and the page share. */
import type {
  FindingReport,
  ServiceCall,
  ServiceCallList,
  TestExplanation,
  TestReport,
} from '../core/pkg/raft_debugger.js';
import type { ShownReport } from './full-report';

export const labelOf = ({ isLinked }: TestReport, nth: number): string =>
  `Finding ${nth + 1}${isLinked ? '' : ' (possibly unrelated)'}`;

export function shownReport(
  { report, group, link, story, path }: TestReport,
  { groups }: TestExplanation,
  seed?: number,
): ShownReport {
  const own = group === undefined ? undefined : groups[group];
  const peers = own && `${own.members.length} peers${groups.length > 1 ? ` in ${own.name}` : ''}`;
  const cluster = [peers, seed === undefined ? undefined : `seed ${seed}`].filter(
    (part) => part !== undefined,
  );
  return {
    ...report,
    cluster: `${cluster.join(', ')}.`,
    notes: [],
    link,
    ...(story && { story }),
    ...(path && { path }),
  };
}

/** The first lead, if no finding marks a line. It is then the best place to begin. */
export function leadToBeginWith({ reports, leads, cause }: TestExplanation): TestReport | undefined {
  const marksLine = reports.some(({ report }) => report.excerpts.some(({ role }) => role !== 'context'));
  return marksLine || cause !== 'unknown' ? undefined : leads?.[0];
}

/** A story says more than the list of a key's RPCs. */
export const hasStory = ({ reports }: TestExplanation): boolean =>
  reports.some(({ story }) => story !== undefined);

export const OTHER_FINDINGS =
  'The checks also found the following. Some may only be consequences of an earlier bug.';

/** The findings that no report tells, in the order of time. */
export function otherFindings({ groups, reports }: TestExplanation): (FindingReport & { group: number })[] {
  const consequences = reports.flatMap(({ report }) =>
    report.events.filter(({ kind }) => kind === 'consequence'),
  );
  const isReported = ({ name }: FindingReport): boolean =>
    reports.some(({ report }) => report.title === name) ||
    consequences.some(({ text }) => text.startsWith(`${name}: `));
  const all = groups.flatMap(({ findings }, group) => findings.map((finding) => ({ ...finding, group })));
  all.sort((one, other) => one.at - other.at);
  // All groups run the same code, so one finding of each name is enough.
  return all.filter((one, nth) => !isReported(one) && all.findIndex(({ name }) => name === one.name) === nth);
}

export function headingOfCalls({ topic, calls, earlier, withoutEffect }: ServiceCallList): string {
  if (calls.length === 0) return `No RPC for ${topic} reached a leader.`;
  const leftOut = [
    ...(earlier > 0 ? [`${earlier} earlier`] : []),
    ...(withoutEffect > 0 ? [`${withoutEffect} that reached no leader`] : []),
  ];
  return `The RPCs for ${topic}${leftOut.length > 0 ? ` (without ${leftOut.join(', and ')})` : ''}:`;
}

export function callText({ method, server, args, reply, returnedAt }: ServiceCall): string {
  const request = `${method} to ${server}: ${args}`;
  if (reply === undefined) return `${request} → the handler did not return.`;
  const fate =
    returnedAt === undefined
      ? 'which the caller never got'
      : `received at ${(returnedAt / 1000).toFixed(3)} ms`;
  return `${request} → ${reply}, ${fate}.`;
}
