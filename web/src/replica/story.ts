/** Two sentences that lead from a wrong answer to its harm. Every statement is read from the run. */
import { replicaName } from '../engine/protocol/packed';
import type { ReplicaPart, WhatIfLoss, WhatIfReplica, WhatIfRun } from '../engine/pkg/raft_playground';
import { filled } from '../ui/filled';
import { indexAfter, keptCount, logAfter } from './answer';
import type { Judged } from './model';
import type { Words } from './words';

/** Her answer is the step after the first `setup` steps. */
interface Harm {
  run: WhatIfRun;
  setup: number;
}

export function storyOf(judged: Judged, harm: Harm, words: Words): [cause: string, effect: string] {
  return [causeOf(judged, words), effectOf(judged, harm, words)];
}

function causeOf(judged: Judged, words: Words): string {
  const { wrong } = judged.verdict;

  // nextIndex is only a guess, so the harm comes from another part.
  const parts = wrong.filter((part) => part !== 'nextIndex' || wrong.length === 1);
  const mistakes = parts.map((part) => mistakeIn(part, judged, words)).join(words.story.and);
  return filled(words.story.cause, { name: replicaName(judged.practice.case.me), mistakes });
}

function mistakeIn(
  part: ReplicaPart,
  { practice, answer }: Judged,
  { changes, story, comma }: Words,
): string {
  const given = practice.case;

  switch (part) {
    case 'term':
      return filled(answer.term === given.term ? story.keptTerm : changes.term, { term: answer.term });
    case 'role':
      return answer.role === given.role ? story.keptRole : changes[answer.role];
    case 'reply': {
      const replies = given.message.kind === 'request-vote' ? changes.vote : story.append;
      return answer.reply ? replies.yes : replies.no;
    }
    case 'log': {
      const kept = keptCount(given, answer);
      if (kept < given.log!.length) return filled(changes.deleted, { index: kept + 1 });

      const appended = logAfter(given, answer).slice(kept);
      if (appended.length === 0) return story.keptLog;
      return filled(changes.appended, { text: appended.map(({ text }) => text).join(comma) });
    }
    case 'matchIndex':
    case 'nextIndex':
    case 'commitIndex':
      return filled(story.index, { name: part, value: indexAfter(given, answer, part) });
  }
}

function effectOf(judged: Judged, harm: Harm, { story }: Words): string {
  const { loss, win, steps } = harm.run;
  const nameOf = (replica: number) =>
    replica === judged.practice.case.me ? story.you : replicaName(replica);

  if (win?.kind === 'two-leaders') {
    return filled(story.twoLeaders, { name: nameOf(win.replica), rival: nameOf(win.rival), term: win.term });
  }

  const { index, first, second } = loss!;
  const hasRestarted =
    first.replica === second.replica || steps.at(-1)!.state.replicas[first.replica]!.applied < index;
  const lost = filled(hasRestarted ? story.lossAfterRestart : story.loss, {
    index,
    first: nameOf(first.replica),
    firstCommand: first.command,
    second: nameOf(second.replica),
    secondCommand: second.command,
  });

  const { me, log, message } = judged.practice.case;
  const election = electionWithout(loss!, harm);
  if (!election) {
    const isHerEntry = second.replica === me && log?.[index - 1]?.text === second.command;
    return filled(isHerEntry && message.kind === 'append-entries' ? story.byLeftover : story.directly, {
      lost,
    });
  }

  const { winner, term, grounds } = election;
  const facts = { name: nameOf(winner), term, command: first.command, lost };
  const isHerCandidate = message.kind === 'request-vote' && message.from === winner && message.term === term;
  if (isHerCandidate && judged.answer.reply) return filled(story.byHerVote, facts);

  const lastTerms = grounds.find((ground) => ground.kind === 'later-last-term');
  return lastTerms ? filled(story.byLastTerm, { ...facts, ...lastTerms }) : filled(story.byLogs, facts);
}

/** The first election after her answer whose winner lacked the lost entry. */
function electionWithout({ index, first }: WhatIfLoss, { run: { steps }, setup }: Harm) {
  const hasEntry = ({ log }: WhatIfReplica) => log[index - 1]?.text === first.command;
  const writtenAt = steps.findIndex(({ state }) => state.replicas.some(hasEntry));

  for (let nth = Math.max(setup, writtenAt) + 1; nth < steps.length; nth++) {
    const { state, grounds } = steps[nth]!;
    const before = steps[nth - 1]!.state.replicas;
    const winner = state.replicas.findIndex(({ role }, at) => role === 'leader' && before[at]!.role !== role);

    const leader = state.replicas[winner];
    if (leader && !hasEntry(leader)) return { winner, term: leader.term, grounds };
  }
  return undefined;
}
