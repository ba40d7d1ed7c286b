/** Names what a learner should practice again. */
import type { ReplicaVerdict } from '../engine/pkg/raft_playground';
import { ideaOf } from './branches';
import type { Words } from './words';

export const ideaName = (idea: number, { ideas }: Words): string => (ideas as Record<number, string>)[idea]!;

/** The branch that practices one of these lines may belong to an idea about something else. */
const IDEA_BY_LINE: Record<string, number> = {
  'newer.adopts': 2,
  'newer.stepsDown': 2,
  'vote.fresh': 2,
  'vote.free': 1,
  'candidate.yields': 4,
  'append.fresh': 4,
  'append.matches': 5,
  'append.truncates': 6,
  'append.commit': 7,
  'reply.fresh': 8,
  'reply.match': 8,
  'reply.backUp': 8,
  'elected.match': 8,
};

export function missedRule({ line, fact, branch }: ReplicaVerdict, words: Words): string {
  if (fact.kind === 'keeps-role') return words.otherRules.role;
  if (line === 'append.adds') return words.otherRules.append;
  return ideaName(IDEA_BY_LINE[line] ?? ideaOf(branch!), words);
}
