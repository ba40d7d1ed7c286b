/** The figures of a comparison: one metric in detail, and the medians of all. */
import { figure, sampleNote, shownMetrics, statisticNames, variantLabels } from '../../engine/jobs/compare';
import type { MetricSummary } from '../../engine/pkg/raft_playground.js';
import { Icon } from '../../ui/icons';
import { colorClass } from './chart';
import { watch } from './stand-in';
import { chooseMeasure, type Result } from './state';

export function MetricTable({ result, metric }: { result: Result; metric: MetricSummary }) {
  const { unit, label, variants } = metric;

  return (
    <table class="compare-table" aria-label={label}>
      <thead>
        <tr>
          <th scope="col">{result.plan.varies?.replace(/^With and without: /, '') ?? 'Runs'}</th>
          {statisticNames(metric).map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {variants.map((figures, variant) => (
          <tr key={variant}>
            <th scope="row" class={colorClass(variant)}>
              {variantLabels(result)[variant]}
            </th>
            <td>
              <b>{figure(figures?.median, unit)}</b>
              <small>{sampleNote(figures)}</small>
            </td>
            <td>{figure(figures?.mean, unit)}</td>
            <td>{figure(figures?.p99, unit)}</td>
            <td>
              {figures ? (
                <button
                  class="go"
                  title="Watch the worst run"
                  onClick={() => void watch(result, { variant, seed: figures.worst_seed }, metric.metric)}
                >
                  <span class="unseen">Watch the worst run: </span>
                  {figure(figures.worst, unit)}
                  <Icon name="play" size={11} />
                </button>
              ) : (
                '–'
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function MediansTable({ result }: { result: Result }) {
  const { summary } = result;
  const showInChart = ({ metric }: MetricSummary): void => {
    chooseMeasure(metric);
    document.querySelector<HTMLElement>('.compare-metric select')?.focus();
  };

  return (
    <div class="compare-scroll">
      <table class="compare-table" aria-label="All measurements">
        <thead>
          <tr>
            <th scope="col">Median of the runs</th>
            {variantLabels(result).map((label, variant) => (
              <th key={variant} scope="col" class={colorClass(variant)}>
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shownMetrics(summary).map((metric) => (
            <tr key={metric.metric}>
              <th scope="row">
                <button class="go" title="Show this in the chart" onClick={() => showInChart(metric)}>
                  {metric.label}
                </button>
              </th>
              {metric.variants.map((figures, variant) => (
                <td key={variant}>
                  {figure(figures?.median, metric.unit)}
                  <small>{sampleNote(figures)}</small>
                </td>
              ))}
            </tr>
          ))}
          {summary.leader_regions.map(([region, shares]) => (
            <tr key={`in ${region}`}>
              <th scope="row">Runs that end with the leader in {region}</th>
              {shares.map((share, variant) => (
                <td key={variant}>{figure(share, '%')}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
