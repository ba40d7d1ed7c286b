/** A product also logs its ports, storage and shutdown. A log without any such line has probably been through `grep`. */
import { prefixOf, stampOf, unwrapped } from './lines';
import { LONGEST_LINE } from './recent-lines';
import { isWarning } from './servers';

/** What people search for when their cluster has no leader. */
const SEARCHED = new RegExp(
  [
    'raft|leader|elect|vot(?:e|ing)|term|candidate|follower|became|heartbeat|quorum',
    'cluster|member|peer|etcdserver|serf',
    'start|error|warn|fail|timeout',
  ].join('|'),
  'i',
);

/** Whether such a search, also for warnings and errors, would have dropped this line. */
export function isOtherLine(raw: string): boolean {
  const line = unwrapped(raw.slice(0, LONGEST_LINE));

  // A host or a container may be called raft-1.
  const own = line.slice(prefixOf(line).length);
  if (SEARCHED.test(own) || isWarning(own)) return false;

  // Headings and typed commands have no time.
  return stampOf(line, line) !== undefined;
}
