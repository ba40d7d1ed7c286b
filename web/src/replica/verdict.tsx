/** Whether an answer is right, why, and the line of the rules that decides it. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { replicaName } from '../engine/protocol/packed';
import type { ReplicaCase, ReplicaVerdict } from '../engine/pkg/raft_playground';
import { withPage } from '../site/activity';
import { RULE_COLUMNS } from '../site/rule-lines';
import { filled } from '../ui/filled';
import { useWords } from '../what-if/figure/words';
import { branchesOf, ideasOf } from './branches';
import { Mark } from './drawings';
import { useReplicaWords } from './words';

/** A line of the rules page, with what a reader of that page sees around it. */
function findLine(name: string) {
  for (const box of RULE_COLUMNS.flat()) {
    for (const { title, lines } of box.groups) {
      const position = lines.findIndex((line) => line.name === name);
      const line = lines[position];
      if (!line) continue;

      const parent = line.isNested
        ? lines.slice(0, position).findLast(({ isNested }) => !isNested)
        : undefined;
      const isAboutRole = box.title === 'Rules for servers';
      const paper = line.paper || parent?.paper;
      const place = [isAboutRole ? title : box.title, paper].filter(Boolean).join(', ');

      let lead = parent?.sentence ?? '';
      if (box.title === 'RequestVote RPC') lead = 'One of three conditions for a vote:';
      if (line.field) lead = `\`${line.field}\`:`;
      return { place, paper, lead, sentence: line.sentence };
    }
  }
  throw new Error(`the rules have no line "${name}"`);
}

/** Only these cases are about the commit rule's condition on the term. */
const OWN_TERM_BRANCHES = branchesOf(ideasOf(8));

const withCode = (text: string) =>
  text.split('`').map((piece, nth) => (nth % 2 === 1 ? <code>{piece}</code> : piece));

function useExplanation({ text, fact }: ReplicaVerdict): string {
  const { facts } = useReplicaWords();
  const { roles } = useWords();
  if (!facts) return text;

  const values: Record<string, string | number> = { ...fact };
  if ('candidate' in fact) values['candidate'] = replicaName(fact.candidate);
  if ('role' in fact) values['role'] = roles[fact.role];
  return filled(facts[fact.kind], values);
}

interface Props {
  given: ReplicaCase;
  verdict: ReplicaVerdict;
  /** The verdict on the rest of her answer, if that is wrong too. */
  further?: ReplicaVerdict | undefined;
  /** A last line, about the case's idea. */
  children?: ComponentChildren;
}

/** It takes the focus, because the button that led here is gone. */
export function Verdict({ given, verdict, further, children }: Props) {
  const words = useReplicaWords();
  const explanation = useExplanation(verdict);
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    root.current!.focus({ preventScroll: true });
    if (verdict.isRight) root.current!.scrollIntoView({ block: 'nearest' });
    else root.current!.closest('.replica-card')!.scrollIntoView({ block: 'start' });
  }, []);

  const line = findLine(verdict.line);
  const beforeLogs: Record<string, string> = given.log ? {} : words.verdict.linesBeforeLogs;
  const reworded = beforeLogs[verdict.line] ?? words.lines?.[verdict.line];
  const sentence = reworded ?? line.sentence;

  // Of a line with two conditions, only the one that decides is marked.
  const stresses: Record<string, string> = words.verdict.stress;
  const clause = stresses[verdict.fact.kind] ?? '';
  const stressed = clause && sentence.includes(clause) ? clause : sentence;
  const [before = '', after = ''] = sentence.split(stressed);

  const isAboutOwnTerm = verdict.branch === undefined || OWN_TERM_BRANCHES.includes(verdict.branch);
  const pointsForward = verdict.line === 'leader.commits' && !isAboutOwnTerm;

  return (
    <div ref={root} class="replica-verdict" data-right={verdict.isRight} tabIndex={-1}>
      <Mark isRight={verdict.isRight} />
      <strong>{explanation}</strong>
      <p class="replica-rule">
        {!reworded && withCode(line.lead)} {withCode(before)}
        <mark>{withCode(stressed)}</mark>
        {withCode(after)} {pointsForward && words.verdict.laterChapter}
      </p>
      {further && <FurtherMistake verdict={further} />}
      <p class="replica-idea">
        {children}
        {/* In this tab, the link would end her series. */}
        <a href={withPage(`#rules.${verdict.line}`)} target="_blank" rel="noopener">
          {filled(words.verdict.rules, { place: given.log ? line.place : line.paper || line.place })}
        </a>
      </p>
    </div>
  );
}

function FurtherMistake({ verdict }: { verdict: ReplicaVerdict }) {
  return (
    <p>
      <b>{useReplicaWords().verdict.further}</b> {useExplanation(verdict)}
    </p>
  );
}
