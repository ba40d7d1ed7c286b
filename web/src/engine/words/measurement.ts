/** A run's measurement in words, for the page and the command line. The core measures (`crate/sim/src/measure`). */
import type { Latency, MeasuredOutage, MeasuredRequests, Measurement } from '../pkg/raft_playground';

export type {
  MeasuredLeader,
  MeasuredOutage,
  Measurement,
  RequestDot,
  RequestParts,
} from '../pkg/raft_playground';

/** The name of a figure, and its value in words. */
export type Figure = [name: string, value: string];

const count = (n: number): string => n.toLocaleString('en');

/** "1,401 ms", "2.35 ms" */
export function millis(ms: number): string {
  // With options, each call builds a new formatter, and the chart calls this often.
  const text = ms < 10 ? ms.toLocaleString('en', { maximumFractionDigits: 2 }) : count(Math.round(ms));
  return `${text} ms`;
}

function latencyText(latency: Latency | null, { failed }: MeasuredRequests): string {
  if (latency === null) return '–';
  if (latency !== 'never') return millis(latency);

  // A failed request did get an answer.
  return failed > 0 ? 'no success' : 'no answer';
}

export const outageLength = (outage: MeasuredOutage): number => outage.until_ms - outage.from_ms;

export function longestOutages({ outages }: Measurement, max: number): MeasuredOutage[] {
  return outages.toSorted((one, other) => outageLength(other) - outageLength(one)).slice(0, max);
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

  if (puts.sent > 0) figures.push(['Median put', latencyText(puts.after_start.median_ms, puts)]);
  if (gets.sent > 0) figures.push(['Median get', latencyText(gets.after_start.median_ms, gets)]);

  // Without steady load, a failover may fall between two requests, and cause no outage.
  if (!measured.has_load && measured.failovers.length > 0)
    figures.push(['Longest failover', longestFailover(measured)]);

  if (puts.sent + gets.sent > 0) {
    const [longest] = longestOutages(measured, 1);
    const outage = longest ? millis(outageLength(longest)) + (longest.over ? '' : ' so far') : 'none';
    const overdue = puts.unanswered - puts.in_flight + gets.unanswered - gets.in_flight;
    figures.push(['Longest outage', outage], ['Overdue', count(overdue)]);
    if (measured.has_load) figures.push(['Availability', percent(availability)]);
  }

  figures.push(['Leader changes', count(measured.leader_changes)]);
  return figures;
}

/** The requests, and their outcomes, which add up to them. */
export function outcomeFigures({ puts, gets }: Measurement): Figure[] {
  const failed = puts.failed + gets.failed;
  const inFlight = puts.in_flight + gets.in_flight;
  const meaning = failed > 0 ? ' (the last answer was a refusal or a redirect)' : '';
  const recent = inFlight > 0 ? ` (${inFlight} still in flight)` : '';

  return [
    ['requests', `${puts.sent + gets.sent}`],
    ['ok', `${puts.ok + gets.ok}`],
    ['failed', `${failed}${meaning}`],
    ['unanswered', `${puts.unanswered + gets.unanswered}${recent}`],
  ];
}

/** The other figures, apart from the number of messages, under the names that `run` prints. */
export function detailedFigures(measured: Measurement): Figure[] {
  const { puts, gets, outages, failovers } = measured;
  const figures: Figure[] = [];

  if (puts.sent > 0) figures.push(['puts', requestsText(puts)]);
  if (gets.sent > 0) figures.push(['gets', requestsText(gets)]);

  if (puts.sent + gets.sent > 0) {
    const [longest] = longestOutages(measured, 1);

    figures.push(
      ['latency', 'leaves out requests from before the first leader'],
      ['outages', longest ? `${count(outages.length)}; longest: ${outageText(longest)}` : '0'],
      ['available', availabilityText(measured)],
    );
  }

  figures.push(['elections', `${count(measured.elections)} started, ${count(measured.leaders.length)} won`]);
  if (failovers.length > 0) {
    figures.push(['failovers', `${count(failovers.length)}; longest: ${longestFailover(measured)}`]);
  }

  figures.push(['models', measured.raft.text]);
  return figures;
}

function availabilityText({ availability, has_load, outages }: Measurement): string {
  if (has_load) return percent(availability);

  const aboutOutages = outages.length > 0 ? '; an outage may be just one waiting request' : '';
  return `unknown without steady load up to the end${aboutOutages}`;
}

function requestsText(requests: MeasuredRequests): string {
  const { sent, ok, after_start } = requests;
  const { median_ms, p99_ms, max_ms } = after_start;
  const answered = `${count(ok)} of ${count(sent)} ok`;
  if (median_ms === null) return answered;

  const [median, p99, slowest] = [median_ms, p99_ms, max_ms].map((latency) => latencyText(latency, requests));
  return `${answered}; median: ${median}, 99th percentile: ${p99}, slowest: ${slowest}`;
}

function longestFailover({ failovers }: Measurement): string {
  let longest = 0;
  for (const { from_ms, until_ms } of failovers) {
    if (until_ms === null) return 'no new leader yet';
    longest = Math.max(longest, until_ms - from_ms);
  }
  return millis(longest);
}
