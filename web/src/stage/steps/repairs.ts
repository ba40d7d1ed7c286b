/** The steps in which a leader makes a follower's log match its own (§5.3, §7). */

import type { Repair } from '../../engine/mechanisms';
import { KIND, REPLICA } from '../../engine/protocol';
import { entriesText, factsOf, fieldOf, namerOf } from '../draw/facts';
import { replicaName } from '../geometry';
import { reaches } from '../sentence';
import { LONG_AGO, TIME_TO_READ, travelOf, type Moment, type Step } from './step';

export const repairSteps = (moment: Moment): Step[] =>
  factsOf(moment.frame, moment.options).repairs.flatMap((repair) => stepsOfRepair(repair, moment));

function stepsOfRepair(repair: Repair, { frame, messages, options }: Moment): Step[] {
  const { step, index, leaderTerm, followerTerm, removed, appended, began, at = LONG_AGO } = repair;
  const [leader, follower] = [repair.leader, repair.follower].map(namerOf(options));
  const term = fieldOf(frame, repair.leader, REPLICA.TERM);
  const question = { about: 'replica', replica: replicaName(repair.follower) } as const;

  const isOnLink = (from: number, to: number): boolean => from === repair.leader && to === repair.follower;
  const exchange = messages.filter(({ from, to }) => isOnLink(from, to) || isOnLink(to, from));
  const travel = travelOf(reaches(frame, repair.leader, repair.follower) ? exchange : []);

  const id = `repair ${repair.follower} ${term} ${began}`;
  const brief = { what: `${leader} repairs the logs that differ from its own.`, question };
  const common = { question, repaired: repair.follower, story: { kind: 'repair', id, brief } };

  switch (step) {
    // No follower has noticed a difference yet.
    case 'check':
      return [];
    case 'rejected': {
      const why =
        followerTerm === 0
          ? `${leader} expects it to have entry ${index}, but it does not.`
          : `its entry ${index} has term ${followerTerm}, but ${leader}’s has term ${leaderTerm}.`;
      const what = `${follower} rejects ${leader}’s AppendEntries:`;
      return [{ ...common, ...travel, id: `${id} rejected`, what, why, at, isDecisive: true }];
    }
    case 'retry': {
      // A lesson may still ask for nextIndex.
      const start =
        options.choice?.layers && !options.choice.nextIndex ? 'an earlier entry' : `entry ${index + 1}`;
      const what = `${leader} backs up, and sends ${follower} its log from ${start} on.`;
      const claim = 'It looks for the last entry on which both logs agree.';
      return [{ ...common, ...travel, crossing: TIME_TO_READ, id: `${id} retry ${index}`, what, claim }];
    }
    case 'accepted': {
      if (!removed) {
        const what = `${follower} appends the entries that it was missing.`;
        return appended ? [{ ...common, id: `${id} appended`, what, at }] : [];
      }
      const what = `${follower} replaces its ${entriesText(removed)} with ${leader}’s.`;
      const claim = `The logs disagreed at index ${removed[0]}, and the leader’s log wins.`;
      const story = { kind: 'replacement', id, brief };
      return [{ ...common, story, id: `${id} replaced`, what, claim, at, isDecisive: true }];
    }
  }
}

export function snapshotSteps({ frame, messages, options }: Moment): Step[] {
  const name = namerOf(options);
  return messages
    .filter(({ kind, from, to }) => kind === KIND.INSTALL_SNAPSHOT && reaches(frame, from, to))
    .map((message) => {
      const { from, to } = message;
      const id = `snapshot ${from} ${to} ${fieldOf(frame, from, REPLICA.FIRST)}`;
      return {
        ...travelOf([message]),
        crossing: TIME_TO_READ,
        id,
        what: `${name(from)} sends its snapshot to ${name(to)}.`,
        why: 'Its log no longer has the entries that it would send instead.',
        question: { about: 'replica', replica: replicaName(to) },
        story: { kind: 'snapshot', id },
      };
    });
}
