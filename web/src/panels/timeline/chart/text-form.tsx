/** The chart as text: all figures, and lists of the outages, leaders and slow requests. */
import type { ComponentChild } from 'preact';
import {
  detailedFigures,
  longestOutages,
  millis,
  outageText,
  outcomeFigures,
  type Measurement,
  type RequestDot,
} from '../../../engine/words/measurement';
import { count } from '../../../ui/format';
import { FigureList } from '../figure-list';
import { explainOutage, selectRequest } from './selection';
import { hasOwnMachine } from '../../../state/run/run';

const MAX_ROWS = 50;
const MAX_REQUESTS = 5;

export function TextForm({ measured, dots }: { measured: Measurement; dots: RequestDot[] }) {
  const outages = longestOutages(measured, MAX_ROWS).map((outage) => (
    <li key={outage.from_ms}>
      {outageText(outage)}{' '}
      <button class="go" onClick={() => explainOutage(outage)}>
        Why?
      </button>
    </li>
  ));

  const leaders = measured.leaders.slice(-MAX_ROWS).map(({ replica, region, term, from_ms, until_ms }) => (
    <li key={`${replica} ${from_ms}`}>
      {replica}
      {region === null ? '' : ` (${region})`}, term {term}: {millis(from_ms)} to {millis(until_ms)}
    </li>
  ));

  const answered = dots.filter((dot) => dot.latency_ms !== null);
  const slowest = answered
    .toSorted((one, other) => other.latency_ms! - one.latency_ms!)
    .slice(0, MAX_REQUESTS);
  const writeName = hasOwnMachine.value ? 'Call' : 'Put';
  const requests = slowest.map((dot) => (
    <li key={dot.number}>
      <button class="go" onClick={() => selectRequest(dot.number)}>
        {dot.is_get ? 'Get' : writeName} at {millis(dot.asked_ms)} took {millis(dot.latency_ms!)}
      </button>
    </li>
  ));

  return (
    <div class="client-text" role="group" aria-label="The chart as text" tabIndex={0}>
      <FigureList
        figures={[
          ...outcomeFigures(measured),
          ...detailedFigures(measured),
          ['messages', count(measured.messages)],
        ]}
      />
      <List title="Longest outages" rows={outages} />
      <List title="Latest leaders" rows={leaders} />
      <List title="Slow requests" rows={requests} />
    </div>
  );
}

function List({ title, rows }: { title: string; rows: ComponentChild[] }) {
  if (rows.length === 0) return null;

  return (
    <div>
      <h3>{title}</h3>
      <ul>{rows}</ul>
    </div>
  );
}
