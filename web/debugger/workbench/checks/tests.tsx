/** The CS 3700 tests on the draft: a row for each, with the seeds that are worth a look. */
import { signal } from '@preact/signals';
import { count, plural } from '../../../src/ui/format';
import { limits, range, worst } from '../../../src/panels/grader/format';
import { Icon } from '../../../src/ui/icons';
import { MAX_SEEDS, tests, type Cs3700Test } from '../../../src/state/controls/grader';
import { TIERS, worstTier, type FigureTally } from '../../../src/grading/tally';
import { Problem } from './problem';
import { findInProgram } from './search';
import { lookOf } from '../frame/main-action';
import { openSeed } from '../running';
import {
  areOutdated,
  cancel,
  findingOf,
  passesAll,
  progress,
  results,
  runTests,
  type Result,
} from './testing';
import { Whole } from '../whole';

const seeds = signal(1);

export function Tests() {
  const [all, going] = [tests.value, progress.value];
  const tallies = all.flatMap(({ name }) => results.value.get(name)?.tally ?? []);
  const passed = tallies.filter((tally) => tally.passed === tally.seeds).length;
  return (
    <div class="bench-page">
      <div class="bench-row">
        <button
          class={going ? 'test-all' : `test-all ${lookOf('tests')}`}
          onClick={() => (going ? cancel() : void runTests(all, seeds.peek()))}
        >
          {going ? 'Cancel' : `Run ${plural(all.length, 'test')}`}
        </button>
        <Whole
          label="Seeds"
          value={seeds.value}
          min={1}
          max={MAX_SEEDS}
          set={(many) => (seeds.value = many)}
        />
        {going ? <progress aria-label="Runs completed" value={going.done} max={going.all} /> : null}
        <span role="status">
          {going
            ? `${count(going.done)} of ${count(going.all)}`
            : tallies.length > 0 &&
              `${passed} of ${tallies.length} passed${areOutdated.value ? ', before your last change' : ''}`}
        </span>
      </div>
      {passesAll.value ? (
        <div class="bench-offer">
          <p>
            <b>The course’s tests pass.</b> They try only a few fixed faults, so a wrong Raft can pass them.
            The search tries many more, in random order.
          </p>
          <button class={lookOf('search')} onClick={() => void findInProgram()}>
            Find bugs
          </button>
        </div>
      ) : null}
      {tallies.length > 0 ? (
        <p class="quiet-text">
          The course gives each metric bonus, full, partial or no credit. Lower is better. With several seeds,
          the worst tier is shown.
        </p>
      ) : null}
      <ul class="program-tests" data-outdated={areOutdated.value}>
        {all.map((test) => (
          <Row key={test.id} test={test} result={results.value.get(test.name)} />
        ))}
      </ul>
    </div>
  );
}

const FIGURES = {
  total_msgs: 'messages',
  failures: 'failures',
  duplicates: 'duplicates',
  median_latency: 'ms latency',
};

/** "bonus is below 1200": what the next better tier needs, or else what this one does. */
function limitOf(figure: FigureTally): string {
  const [tier, all] = [worstTier(figure), limits(figure)];
  if (tier === null) return '';
  const nth = TIERS.indexOf(tier);
  // No figure is below 0.
  return Number(all[nth - 1]) > 0 ? `${TIERS[nth - 1]!} is below ${all[nth - 1]!}` : `below ${all[nth] ?? 0}`;
}

function Figure({ figure, seeds }: { figure: FigureTally; seeds: number }) {
  const tier = worstTier(figure);
  return (
    <small>
      <span>
        {range(figure.name, figure.range)} {FIGURES[figure.name]}
      </span>{' '}
      {tier === null ? null : (
        <>
          <em class={tier}>{worst(figure, seeds)}</em>, {limitOf(figure)}
        </>
      )}
    </small>
  );
}

/** The reason for a failure is always in view. Those for lost credit would fill the page. */
function Causes({ problems, passes }: { problems: NonNullable<Result['problems']>; passes: boolean }) {
  const all = problems.map((problem, nth) => <Problem key={nth} problem={problem} />);
  if (!passes) return <>{all}</>;
  return (
    <details class="quiet-text">
      <summary>Why it earns less than full credit</summary>
      {all}
    </details>
  );
}

function Row({ test, result }: { test: Cs3700Test; result: Result | undefined }) {
  const { name, text } = test;
  const tally = result?.tally;
  const passes = tally?.passed === tally?.seeds;
  return (
    <li>
      <div class="bench-row">
        <b>{name}</b>
        {tally ? (
          <span class={passes ? 'passes' : 'fails'}>
            <Icon name={passes ? 'ok' : 'fail'} size={12} />{' '}
            {tally.seeds > 1 ? `${tally.passed} of ${tally.seeds}` : passes ? 'passed' : 'failed'}
          </span>
        ) : null}
        <button
          class="go"
          aria-label={`Test ${name}`}
          disabled={progress.value !== null}
          onClick={() => void runTests([test], seeds.peek())}
        >
          Test
        </button>
      </div>
      {tally ? (
        <div class="figures">
          {tally.figures.map((figure) => (
            <Figure key={figure.name} figure={figure} seeds={tally.seeds} />
          ))}
        </div>
      ) : null}
      {result?.problems?.length ? <Causes problems={result.problems} passes={passes} /> : null}
      {result && tally?.findings[0] ? (
        <p>
          {[findingOf(result, tally.findings[0]).text, ...(result.remarks?.[tally.findings[0].seed] ?? [])]
            .filter((sentence) => sentence !== result.problems?.[0]?.text)
            .join(' ')}{' '}
          {tally.findings.map((finding, nth) => (
            <button
              key={finding.seed}
              class="go"
              title={findingOf(result, finding).text}
              aria-label={`Show seed ${finding.seed} of ${name}`}
              onClick={() =>
                void openSeed({ name, text }, finding.seed, findingOf(result, finding), !areOutdated.peek())
              }
            >
              {nth === 0 ? 'Show seed ' : ''}
              {finding.seed}
            </button>
          ))}
        </p>
      ) : null}
    </li>
  );
}
