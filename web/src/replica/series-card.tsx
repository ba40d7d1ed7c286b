/** The card that leads through a series of cases, with a verdict after each. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type {
  ReplicaAnswer,
  ReplicaPractice,
  ReplicaSpec,
  ReplicaVerdict,
} from '../engine/pkg/raft_playground';
import { refusalText } from '../puzzles/logs/solver';
import { filled } from '../ui/filled';
import { absorbSecondClick } from '../ui/second-click';
import { useWords } from '../what-if/figure/words';
import { useModel } from '../what-if/model';
import { blankAnswer } from './answer';
import { ideaOf } from './branches';
import { CaseForm, promptOf } from './case-form';
import { CasePicture } from './case-picture';
import { Mark } from './drawings';
import { ideaName, missedRule } from './missed-rule';
import { Mistake } from './mistake';
import { judge, loadCase, prepareCase, type Judged } from './model';
import { casesLeftIn, neededFor } from './progress';
import { recordResult, startSeries, withNextCase, type Series } from './series';
import { Verdict } from './verdict';
import { useReplicaWords } from './words';

interface Props extends Pick<Series, 'chapter' | 'ideas' | 'isEndless'> {
  onAnswer?: () => void;
}

export function SeriesCard({ onAnswer, ...goal }: Props) {
  const [series, setSeries] = useState(() => startSeries(goal, Math.random));
  const [turn, setTurn] = useState(0);
  const { chapter, current, upcoming } = series;

  function show(next: Series): void {
    setSeries(next);
    setTurn(turn + 1);
  }

  function record({ isRight, branch }: ReplicaVerdict): void {
    setSeries(recordResult(series, isRight ? undefined : branch, Math.random));
    onAnswer?.();
  }

  return (
    <div class="whatif-figure replica-card">
      {current ? (
        <LoadedCase
          key={turn}
          series={series}
          spec={{ ...current, chapter }}
          nextSpec={upcoming[0] && { ...upcoming[0], chapter }}
          takesFocus={turn > 0}
          onJudged={record}
          onNext={(event) => {
            absorbSecondClick(event);
            show(withNextCase(series, Math.random));
          }}
        />
      ) : (
        <Summary
          series={series}
          takesFocus={turn > 0}
          onPractice={(event) => {
            absorbSecondClick(event);
            show(startSeries({ ...goal, isEndless: true }, Math.random));
          }}
        />
      )}
    </div>
  );
}

/** Only the latest results are shown, so that the row never wraps. */
const MAX_RESULTS = 5;

function Title({ series, isOpen }: { series: Series; isOpen: boolean }) {
  const words = useReplicaWords();
  const { results, isEndless } = series;
  const right = results.filter(Boolean).length;

  const score = filled(words.series.score, { right, count: results.length });
  const left = casesLeftIn(series.ideas);
  const label = isEndless ? score : filled(words.series.dots, { right, wrong: results.length - right, left });

  // A case that she has passed before does not lower the count.
  const isExtra = isOpen && neededFor(series.current!.branch) === 0;
  const count = filled(isExtra ? words.series.extra : words.series.left, { left });

  return (
    <>
      <strong>{words.title}</strong>
      <span class="replica-results" role="img" aria-label={label}>
        {results.slice(-MAX_RESULTS).map((isRight, nth) => (
          <Mark key={nth} isRight={isRight} />
        ))}
        {isOpen && <i />}
        {!isEndless && left > 0 && <small>{count}</small>}
        {isEndless && results.length > 0 && <small>{score}</small>}
      </span>
    </>
  );
}

interface CaseProps {
  series: Series;
  spec: ReplicaSpec;
  nextSpec: ReplicaSpec | undefined;
  takesFocus: boolean;
  onJudged(verdict: ReplicaVerdict): void;
  onNext(event: MouseEvent): void;
}

function LoadedCase(props: CaseProps) {
  const { loading, retry } = useWords();
  const { series, spec, nextSpec } = props;
  const [attempt, setAttempt] = useState(0);
  const { output: practice, error } = useModel(() => loadCase(spec), attempt);

  useEffect(() => {
    if (practice && nextSpec) prepareCase(nextSpec);
  }, [practice, nextSpec?.seed]);

  if (practice) return <Case {...props} practice={practice} />;

  return (
    <>
      <div class="replica-head">
        <Title series={series} isOpen />
      </div>
      <p class="whatif-wait" role="status">
        {error ?? loading}
        {error && <button onClick={() => setAttempt(attempt + 1)}>{retry}</button>}
      </p>
    </>
  );
}

function Case({ series, practice, takesFocus, onJudged, onNext }: CaseProps & { practice: ReplicaPractice }) {
  const words = useReplicaWords();
  const given = practice.case;
  const [answer, setAnswer] = useState(() => blankAnswer(given));
  const [judged, setJudged] = useState<Judged>();
  const [error, setError] = useState('');
  const isSubmitted = useRef(false);

  async function submit(submitted: ReplicaAnswer): Promise<void> {
    // A double click must not count twice.
    if (isSubmitted.current) return;
    isSubmitted.current = true;

    const result = await judge({ spec: practice.spec, answer: submitted });
    if ('refused' in result) {
      isSubmitted.current = false;
      setError(refusalText(result.refused));
      return;
    }
    setJudged({ practice, answer: submitted, verdict: result.answer });
    onJudged(result.answer);
  }

  if (!judged) {
    return (
      <>
        <CaseForm
          {...{ given, answer, takesFocus }}
          head={<Title series={series} isOpen />}
          onChange={setAnswer}
          onSubmit={(submitted) => void submit(submitted)}
        />
        {error && <p role="alert">{error}</p>}
      </>
    );
  }

  const { isRight, branch } = judged.verdict;
  const about = isRight ? words.verdict.idea : words.verdict.missedIdea;
  const idea = (
    <span>
      {filled(about, {
        idea: isRight ? ideaName(ideaOf(branch!), words) : missedRule(judged.verdict, words),
      })}
    </span>
  );
  const nextButton = (
    <button type="button" class="primary" onClick={onNext}>
      {series.upcoming.length > 0 ? words.buttons.next : words.buttons.finish}
    </button>
  );

  return (
    <>
      <div class="replica-head">
        <Title series={series} isOpen={false} />
      </div>
      {isRight ? (
        <RightAnswer {...{ judged, idea, nextButton }} />
      ) : (
        <Mistake {...{ judged, idea, nextButton }} />
      )}
    </>
  );
}

interface RightProps {
  judged: Judged;
  idea: ComponentChildren;
  nextButton: ComponentChildren;
}

function RightAnswer({ judged: { practice, answer, verdict }, idea, nextButton }: RightProps) {
  return (
    <>
      <p class="replica-prompt">{promptOf(practice.case, useReplicaWords())}</p>
      <CasePicture given={practice.case} answer={answer} />
      <div class="replica-end replica-solved">
        <Verdict given={practice.case} verdict={verdict}>
          {idea}
        </Verdict>
        {nextButton}
      </div>
    </>
  );
}

interface SummaryProps {
  series: Series;
  takesFocus: boolean;
  onPractice(event: MouseEvent): void;
}

function Summary({ series, takesFocus, onPractice }: SummaryProps) {
  const words = useReplicaWords();
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (takesFocus) root.current!.focus();
  }, []);

  return (
    <>
      <div class="replica-head">
        <Title series={series} isOpen={false} />
      </div>
      <div ref={root} class="replica-summary" tabIndex={-1}>
        <strong>{words.series.learned}</strong>
        <ul>
          {series.ideas.map((idea) => (
            <li key={idea}>
              <Mark isRight /> {ideaName(idea, words)}
            </li>
          ))}
        </ul>
        <button type="button" onClick={onPractice}>
          {words.buttons.practice}
        </button>
      </div>
    </>
  );
}
