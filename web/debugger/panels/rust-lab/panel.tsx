/** The column beside the stage for a failed step of the Rust lab: the mistake, and the call that shows it. */
import { addStyles } from '../../../src/add-styles';
import { closeWorkbench } from '../../../src/panels/layout/workbench';
import benchCss from '../../../src/panels/page/workbench.css?inline';
import { goTo } from '../../../src/state/run/moment';
import { Icon } from '../../../src/ui/icons';
import type { LabReport } from '../../formats/lab-report';
import css from './panel.css?inline';

addStyles(benchCss);
addStyles(css);

const paragraphs = (lines: string[]) => lines.map((line, nth) => <p key={nth}>{line}</p>);
const items = (lines: string[]) => lines.map((line, nth) => <li key={nth}>{line}</li>);

export function LabPanel({ report }: { report: LabReport }) {
  const { title, text, failsAt, before, after, call } = report;
  return (
    <section class="bench lab-report">
      <header class="bench-head">
        <h2>{title}</h2>
        <button class="quiet square" aria-label="Close your report" onClick={closeWorkbench}>
          <Icon name="close" />
        </button>
      </header>
      <div class="bench-page" tabIndex={0} role="group" aria-label="Report">
        <p>{text}</p>
        {paragraphs(before)}
        <h3>{call.heading}</h3>
        <ul>
          {items(call.had)}
          <li class="got">{call.got}</li>
          {items(call.did)}
        </ul>
        {paragraphs(after)}
        <div class="bench-row">
          <button onClick={() => void goTo(call.at)}>Go to this call</button>
          {failsAt !== call.at && <button onClick={() => void goTo(failsAt)}>Go to the failure</button>}
        </div>
      </div>
    </section>
  );
}
