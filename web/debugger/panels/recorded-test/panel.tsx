/** The column beside the stage for a recorded test: why it failed, and its code. */
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../../src/add-styles';
import type { TestReport } from '../../core/pkg/raft_debugger.js';
import {
  callText,
  hasStory,
  headingOfCalls,
  labelOf,
  OTHER_FINDINGS,
  otherFindings,
  shownReport,
} from '../../grading/test-explanation';
import { frame } from '../../../src/state/run/run';
import { count } from '../../../src/ui/format';
import { Icon } from '../../../src/ui/icons';
import { ReportView } from '../report/report-view';
import { closeWorkbench } from '../../../src/panels/layout/workbench';
import benchCss from '../../../src/panels/page/workbench.css?inline';
import { CodeLink } from './code-link';
import { showGroup } from './groups';
import css from './panel.css?inline';
import { showCode, shownLine, shownTest, showTab, tab, type ShownTest } from './shown';

addStyles(benchCss);
addStyles(css);

export function TestPanel() {
  const shown = shownTest.value;
  if (!shown) return null;
  const { name, groups } = shown.test;
  const choose = (group: number): void => void showGroup(shown, group, frame.peek()?.now ?? 0);
  return (
    <section class="bench recorded-test">
      <header class="bench-head">
        <h2>{name}</h2>
        <button class="quiet square" aria-label="Close your test" onClick={closeWorkbench}>
          <Icon name="close" />
        </button>
      </header>
      <div class="recorded-bar">
        {(['Report', 'Code'] as const).map((one) => (
          <button key={one} class="quiet" aria-pressed={tab.value === one} onClick={() => showTab(one)}>
            {one}
          </button>
        ))}
        {groups.length > 1 ? (
          <label>
            On the stage{' '}
            <select value={shown.group} onChange={({ currentTarget }) => choose(Number(currentTarget.value))}>
              {groups.map((group, nth) => (
                <option key={nth} value={nth}>
                  {group.name}
                  {group.findings.length > 0 ? ' (broke a rule)' : ''}
                </option>
              ))}
            </select>
          </label>
        ) : null}
      </div>
      {/* The report stays in the page, so that it keeps its scroll position. */}
      <div class="bench-page" hidden={tab.value !== 'Report'}>
        <Explanation shown={shown} />
      </div>
      {tab.value === 'Code' ? <Code files={shown.test.files} /> : null}
    </section>
  );
}

function Explanation({ shown }: { shown: ShownTest }) {
  const { message, end, summary, reports, serviceCalls, notChecked } = shown.test;
  const others = otherFindings(shown.test);
  // The story has to be in view without scrolling.
  const startsWithStory = reports[0]?.story !== undefined;
  const sentences = summary.map((sentence, nth) => <p key={nth}>{sentence}</p>);
  const time = (at: number, group = shown.group) => (
    <button class="go" title="Go to this moment" onClick={() => void showGroup(shown, group, at)}>
      {count(Math.round(at / 1000))} ms
    </button>
  );
  return (
    <>
      {message === undefined ? (
        <p class="passes">The test did not fail with this seed.</p>
      ) : (
        <p>
          The test failed at {time(end)}:{' '}
          <samp
            class={startsWithStory ? 'fails brief' : 'fails'}
            title={startsWithStory ? message : undefined}
          >
            {message}
          </samp>
        </p>
      )}
      {startsWithStory ? null : sentences}
      {reports.map((report, nth) => (
        <Report key={nth} shown={shown} report={report} nth={nth} />
      ))}
      {startsWithStory ? <section>{sentences}</section> : null}
      {serviceCalls && !hasStory(shown.test) ? (
        <section>
          <p>{headingOfCalls(serviceCalls)}</p>
          <ol>
            {serviceCalls.calls.map((call, nth) => (
              <li key={nth}>
                {time(call.at)}
                <span>
                  {callText(call)} {call.place ? <CodeLink place={call.place} alone /> : null}
                </span>
              </li>
            ))}
          </ol>
        </section>
      ) : null}
      {others.length > 0 ? (
        <section>
          <p>{OTHER_FINDINGS}</p>
          <ol>
            {others.map(({ at, group, name, text, place }, nth) => (
              <li key={nth}>
                {time(at, group)}
                <span>
                  <b>{name}:</b> {text} {place ? <CodeLink place={place} alone /> : null}
                </span>
              </li>
            ))}
          </ol>
        </section>
      ) : null}
      {notChecked.length > 0 ? (
        <section>
          <h3>Not checked</h3>
          {notChecked.map((sentence, nth) => (
            <p key={nth} class="quiet-text">
              {sentence}
            </p>
          ))}
        </section>
      ) : null}
    </>
  );
}

function Report({ shown, report, nth }: { shown: ShownTest; report: TestReport; nth: number }) {
  return (
    <section class={report.isLinked ? undefined : 'unproven'}>
      <h3>
        {labelOf(report, nth)}: {report.report.title}
      </h3>
      <ReportView
        report={shownReport(report, shown.test, shown.player.header.seed)}
        linkTo={(place) => <CodeLink place={place} />}
        onGoTo={(at, group) => void showGroup(shown, group ?? report.group ?? shown.group, at, report)}
      />
    </section>
  );
}

function Code({ files }: { files: Record<string, string> }) {
  const [names, place] = [Object.keys(files), shownLine.value];
  const name = place && names.includes(place.file) ? place.file : names[0];
  const code = useRef<HTMLPreElement>(null);
  useEffect(() => {
    const [box, mark] = [code.current, code.current?.querySelector('mark')];
    if (box) box.scrollTop = mark ? mark.offsetTop - box.clientHeight / 3 : 0;
  }, [place]);
  if (name === undefined) return <p class="bench-hint">This file has no code.</p>;
  return (
    <div class="recorded-code bug-source">
      <select
        aria-label="File"
        value={name}
        onChange={({ currentTarget }) => showCode({ file: currentTarget.value, line: 0 })}
      >
        {names.map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
      <pre ref={code} tabIndex={0} role="group" aria-label={`Source of ${name}`}>
        {files[name]!.split(/\r\n?|\n/).map((text, nth) => {
          const Line = name === place?.file && nth + 1 === place.line ? 'mark' : 'span';
          return (
            <Line key={nth} data-line={nth + 1}>
              {`${text.replaceAll('\t', '    ')}\n`}
            </Line>
          );
        })}
      </pre>
    </div>
  );
}
