/** A run's measurement in words, for the page and the command line. The core measures (`crate/sim/src/measure`). */
import type { Latency, MeasuredOutage, MeasuredRequests, Measurement } from './pkg/raft_playground';

export type {
  MeasuredLeader,
  MeasuredOutage,
  Measurement,
  RequestDot,
  RequestParts,
} from './pkg/raft_playground';

/** The name of a figure, and its value in words. */
export type Figure = [name: string, value: string];

const count = (n: number): string => n.toLocaleString('en');

/** "1,401 ms", "2.35 ms" */
export function millis(ms: number): string {
  return `${ms.toLocaleString('en', { maximumFractionDigits: ms < 10 ? 2 : 0 })} ms`;
}

function latencyText(latency: Latency | null): string {
  if (latency === null) return '–';
  return latency === 'never' ? 'no answer' : millis(latency);
}

export const outageLength = (outage: MeasuredOutage): number => outage.until_ms - outage.from_ms;

export function longestOutages({ outages }: Measurement, most: number): MeasuredOutage[] {
  return outages.toSorted((one, other) => outageLength(other) - outageLength(one)).slice(0, most);
}

export function outageText(outage: MeasuredOutage): string {
  const end = outage.over ? millis(outage.until_ms) : 'the end';
  return `${millis(outageLength(outage))}, from ${millis(outage.from_ms)} to ${end}`;
}

/** Rounds down, so that a run with an outage never shows 100%. */
function percent(share: number | null): string {
  return share === null ? '–' : `${Math.floor(share * 1000) / 10}%`;
}

/** The few figures that fit in one line. */
export function mainFigures(measured: Measurement): Figure[] {
  const { puts, gets, availability } = measured;
  const figures: Figure[] = [];

  if (puts.sent > 0) figures.push(['Median put', latencyText(puts.after_start.median_ms)]);
  if (gets.sent > 0) figures.push(['Median get', latencyText(gets.after_start.median_ms)]);

  if (puts.sent + gets.sent === 0) {
    if (measured.failovers.length > 0) figures.push(['Longest failover', longestFailover(measured)]);
  } else {
    const [longest] = longestOutages(measured, 1);
    const outage = longest ? millis(outageLength(longest)) + (longest.over ? '' : ' so far') : 'none';
    const overdue = puts.unanswered - puts.in_flight + gets.unanswered - gets.in_flight;
    figures.push(
      ['Longest outage', outage],
      ['Overdue', count(overdue)],
      ['Availability', percent(availability)],
    );
  }

  figures.push(['Leader changes', count(measured.leader_changes)]);
  return figures;
}

/** All figures but the number of messages, under the names that `run` prints. */
export function allFigures(measured: Measurement): Figure[] {
  const { puts, gets, availability, outages, failovers } = measured;
  const figures: Figure[] = [];

  if (puts.sent > 0) figures.push(['puts', requestsText(puts)]);
  if (gets.sent > 0) figures.push(['gets', requestsText(gets)]);

  if (puts.sent + gets.sent > 0) {
    const inFlight = puts.in_flight + gets.in_flight;
    const recent = inFlight > 0 ? ` (${count(inFlight)} still in flight)` : '';
    const [longest] = longestOutages(measured, 1);

    figures.push(
      ['latency', 'leaves out requests from before the first leader'],
      ['unanswered', count(puts.unanswered + gets.unanswered) + recent],
      ['outages', longest ? `${count(outages.length)}; longest: ${outageText(longest)}` : '0'],
      ['available', percent(availability)],
    );
  }

  figures.push(['elections', `${count(measured.elections)} started, ${count(measured.leaders.length)} won`]);
  if (failovers.length > 0) {
    figures.push(['failovers', `${count(failovers.length)}; longest: ${longestFailover(measured)}`]);
  }

  figures.push(['models', measured.raft.text]);
  return figures;
}

function requestsText({ sent, ok, after_start }: MeasuredRequests): string {
  const { median_ms, p99_ms, max_ms } = after_start;
  const answered = `${count(ok)} of ${count(sent)} ok`;
  if (median_ms === null) return answered;

  return `${answered}; median: ${latencyText(median_ms)}, 99th percentile: ${latencyText(p99_ms)}, slowest: ${latencyText(max_ms)}`;
}

function longestFailover({ failovers }: Measurement): string {
  let longest = 0;
  for (const { from_ms, until_ms } of failovers) {
    if (until_ms === null) return 'no new leader yet';
    longest = Math.max(longest, until_ms - from_ms);
  }
  return millis(longest);
}
