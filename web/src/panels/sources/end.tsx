/** How things stand at the end of the logs, and why there is no leader. */
import { PROBLEMS } from '../../sources/logs/advice/advice';
import type { Problem, Report } from '../../sources/logs/answer/why';
import { linesOfEnd, linesOfWarnings, titleOfWarnings } from '../../sources/logs/answer/report-text';
import { Icon } from '../../ui/icons';
import { Advice, Copy, Evidence, Why } from './evidence';

export function End({ report }: { report: Report }) {
  const { end, problems, losses, summary } = report;
  const isWell = end.state === 'leader' && end.details.length === 0;
  return (
    <>
      <section class="lost-end" data-state={isWell ? 'well' : end.state} aria-label="At the end of the logs">
        <Icon name={isWell ? 'ok' : 'warn'} />
        <div>
          <p>
            <b>{end.headline}</b>
          </p>
          {end.details.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      </section>
      {problems.map((problem, i) => (
        <OneProblem key={i} problem={problem} report={report} isLast={i === problems.length - 1} />
      ))}
      {losses.length === 0 ? (
        <p class={problems.length === 0 ? 'lost-why' : undefined} role="status">
          {summary}
        </p>
      ) : null}
    </>
  );
}

export function Warnings({ report }: { report: Report }) {
  return report.warnings.length === 0 ? null : (
    <section>
      <h3>{titleOfWarnings(report)}</h3>
      <ol class="lost-lines">
        {report.warnings.map(({ file, line, text, message }) => (
          <li key={message} class="lost-quote" title={text}>
            <small>
              <span>
                {file}:{line}
              </span>
            </small>
            <code>{message}</code>
          </li>
        ))}
      </ol>
    </section>
  );
}

function OneProblem({ problem, report, isLast }: { problem: Problem; report: Report; isLast: boolean }) {
  return (
    <section aria-label={PROBLEMS[problem.cause].label}>
      <small>
        <b class="lost-cause" data-severity={problem.severity}>
          {PROBLEMS[problem.cause].label}
        </b>
      </small>
      <Why why={problem.why} evidence={problem.evidence} />
      <Advice label="What to do" text={problem.help} docs={problem.docs} />
      <Evidence lines={problem.evidence} clock={report.clock} />
      <Advice label="Missing" text={problem.missing} kind="missing" />
      <Advice label="Last resort" text={problem.lastResort} docs={problem.lastResortDocs} kind="risky" />
      {isLast ? (
        <div class="lost-row">
          <Copy lines={() => [...linesOfEnd(report), ...linesOfWarnings(report)]} />
        </div>
      ) : null}
    </section>
  );
}
