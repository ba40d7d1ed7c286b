/** After a wrong answer: the broken rule, her view, and what can follow. A switch shows Raft's answer instead. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ReplicaConsequence, ReplicaSpec } from '../engine/pkg/raft_playground';
import { filled } from '../ui/filled';
import { useModel } from '../what-if/model';
import { answerText } from './answer';
import { CasePicture } from './case-picture';
import { Mark } from './drawings';
import { HarmfulRun } from './harmful-run';
import { findConsequence, judge, loadCase, type Judged } from './model';
import { Verdict } from './verdict';
import { useReplicaWords } from './words';

interface Props {
  judged: Judged;
  /** Names the case's idea. */
  idea: ComponentChildren;
  nextButton: ComponentChildren;
}

/** Another case of the same idea, with the misconception's answer. The core finds only examples in which that does harm. */
async function loadExample(spec: ReplicaSpec) {
  const loaded = await loadCase({ ...spec, isExample: true, seed: (spec.seed ^ 0x5555_5555) >>> 0 });
  if ('refused' in loaded) return loaded;

  const practice = loaded.answer;
  const answer = practice.misconception!;
  const judged = await judge({ spec: practice.spec, answer });
  return 'refused' in judged ? judged : { answer: { practice, answer, verdict: judged.answer } };
}

/**
 * A verdict explains only the first mistake, and the term and the role come first. But the harm often comes from the
 * rest of the answer, so that is judged again with Raft's term and role.
 */
async function judgeRest({ practice, answer, verdict }: Judged) {
  const { term, role } = verdict.raft;
  if (answer.term === term && answer.role === role) return { answer: verdict };
  return judge({ spec: practice.spec, answer: { ...answer, term, role } });
}

export function Mistake({ judged, idea, nextButton }: Props) {
  const words = useReplicaWords().consequence;
  const [showsExample, setShowsExample] = useState(false);

  if (!showsExample) {
    return (
      <Review {...{ judged, idea, nextButton }} whose="yours" showExample={() => setShowsExample(true)} />
    );
  }

  const buttons = (
    <>
      <button type="button" onClick={() => setShowsExample(false)}>
        {words.back}
      </button>
      {nextButton}
    </>
  );
  return <Example judged={judged} idea={idea} nextButton={buttons} />;
}

function Example({ judged, idea, nextButton }: Props) {
  const words = useReplicaWords().consequence;
  const { output: example, error } = useModel(loadExample, {
    ...judged.practice.spec,
    branch: judged.verdict.branch!,
  });
  if (example) return <Review judged={example} idea={idea} nextButton={nextButton} whose="mistaken" />;

  return (
    <div class="whatif-wait">
      <p role="status">{error ?? words.searching}</p>
      {error && nextButton}
    </div>
  );
}

interface ReviewProps extends Props {
  whose: 'yours' | 'mistaken';
  showExample?: () => void;
}

function Review({ judged, idea, nextButton, whose, showExample }: ReviewProps) {
  const { practice, answer, verdict } = judged;
  const words = useReplicaWords();
  const [showsRaft, setShowsRaft] = useState(false);
  const { output: consequence, error } = useModel(findConsequence, { spec: practice.spec, answer });
  const { output: rest } = useModel(judgeRest, judged);
  const further = rest && !rest.isRight && rest.text !== verdict.text ? rest : undefined;
  const given = practice.case;
  const shown = showsRaft ? verdict.raft : answer;

  const view = (
    <div class="replica-view">
      <strong>{words.verdict.viewWith[showsRaft ? 'rafts' : whose]}</strong>
      <CasePicture given={given} answer={shown} verdict={showsRaft ? undefined : verdict} isSmall />
    </div>
  );
  const answers = (
    <dl class="replica-answers">
      <div>
        <dt>
          <Mark isRight={false} /> {words.verdict[whose]}
        </dt>
        <dd>{answerText(given, answer, words)}</dd>
      </div>
      <div>
        <dt>
          <Mark isRight /> {words.verdict.rafts}
        </dt>
        <dd>{answerText(given, verdict.raft, words)}</dd>
      </div>
    </dl>
  );
  const answerSwitch = (
    <div class="replica-switch" role="group" aria-label={words.verdict.switch}>
      <button type="button" aria-pressed={!showsRaft} onClick={() => setShowsRaft(false)}>
        {words.verdict[whose]}
      </button>
      <button type="button" aria-pressed={showsRaft} onClick={() => setShowsRaft(true)}>
        {words.verdict.rafts}
      </button>
    </div>
  );

  return (
    <div class="replica-review">
      <Verdict given={given} verdict={verdict} further={further}>
        {idea}
      </Verdict>
      {answers}
      <div class="replica-consequence">
        {consequence?.kind === 'harm' ? (
          <HarmfulRun harm={consequence} judged={judged} showsRaft={showsRaft} />
        ) : (
          <NoRun consequence={consequence} error={error} showExample={showExample} />
        )}
      </div>
      {view}
      <div class="replica-end">
        {answerSwitch}
        {nextButton}
      </div>
    </div>
  );
}

interface NoRunProps {
  /** Undefined while the search runs. */
  consequence: Exclude<ReplicaConsequence, { kind: 'harm' }> | undefined;
  error: string | undefined;
  showExample: (() => void) | undefined;
}

function NoRun({ consequence, error, showExample }: NoRunProps) {
  const words = useReplicaWords().consequence;

  return (
    <div class="replica-no-run" role="status">
      {!consequence && <p>{error ?? words.searching}</p>}
      {consequence?.kind === 'slower' && (
        <>
          <strong>{words.slower}</strong>
          <p>{words.slowerWhy}</p>
        </>
      )}
      {consequence?.kind === 'no-harm-found' && (
        <>
          <strong>{words.noHarm}</strong>
          <p>{filled(words.noHarmWhy, { runs: consequence.runs.toLocaleString('en') })}</p>
          {showExample && (
            <button type="button" onClick={showExample}>
              {words.example}
            </button>
          )}
        </>
      )}
    </div>
  );
}
