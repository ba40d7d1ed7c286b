/** One step of a log repair (§5.3) in words. */

import type { Repair } from '../../engine/protocol/mechanisms';
import { lastIndexOf } from '../../engine/protocol/packed';
import { entriesText, namerOf } from './facts';
import type { FactFrame, FactOptions, Namer, RepairPart } from './facts';

/** Without a `part`, an accepted AppendEntries is told as a whole. */
export function repairText(
  repair: Repair,
  frame: FactFrame,
  options: FactOptions,
  part?: RepairPart,
): string {
  const { index, leaderTerm, followerTerm } = repair;
  const name = namerOf(options);
  const [leader, follower] = [name(repair.leader), name(repair.follower)];
  switch (repair.step) {
    case 'check':
      if (index === 0)
        return `${leader} sends its log from the start, so there is no earlier entry to check.`;
      if (options.rulesOff?.includes('ConsistencyCheck')) {
        return `${leader}'s AppendEntries continues after ${comparedText(repair)}.`;
      }
      return `Consistency check: ${leader}'s AppendEntries asks if ${follower} has ${comparedText(repair)}.`;
    case 'rejected': {
      const found =
        followerTerm === 0
          ? `it has no entry ${index}`
          : `its entry ${index} has term ${followerTerm}, not ${leaderTerm}`;
      return `The check fails, so ${follower} rejects the AppendEntries: ${found}.`;
    }
    case 'retry':
      return retryText(repair, frame, name);
    case 'accepted':
      return acceptedText(repair, options, part);
  }
}

const comparedText = ({ index, leaderTerm }: Repair): string => `entry ${index} of term ${leaderTerm}`;

/** Figure 2 moves nextIndex back by one, so a longer jump needs its reason (§5.3, end). */
function retryText(repair: Repair, frame: FactFrame, name: Namer): string {
  const { index, nextWas = index + 2, skipsOnlyMismatches } = repair;
  const [leader, follower] = [name(repair.leader), name(repair.follower)];
  const next = index === 0 ? 'sends its log from the start' : `checks ${comparedText(repair)}`;
  if (nextWas <= index + 2) {
    return `After the rejection, ${leader} moves nextIndex back to ${index + 1} and ${next}.`;
  }
  const jump = `nextIndex jumps back to ${index + 1}`;
  if (frame.progress?.[2 * repair.follower + 1] === index && !skipsOnlyMismatches) {
    return `${jump}: ${leader} resends everything that ${follower} has not acknowledged.`;
  }
  if (!skipsOnlyMismatches) return `${jump}, which is further than needed. ${leader} ${next}.`;
  let hint = `${entriesText([index + 1, nextWas - 1])} cannot match`;
  if (lastIndexOf(frame, repair.follower) === index) {
    hint = index === 0 ? 'its log is empty' : `its log ends at entry ${index}`;
  }
  return `${jump}: ${follower}'s rejection shows that ${hint}. ${leader} ${next}.`;
}

function acceptedText(repair: Repair, options: FactOptions, part?: RepairPart): string {
  const { index, leaderTerm, followerTerm, removed, appended } = repair;
  const { rulesOff = [] } = options;
  const name = namerOf(options);
  const [leader, follower] = [name(repair.leader), name(repair.follower)];
  const matches = leaderTerm === followerTerm;
  const wasConflict = appended !== undefined && !rulesOff.includes('TruncateOnlyOnConflict');
  const verdict = matches ? `Entry ${index} matches, so` : `Entry ${index} does not match, but`;
  if (part === 'match') {
    let why = matches ? `The check passes: both logs have ${comparedText(repair)}, so` : verdict;
    if (index === 0) why = 'There is no earlier entry to check, so';
    return `${why} ${follower} accepts the AppendEntries.`;
  }
  if (part === 'removed' && removed) {
    const why = `, because entry ${removed[0]} conflicts with ${leader}'s: same index, different term`;
    return `${follower} removes ${entriesText(removed)}${wasConflict ? why : ''}.`;
  }
  if (part === 'appended' && appended) {
    const appends = `${follower} appends ${leader}'s ${entriesText(appended)}.`;
    // Log Matching may not hold with a rule off.
    if (!matches || rulesOff.length > 0) return appends;
    return `${appends} The two logs now match up to entry ${appended[1]}.`;
  }
  const done = [];
  if (removed) done.push(`removed its ${wasConflict ? 'conflicting ' : ''}${entriesText(removed)}`);
  if (appended) done.push(`appended ${leader}'s ${entriesText(appended)}`);
  const result = `${follower} ${done.join(' and ') || 'accepted the AppendEntries'}.`;
  return index === 0 ? result : `${verdict} ${result}`;
}
