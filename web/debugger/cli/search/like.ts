/** `search --like TEST` */
import { refusal_of_like, type SearchPlan } from '../../core/pkg/raft_debugger.js';
import { plain } from '../../../cli/output';
import { Failure } from '../../../cli/status';

/** The test decides what these options would. */
const EXCLUDED = ['again', 'faults', 'part'];

export function planLike(plan: SearchPlan, options: { like?: string | undefined }): SearchPlan {
  const { like } = options;
  if (like === undefined) return plan;
  const other = EXCLUDED.find((name) => name in options);
  if (other !== undefined) throw new Failure(`search takes --like or --${other}, not both`);
  const likePlan = { ...plan, like, faults: [], probes: false };
  const why = refusal_of_like(likePlan);
  if (why !== undefined) throw new Failure(plain(`--like is "${like}": ${why}`));
  return likePlan;
}
