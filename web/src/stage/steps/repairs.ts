/** The steps in which a leader makes a follower's log match its own (§5.3, §7). */

import type { Repair } from '../../engine/protocol/mechanisms';
import { commitIndexOf, firstIndexOf, lastIndexOf, replicaName, termOf } from '../../engine/protocol/packed';
import { KIND } from '../../engine/protocol/protocol';
import { entriesText, factsOf, namerOf } from '../labels/facts';
import { hasLayer } from '../labels/layers';
import { reaches, workingLeader } from './reach';
import { LONG_AGO, travelOf, type Message, type NarrationInput, type NarrationStep } from './step';

export const repairSteps = (moment: NarrationInput): NarrationStep[] =>
  factsOf(moment.frame, moment.options).repairs.flatMap((repair) => stepsOfRepair(repair, moment));

function stepsOfRepair(repair: Repair, { frame, messages, options }: NarrationInput): NarrationStep[] {
  const { step, index, leaderTerm, followerTerm, removed, appended, began, at = LONG_AGO } = repair;
  const [leader, follower] = [repair.leader, repair.follower].map(namerOf(options));
  const term = termOf(frame, repair.leader);

  // The core explains the follower's rejection or replacement, which is the frame's caption until another event comes.
  const { caption } = frame;
  const isCaption =
    caption?.kind === 'replication' && caption.subject === replicaName(repair.follower) && caption.at === at;
  const isExplained = isCaption && (step === 'rejected' || (step === 'accepted' && removed !== undefined));
  const question = isExplained ? ({ about: 'event', event: caption.number } as const) : null;

  const isOnLink = (from: number, to: number): boolean => from === repair.leader && to === repair.follower;
  const exchange = messages.filter(({ from, to }) => isOnLink(from, to) || isOnLink(to, from));
  const travel = travelOf(reaches(frame, repair.leader, repair.follower) ? exchange : []);

  /** A step is about one message, although heartbeats may travel on the same link. */
  const newest = (isWanted: (message: Message) => boolean): Pick<NarrationStep, 'messages'> => ({
    messages: exchange
      .filter(isWanted)
      .map((one) => one.id)
      .sort((a, b) => b - a)
      .slice(0, 1),
  });
  const reply = newest(({ kind }) => kind === KIND.APPEND_ANSWER);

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
      return [{ ...common, ...travel, ...reply, id: `${id} rejected`, what, why, at, isDecisive: true }];
    }
    case 'retry': {
      // A lesson may still ask for nextIndex.
      const start =
        options.choice?.layers && !options.choice.nextIndex ? 'an earlier entry' : `entry ${index + 1}`;
      const what = `${leader} goes back to ${start}, and sends from there.`;
      const generalReason = 'It looks for the last entry on which both logs agree.';
      const request = newest(({ kind }) => kind === KIND.APPEND);
      return [
        { ...common, ...travel, ...request, isOneWay: true, id: `${id} retry ${index}`, what, generalReason },
      ];
    }
    case 'accepted': {
      if (!removed) {
        const what = `${follower} appends the entries that it was missing.`;
        return appended ? [{ ...common, id: `${id} appended`, what, at }] : [];
      }
      const what = `${follower} replaces its ${entriesText(removed)} with ${leader}’s.`;
      const claim = `The logs disagreed at index ${removed[0]}.`;
      const generalReason = frame.situation?.leadersLogWins ? 'The leader’s log wins.' : undefined;
      const story = { kind: 'replacement', id, brief };
      return [
        {
          ...common,
          ...reply,
          story,
          id: `${id} replaced`,
          what,
          claim,
          generalReason,
          at,
          isDecisive: true,
        },
      ];
    }
  }
}

/** Entries that were committed without a follower, on their way to it. If its log has to be repaired, that is told. */
export function catchUpSteps({ frame, messages, options }: NarrationInput): NarrationStep[] {
  if (!hasLayer(options.choice ?? {}, 'repair')) return [];

  const name = namerOf(options);
  const { repairs } = factsOf(frame, options);
  const leader = workingLeader(frame);
  return messages.flatMap((message) => {
    const { kind, from, to, index } = message;
    if (kind !== KIND.APPEND || from !== leader || !reaches(frame, from, to)) return [];

    const term = termOf(frame, from);
    const wasCommitted = index <= (frame.messageContents?.[message.id]?.commit ?? 0);
    const fits = index === lastIndexOf(frame, to) + 1 && termOf(frame, to) <= term;
    const isRepaired = repairs.some(({ follower, step }) => follower === to && step !== 'accepted');
    if (!wasCommitted || !fits || isRepaired) return [];

    const id = `catch up ${to} ${term} ${index}`;
    return {
      ...travelOf([message]),
      isOneWay: true,
      id,
      what: `${name(to)} catches up.`,
      why: `${name(from)} sends it the entries that it missed.`,
      question: null,
      story: { kind: 'catch up', id },
    };
  });
}

export function snapshotSteps({ frame, messages, options }: NarrationInput): NarrationStep[] {
  const name = namerOf(options);
  return messages
    .filter(({ kind, from, to }) => kind === KIND.INSTALL_SNAPSHOT && reaches(frame, from, to))
    .map((message) => {
      const { from, to } = message;
      const id = `snapshot ${from} ${to} ${firstIndexOf(frame, from)}`;
      return {
        ...travelOf([message]),
        isOneWay: true,
        id,
        what: `${name(to)} catches up.`,
        why: `${name(from)} sends it a snapshot.`,
        generalReason: 'The leader’s log no longer has the missing entries.',
        question: null,
        story: { kind: 'snapshot', id },
      };
    });
}

/** How catching up through a snapshot ends. Each step lasts while the follower's reply travels to the leader. */
export function installedSteps({ frame, messages, options }: NarrationInput): NarrationStep[] {
  const leader = workingLeader(frame);
  const isAccepted = ({ from, to, note }: Message): boolean =>
    to === leader && note === 1 && reaches(frame, leader, from);

  return messages.filter(isAccepted).flatMap((reply) => {
    const { kind, from, index } = reply;
    if (kind !== KIND.SNAPSHOT_ANSWER && kind !== KIND.APPEND_ANSWER) return [];

    // The leader learns nothing from a heartbeat's reply, or from a second copy.
    const matchIndex = frame.progress[2 * from + 1]!;
    if (index <= matchIndex) return [];

    const follower = namerOf(options)(from);
    const snapshotEnd = firstIndexOf(frame, from) - 1;
    const hasCaughtUp = index >= commitIndexOf(frame, leader);

    const story = { kind: 'snapshot', id: `snapshot ${leader} ${from} ${snapshotEnd + 1}` };
    const common = { ...travelOf([reply]), isOneWay: true, question: null, story };

    if (kind === KIND.SNAPSHOT_ANSWER) {
      const what = `${follower} has installed the snapshot${hasCaughtUp ? ', and has caught up' : ''}.`;
      return index === snapshotEnd ? { ...common, id: `${story.id} installed`, what } : [];
    }

    // A follower's own compaction leaves the same log, but then the entry's commit is the latest event.
    const isLatestEvent =
      frame.caption?.kind === 'replication' && frame.caption.subject === replicaName(from);
    const followsSnapshot = snapshotEnd > 0 && matchIndex === snapshotEnd && isLatestEvent;
    if (!followsSnapshot || !hasCaughtUp) return [];

    return { ...common, id: `${story.id} caught up`, what: `${follower} has caught up.` };
  });
}
