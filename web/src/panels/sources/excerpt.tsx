/** The answer on lines that allow no verdict on the cluster: what each of them shows, and what to look at next. */
import type { Annotation, Excerpt } from '../../sources/logs/answer/excerpt';
import type { Report } from '../../sources/logs/answer/why';
import { earlierLines, linesOfEnd, linesOfWarnings, TITLES } from '../../sources/logs/answer/report-text';
import { Icon } from '../../ui/icons';
import { Advice, Copy, Evidence, Why } from './evidence';

export function AnnotatedLines({ report, excerpt }: { report: Report; excerpt: Excerpt }) {
  const { end, summary, clock } = report;
  return (
    <>
      <section class="lost-end" aria-label="In short">
        <Icon name="warn" />
        <div>
          <p role="status">
            <b>{end.headline}</b>
          </p>
          {end.details.map((text) => (
            <p key={text}>{text}</p>
          ))}
          <small>{summary}</small>
        </div>
      </section>
      {excerpt.annotations.length === 0 ? null : (
        <section>
          <h3>{TITLES.annotations}</h3>
          {excerpt.leftOut > 0 ? <small>{earlierLines(excerpt.leftOut)}</small> : null}
          <ol class="lost-annotations">
            {excerpt.annotations.map((annotation, i) => (
              <OneAnnotation key={i} annotation={annotation} clock={clock} />
            ))}
          </ol>
        </section>
      )}
      <section>
        <h3>{TITLES.steps}</h3>
        <ol class="lost-steps">
          {excerpt.steps.map(({ text, command }) => (
            <li key={text}>
              {text}
              {command === undefined ? null : <code>{command}</code>}
            </li>
          ))}
        </ol>
        <div class="lost-row">
          <Copy lines={() => [...linesOfEnd(report), ...linesOfWarnings(report)]} />
        </div>
      </section>
    </>
  );
}

function OneAnnotation({ annotation, clock }: { annotation: Annotation; clock: Report['clock'] }) {
  const { label, severity, why, evidence, help, docs } = annotation;
  return (
    <li>
      {label === undefined ? null : (
        <small>
          <b class="lost-cause" data-severity={severity}>
            {label}
          </b>
        </small>
      )}
      <Why why={why} evidence={evidence} />
      <Evidence lines={evidence} clock={clock} />
      <Advice label="What to do" text={help} docs={docs} />
    </li>
  );
}
