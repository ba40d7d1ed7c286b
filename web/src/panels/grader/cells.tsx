/** Cells shared by the table and the cards. */
import type { Cs3700Test } from '../../state/controls/grader';
import { OWN, progress, tallies } from '../../state/controls/grader';
import { MAX_FINDINGS, NOTHING, worstTier, type FigureTally, type Tally } from '../../grading/tally';
import { count } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { remove } from './own-files';
import { openFinding, openSeed } from './stage';
import {
  bounds,
  invariants,
  latency,
  linearizable,
  range,
  storm,
  tiers,
  verdict,
  worst,
  type CellText,
} from './format';

const ICONS = { good: 'ok', bad: 'fail', open: 'wait' } as const;

export function VerdictBadge({ tally }: { tally: Tally }) {
  const { text, tone } = verdict(tally);
  if (tone === 'none') return <span class="quiet-text">{text}</span>;
  return (
    <span class={`grader-verdict ${tone}`}>
      <Icon name={ICONS[tone]} size={12} />
      {text}
    </span>
  );
}

/** Removes a user's test file from the list. Bundled tests cannot be removed. */
export function Remove({ test }: { test: Cs3700Test }) {
  if (test.group !== OWN) return null;
  return (
    <button
      class="quiet square"
      disabled={progress.value !== null}
      aria-label={`Remove ${test.name}`}
      title="Remove from the list"
      onClick={() => remove(test)}
    >
      <Icon name="close" size={12} />
    </button>
  );
}

/** Marks the name of a test whose file has something that the grader ignores. */
export const WarningMark = ({ tally: { warnings } }: { tally: Tally }) =>
  warnings.length > 0 ? <span title={warnings.join(' ')}> *</span> : null;

interface FigureProps {
  figure: FigureTally | undefined;
  seeds: number;
  /** Show all tiers with their counts. Otherwise show the worst, with the rest in a tooltip. */
  whole?: boolean;
}

/** A figure with its tier, and the bounds of the tiers below it. */
export function FigureCell({ figure, seeds, whole = false }: FigureProps) {
  if (!figure) return <span class="quiet-text">–</span>;
  const tier = worstTier(figure);
  const all = tiers(figure, seeds);
  return (
    <span class="figure">
      <b>
        {range(figure.name, figure.range)}
        {whole && figure.name === 'median_latency' && figure.range ? <Model /> : null}
      </b>
      <span class={`tier ${tier ?? ''}`} title={all}>
        {whole ? all : worst(figure, seeds)}
      </span>
      <small>{bounds(figure)}</small>
    </span>
  );
}

export function CheckCells({ tally }: { tally: Tally }) {
  return (
    <>
      <td class="of-us">
        <Word of={linearizable(tally)} />
      </td>
      <td>
        <Word of={invariants(tally)} />
      </td>
      <td>
        <Word of={storm(tally)} />
      </td>
      <td>
        <WithoutRedirects tally={tally} />
      </td>
    </>
  );
}

export function Word({ of: { text, tone } }: { of: CellText }) {
  return (
    <span class={`word ${tone}`}>
      {tone === 'bad' || tone === 'open' ? <Icon name={ICONS[tone]} size={12} /> : null}
      {text}
    </span>
  );
}

export function WithoutRedirects({ tally: { withoutRedirects } }: { tally: Tally }) {
  if (withoutRedirects === null) return <span class="quiet-text">–</span>;
  const { least: min, most: max } = withoutRedirects;
  return <span>{min === max ? latency(min) : `${latency(min)}–${latency(max)}`}</span>;
}

/** Labels a latency as simulated ms, where no heading does. */
export const Model = () => <small> ms, model</small>;

/** The failed seeds with their reasons, and any warnings about the file. */
export function Findings({ test }: { test: Cs3700Test }) {
  const tally = tallies.value.get(test.id) ?? NOTHING;
  const others = tally.found - tally.findings.length;
  const several = tally.seeds > 1 ? tally.figures.filter(({ bounds: three }) => three !== null) : [];
  return (
    <div class="findings">
      {several.length > 0 ? (
        <p class="quiet-text">
          {several.map((figure) => `${figure.name}: ${tiers(figure, tally.seeds)}`).join(' · ')}
        </p>
      ) : null}
      {tally.findings.length === 0 ? (
        <p>
          No problems found.{' '}
          <button class="go" onClick={() => void openSeed(test, 1)}>
            Open seed 1
          </button>{' '}
          on the stage anyway.
        </p>
      ) : (
        <ul>
          {tally.findings.map((finding) => (
            <li key={finding.seed}>
              <button
                class={`go ${finding.failed ? 'failed' : 'objected'}`}
                onClick={() => void openFinding(test, finding)}
              >
                Open seed {count(finding.seed)}
              </button>{' '}
              {finding.reasons.join('; ')}
            </li>
          ))}
        </ul>
      )}
      {others > 0 ? (
        <p class="quiet-text">
          and {count(others)} more: the first {MAX_FINDINGS} are listed.
        </p>
      ) : null}
      {tally.warnings.map((warning) => (
        <p key={warning} class="quiet-text">
          * {warning}
        </p>
      ))}
    </div>
  );
}
