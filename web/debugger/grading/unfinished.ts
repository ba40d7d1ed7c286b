/** Gives a search's vague finding the cause that `check` finds, if the program already fails without any fault. */
import { is_vague, type BugReport, type TrialOutcome } from '../core/pkg/raft_debugger.js';
import { readEvidence } from '../runtimes/replay/evidence';
import type { MilestoneResult } from '../runtimes/service';

/** The first milestone that fails in a run without faults. */
export interface Unfinished extends Pick<MilestoneResult, 'warnings'> {
  title: string;
  problem: NonNullable<MilestoneResult['problem']>;
  /** The titles of the milestones before it. */
  passed: string[];
  hasLeader: boolean;
}

/** Later milestones fail on wrong answers, which explain neither a stall nor an exit. */
const OF_PROGRESS = ['stays-up', 'elects', 'redirects', 'answers', 'overwrites'];

export function unfinishedIn({ stages, problem, warnings }: MilestoneResult): Unfinished | undefined {
  const failed = stages.find(({ status }) => status === 'failed');
  if (!failed || !problem || !OF_PROGRESS.includes(failed.id)) return undefined;

  const passed = stages.filter(({ status }) => status === 'passed').map(({ title }) => title);
  const hasLeader = stages.some(
    ({ id, status }) => id === 'elects' && ['passed', 'warning'].includes(status),
  );
  return { title: failed.title, problem, passed, hasLeader, warnings };
}

export const servesNobody = ({ signsOfLife }: TrialOutcome): boolean => signsOfLife?.has_served === false;

/** A label either says what its line does, or is a clause of its own. */
function aboutLine(label: string): string {
  return /^(sends|waits|raises) /.test(label) ? `The marked line ${label}` : `At the marked line, ${label}`;
}

/** The title stays, and `also` takes the line, so a stored schedule is still recognized as the same bug. */
export function withCause(bug: BugReport, { title, problem }: Unfinished): BugReport {
  const { excerpt } = problem;
  if (!is_vague(bug) || !excerpt) return bug;

  const sentences = [`the milestone “${title}” fails even in a run without faults.`, problem.text];
  if (excerpt.label !== undefined) sentences.push(aboutLine(excerpt.label));
  const what = sentences.join(' ').replace(/\.$/, '');

  // The rest of a stall's text and its evidence are about the line that is no longer marked.
  const { place, ...finding } = bug.finding;
  const { trace } = readEvidence(bug.evidence);
  return {
    ...bug,
    ...(place && { evidence: JSON.stringify({ trace }) }),
    finding: {
      ...finding,
      text: finding.text.replace(/ The marked line .*/s, ''),
      also: [what, excerpt.place],
      blamesAlso: true,
    },
  };
}

export function notesOn({ passed, warnings }: Unfinished): string[] {
  const notes = warnings.map(({ text, place }) => (place ? `${place.file}:${place.line}: ${text}` : text));
  if (passed.length > 0) notes.push(`What works without faults: ${passed.join('; ')}.`);
  return notes;
}
