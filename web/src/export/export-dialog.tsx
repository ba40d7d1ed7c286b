/** The dialog that exports the current run as files. */
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { Dialog } from '../ui/dialog';
import { runSaved } from '../panels/share/download-run';
import { showBottomPanel } from '../panels/layout/open-panels';
import { closeDialog } from '../ui/dialogs';
import css from './export.css?inline';
import { FilmForm } from './film-form';
import { saveJournal, SHIVIZ_PATTERN } from './journal';
import { saveStage } from './picture';
import { doing, stop, work, ExportError } from './work';
import { hasOwnMachine } from '../state/run/run';

addStyles(css);

export function ExportDialog() {
  // Closing the dialog cancels the export.
  useEffect(() => stop, []);
  const busy = work.value?.is === 'running';
  const picture = (form: 'svg' | 'png') =>
    doing('Drawing the picture', async () => (await saveStage(form)) ?? noRun());
  return (
    <Dialog title="Export" help="share">
      <div class="exports">
        <section aria-label="Pictures">
          <h3>Pictures</h3>
          <Row name="Stage" of={{ SVG: () => picture('svg'), PNG: () => picture('png') }} busy={busy}>
            The cluster and its messages at this moment, in the current theme. The PNG has double resolution.
          </Row>
          <Row name="Message diagram" of={{ Open: () => open('diagram') }} busy={busy}>
            Shows each message as an arrow. Use the diagram’s buttons to save the visible part as SVG or PNG.
          </Row>
          {!hasOwnMachine.value && (
            <Row name="Request history" of={{ Open: () => open('history') }} busy={busy}>
              Shows client requests and responses. Save it the same way.
            </Row>
          )}
        </section>
        <section aria-label="The run, from its start to this moment">
          <h3>The run, from its start to this moment</h3>
          <Row name="Scenario" of={{ JSON: scenario }} busy={busy}>
            The scenario, the seed and all actions, including later ones. Open the file here, or run it on the
            command line.
          </Row>
          <Row name="Trace" of={{ NDJSON: () => journal('ndjson') }} busy={busy}>
            One JSON object per line, for trace checkers. Matches the output of{' '}
            <code>trace --format ndjson</code>.
          </Row>
          <Row name="ShiViz" of={{ Log: () => journal('shiviz') }} busy={busy}>
            Every event with its host’s vector clock. Upload the file to ShiViz, or paste it without its first
            two lines and use this regular expression: <code class="pattern">{SHIVIZ_PATTERN}</code>
          </Row>
        </section>
        <FilmForm busy={busy} />
        <Progress />
      </div>
    </Dialog>
  );
}

const journal = (format: 'ndjson' | 'shiviz') =>
  doing('Writing the trace', (pace) => saveJournal(format, pace));

// Reports in the dialog, which would cover a notice.
const scenario = () =>
  doing('Writing the scenario', async () => {
    const result = await runSaved();
    return 'why' in result ? new ExportError(result.why) : result.name;
  });

const noRun = (): ExportError => new ExportError('There is no run on the stage now.');

function open(foot: 'history' | 'diagram'): void {
  closeDialog();
  showBottomPanel(foot);
}

interface RowProps {
  name: string;
  /** The row's buttons, by label. */
  of: Record<string, () => unknown>;
  busy: boolean;
  children: ComponentChildren;
}

function Row({ name, of, busy, children }: RowProps) {
  return (
    <div class="export-row" role="group" aria-label={name}>
      <b>{name}</b>
      <p>{children}</p>
      <span class="export-buttons">
        {Object.entries(of).map(([text, take]) => (
          <button key={text} disabled={busy} onClick={() => void take()}>
            {text}
          </button>
        ))}
      </span>
    </div>
  );
}

function Progress() {
  const now = work.value;
  return (
    <div class="export-end" data-tells={now !== null}>
      <p role="status" class={now?.is === 'failed' ? 'wrong' : undefined}>
        {now?.is === 'running' ? `${now.doing}.` : now?.text}
      </p>
      {now?.is === 'running' ? (
        <>
          <progress value={now.share} aria-label={now.doing} />
          <button onClick={stop}>Stop</button>
        </>
      ) : null}
    </div>
  );
}
