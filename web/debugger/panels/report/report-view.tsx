/** Draws the report of a bug, below its title. `cli/search/bug-text.ts` prints the same report. */
import type { ComponentChildren } from 'preact';
import { addStyles } from '../../../src/add-styles';
import type { Excerpt, LogTable, StoryLine } from '../../core/pkg/raft_debugger.js';
import type { SourceLocation } from '../../../src/engine/playback/events';
import { countText, followsGap, hasEntries, LOGS_LEGEND, type ShownReport } from '../../grading/full-report';
import { MAY_FOLLOW } from '../../grading/report';
import { count } from '../../../src/ui/format';
import css from './report-view.css?inline';
import { MomentLink, type GoTo } from './moment-link';

addStyles(css);

/** Shows a place as a link to its code. */
type LinkTo = (place: SourceLocation) => ComponentChildren;

interface Props {
  report: ShownReport;
  /** The findings that came after this bug. */
  later?: { name: string; text: string }[];
  linkTo: LinkTo;
  /** Shows this moment of the run, in µs. A story's line also names its group. */
  onGoTo(at: number, group?: number): void;
  /** Stands in for the source if the bug has no line. */
  children?: ComponentChildren;
}

function Events({ all, onGoTo }: { all: StoryLine[] } & Pick<Props, 'onGoTo'>) {
  return (
    <ol>
      {all.map(({ at, group, kind, text }, nth) => (
        <li
          key={nth}
          class={kind === 'bug' || kind === 'cause' ? 'broke' : kind === 'consequence' ? 'harm' : kind}
        >
          <button class="go" title="Go to this moment" onClick={() => onGoTo(at, group)}>
            {count(Math.round(at / 1000))} ms
          </button>
          <span>{text}</span>
        </li>
      ))}
    </ol>
  );
}

export function ReportView({ report, later = [], linkTo, onGoTo, children }: Props) {
  const { title, headline, excerpts, facts, goroutines, rule, manual, cluster, events, logs, notes } = report;
  return (
    <div class="bug-report">
      <p class="bug-headline">{headline}</p>
      {report.story ? (
        <>
          <h4>{report.story.heading}</h4>
          <Events all={report.story.lines} onGoTo={onGoTo} />
        </>
      ) : null}
      {report.link === undefined ? null : <p class="bug-link">{report.link}</p>}
      {report.path ? (
        <>
          <h4>{report.path.heading}</h4>
          <Events all={report.path.lines} onGoTo={onGoTo} />
          <p class="quiet-text">{report.path.notes.join(' ')}</p>
        </>
      ) : null}
      {excerpts.map((excerpt, nth) => (
        <Source key={nth} excerpt={excerpt} linkTo={linkTo} onGoTo={onGoTo} />
      ))}
      <Facts all={facts} linkTo={linkTo} />
      {excerpts.length === 0 ? children : null}
      {goroutines.map(({ state, place }, nth) => (
        <span key={nth} class="finding-place">
          A goroutine waits in {state} at {linkTo(place)}
        </span>
      ))}
      <p class="bug-rule">
        {rule}{' '}
        <a href={`manual/${manual}`} target="_blank">
          More in the manual
        </a>
      </p>
      <h4 hidden={events.length === 0}>
        What happened <small>{cluster}</small>
      </h4>
      {/* The headline has the bug's sentence. */}
      <Events
        all={events.map((event) => (event.kind === 'bug' ? { ...event, text: title } : event))}
        onGoTo={onGoTo}
      />
      {logs ? <Logs table={logs} /> : null}
      {notes.map((note) => (
        <p key={note} class="quiet-text">
          {note}
        </p>
      ))}
      {later.length > 0 ? (
        <details class="quiet-text finding-later">
          <summary>Later findings: {later.map(({ name }) => name).join(', ')}</summary>
          <p>{MAY_FOLLOW}</p>
          {later.map(({ name, text }) => (
            <p key={name}>
              <b>{name}:</b> {text}
            </p>
          ))}
        </details>
      ) : null}
    </div>
  );
}

const Facts = ({
  all,
  sentAt,
  linkTo,
}: {
  all: string[];
  sentAt?: SourceLocation | undefined;
  linkTo: LinkTo;
}) =>
  all.length === 0 ? null : (
    <ul class="bug-facts">
      {all.map((fact, nth) => (
        <li key={nth}>{fact}</li>
      ))}
      {sentAt ? <li>The message was sent at {linkTo(sentAt)}</li> : null}
    </ul>
  );

export function Source({ excerpt, linkTo, onGoTo }: { excerpt: Excerpt; linkTo: LinkTo; onGoTo?: GoTo }) {
  const { intro, place, lines, label, facts, sentAt, role, span } = excerpt;

  return (
    <>
      {intro === undefined ? null : <p>{intro}</p>}
      <figure class="bug-source">
        <figcaption class="finding-place">{linkTo(place)}</figcaption>
        {lines.length > 0 ? (
          <pre tabIndex={0} role="group" aria-label={`The code around line ${place.line}`}>
            {lines.map((line, nth) => {
              const { number, text, count: times, note } = line;
              const Line = number === place.line && role !== 'context' ? 'mark' : 'span';
              return (
                <Line key={number} data-line={number} data-gap={followsGap(lines, nth) || undefined}>
                  {times === undefined ? null : (
                    <small class="bug-count" data-never={times === 0 || undefined}>
                      {countText(line)}{' '}
                    </small>
                  )}
                  {`${text}\n`}
                  {note === undefined ? null : (
                    <small class="bug-note" style={{ marginLeft: `${text.search(/\S|$/)}ch` }}>
                      {note}
                    </small>
                  )}
                </Line>
              );
            })}
          </pre>
        ) : null}
        {label === undefined ? null : (
          <p>
            <b>Line {place.line}:</b> {label}
          </p>
        )}
      </figure>
      <Facts all={facts} sentAt={sentAt} linkTo={linkTo} />
      {span && onGoTo && (
        <p>
          {span.from < span.to && <MomentLink at={span.from} onGoTo={onGoTo} />}{' '}
          <MomentLink at={span.to} onGoTo={onGoTo} />
        </p>
      )}
    </>
  );
}

function Logs({ table }: { table: LogTable }) {
  const { head, rows, marked } = table;
  const classOf = (column: number) => (marked.includes(column) ? 'marked' : undefined);
  return (
    <>
      <h4>All replicas at the moment of the bug</h4>
      <div class="bug-logs" tabIndex={0} role="group" aria-label="Each replica’s state and log">
        <table>
          <thead>
            <tr>
              {head.map((cell, column) =>
                cell === '' ? (
                  <td key={column} />
                ) : (
                  <th key={column} scope="col" class={classOf(column)}>
                    {cell}
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map(([name, ...cells]) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {cells.map((cell, nth) => (
                  <td key={nth} class={classOf(nth + 1)}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {hasEntries(table) ? <p class="quiet-text">{LOGS_LEGEND}</p> : null}
    </>
  );
}
