/** What a level's clients have asked and heard. Each request is a bar in time, so that overlaps can be seen. */
import type { WhatIfRequest, WhatIfRun } from '../../engine/pkg/raft_playground';
import { clientText } from './captions';
import { useWords } from './words';

/** The style sheet reserves this many rows, so that a new request does not move the buttons. */
const ROWS = 3;

const MIN_COLUMNS = 5;

const TONES = {
  'waiting-write': 'warn',
  'waiting-read': 'warn',
  'confirmed-write': 'ok',
  'answered-read': 'accent',
  'rejected-read': 'plain',
};

interface Span {
  request: WhatIfRequest;
  /** The steps in which it was sent and answered. A request without an answer ends at infinity. */
  from: number;
  to: number;
}

export function spansAt(run: WhatIfRun, position: number): Span[] {
  const history = run.steps.slice(0, position).map(({ clients }) => clients?.requests ?? []);

  return (history.at(-1) ?? []).map((request, nth) => {
    const from = history.findIndex((requests) => nth < requests.length);
    if (request.kind === 'waiting-read' || request.kind === 'waiting-write')
      return { request, from, to: Infinity };
    return { request, from, to: history.findIndex((requests) => requests[nth]?.kind === request.kind) };
  });
}

/** Those that the goal or a caption refers to, and then the latest. */
function shownSpans(spans: Span[], overlapping: Span[]): Span[] {
  const retried = spans.slice(0, 1).filter(({ to }) => to === Infinity);
  const confirmed = spans.filter(({ request }) => request.kind === 'confirmed-write').slice(-1);
  const byImportance = new Set([...overlapping, ...retried, ...confirmed, ...spans.toReversed()]);
  return [...byImportance].slice(0, ROWS).sort((one, other) => one.from - other.from);
}

export function Requests({ run, position }: { run: WhatIfRun; position: number }) {
  const { clients } = useWords();
  const spans = spansAt(run, position);
  if (spans.length === 0) return null;

  const miss = position === run.steps.length ? run.nearMiss : undefined;
  const overlapping = miss?.kind === 'overlapping-read' ? [spans[miss.read]!, spans[miss.write]!] : [];
  const shown = shownSpans(spans, overlapping);

  // Only the order matters, so each step in which a request began or ended gets one column, after the labels'.
  const steps = [...new Set(shown.flatMap(({ from, to }) => [from, to]))].sort((one, other) => one - other);
  const lineBefore = (step: number): number => steps.indexOf(step) + 2;
  const columnsDuring = (all: Span[]): string => {
    const start = Math.max(...all.map(({ from }) => from));
    const end = Math.min(...all.map(({ to }) => to));
    return `${lineBefore(start)} / ${end === Infinity ? -1 : lineBefore(end) + 1}`;
  };

  return (
    <div
      class="whatif-requests"
      role="group"
      aria-label={clients.title}
      style={{ '--columns': Math.max(MIN_COLUMNS, steps.length) }}
    >
      <strong>{clients.title}</strong>
      {overlapping.length > 0 ? (
        <mark style={{ gridColumn: columnsDuring(overlapping) }}>{clients.overlap}</mark>
      ) : (
        <small aria-hidden="true">{clients.time}</small>
      )}
      {shown.map((span, row) => (
        <>
          <span style={{ gridRow: `${row + 2}` }}>
            {clientText(clients.requests[span.request.kind], span.request)}
          </span>
          <i
            data-tone={TONES[span.request.kind]}
            style={{ gridRow: `${row + 2}`, gridColumn: columnsDuring([span]) }}
          />
        </>
      ))}
    </div>
  );
}
