/** "Why is there no leader?": the column beside the stage for server logs. */
import { micromark } from 'micromark';
import { useEffect, useRef, useState } from 'preact/hooks';
import guide from '../../../docs/logs.md?raw';
import { addStyles } from '../../add-styles';
import { CAUSES } from '../../sources/logs/advice/advice';
import type { Rebuilt } from '../../sources/logs/rebuild';
import type { Loss, Report } from '../../sources/logs/answer/why';
import { linesOfLoss, overview } from '../../sources/logs/answer/report-text';
import { span, wallTime } from '../../sources/logs/facts/words';
import { download } from '../../ui/download';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { closeWorkbench } from '../layout/workbench';
import css from './answer.css?inline';
import { End, Warnings } from './end';
import { AnnotatedLines } from './excerpt';
import { Advice, Copy, Evidence, Why } from './evidence';
import { choose, chosen, logs, rebuildScenario, rebuilt, watch, working, openAsLogs } from './open';

addStyles(css);

const PRIVATE = 'Files are read in this tab. Nothing leaves the page.';

function titleOf(report: Report | undefined): string {
  if (!report || report.end.state === 'no-leader') return 'Why is there no leader?';
  return report.losses.length > 0 && !report.excerpt
    ? 'Why did we lose the leader?'
    : 'What do the logs say?';
}

export function Answer() {
  const [job, open, loss] = [working.value, logs.value, chosen.value];
  const body = useRef<HTMLDivElement>(null);
  const shown = useRef<typeof open>(null);
  useEffect(() => {
    // New logs begin at the top, and a loss that is picked from the list comes into view.
    if (shown.current === open) body.current?.querySelector('.lost-loss')?.scrollIntoView({ block: 'start' });
    else body.current?.scrollTo(0, 0);
    shown.current = open;
  }, [open, loss]);
  const close = (): void => {
    job?.cancel();
    closeWorkbench();
  };
  return (
    <section class="lost">
      <header>
        <h2>{titleOf(open?.report)}</h2>
        <ManualLink topic="logs" />
        <button class="quiet square" aria-label="Close your logs" onClick={close}>
          <Icon name="close" />
        </button>
      </header>
      <div class="lost-body" ref={body}>
        {job?.share !== undefined ? (
          <div class="lost-empty">
            <p>Reading… {Math.floor(job.share * 100)} %</p>
            <progress aria-label="Reading" value={job.share} />
            <button onClick={job.cancel}>Cancel</button>
            <small>{PRIVATE}</small>
          </div>
        ) : open ? (
          <>
            {open.report.excerpt ? (
              <AnnotatedLines report={open.report} excerpt={open.report.excerpt} />
            ) : (
              <>
                <End report={open.report} />
                {loss ? <OneLoss loss={loss} report={open.report} /> : null}
                {open.report.losses.length > 1 ? <AllLosses report={open.report} /> : null}
              </>
            )}
            <Warnings report={open.report} />
            <section>
              <h3>What was read</h3>
              {[overview(open.report), ...open.notes, PRIVATE].map((note) => (
                <small key={note}>{note}</small>
              ))}
              <Pick label="Add a log…" beside={open.files} />
            </section>
          </>
        ) : (
          <div class="lost-empty">
            <p class="lost-why">Drop your servers’ logs here</p>
            <p>
              From etcd, Consul, Nomad or Vault, ideally from every member: files, .gz, a folder, or pasted
              text.
            </p>
            <Pick label="Choose files…" beside={[]} />
            <small>{PRIVATE}</small>
          </div>
        )}
        <details class="lost-guide">
          <summary>Guide: why clusters have no leader</summary>
          <div dangerouslySetInnerHTML={{ __html: GUIDE }} />
        </details>
      </div>
    </section>
  );
}

/** The manual's section, up to where it needs the command line, and without its links to other pages. */
const GUIDE = micromark(
  guide
    .slice(guide.indexOf('A cluster can only elect'), guide.indexOf('\nThe command line'))
    .replace(/\[([^\]]+)\]\([^)]+\)/g, '$1'),
);

function Pick({ label, beside }: { label: string; beside: readonly File[] }) {
  const input = useRef<HTMLInputElement>(null);
  const take = (): void => {
    const files = [...(input.current!.files ?? [])];
    input.current!.value = '';
    if (files.length > 0) void openAsLogs([...beside, ...files]);
  };
  return (
    <div>
      <button onClick={() => input.current!.click()}>{label}</button>
      <input ref={input} type="file" multiple hidden onChange={take} />
    </div>
  );
}

function OneLoss({ loss, report: { clock } }: { loss: Loss; report: Report }) {
  return (
    <>
      <section class="lost-loss">
        <small>
          <b class="lost-cause">{CAUSES[loss.cause].label}</b> {wallTime(loss.at, clock)}
        </small>
        <Why why={loss.why} evidence={loss.evidence} role="status" />
        <Evidence lines={loss.evidence} clock={clock} />
        <p>{loss.outcome}</p>
        <Advice label="Missing" text={loss.missing} kind="missing" />
        <Advice label="What helps" text={loss.help} docs={loss.docs} />
        <div class="lost-row">
          <button class="primary" onClick={() => void watch(loss)}>
            <Icon name="play" /> Watch it
          </button>
          <button aria-disabled={working.value !== null} onClick={() => void rebuildScenario()}>
            Rebuild as a scenario
          </button>
          <Copy lines={() => linesOfLoss(loss, clock)} />
        </div>
      </section>
      {rebuilt.value ? <Comparison {...rebuilt.value} /> : null}
    </>
  );
}

function Comparison({ about, comparisons, text }: Rebuilt) {
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [text]);
  return (
    <section ref={box}>
      <h3>Rebuilt with the built-in Raft</h3>
      {comparisons.map((one) => (
        <p key={one.text} class="lost-compared" data-same={one.isSame}>
          <Icon name={one.isSame ? 'ok' : 'warn'} /> {one.text}
        </p>
      ))}
      <small>{about}</small>
      <div>
        <button onClick={() => download('rebuilt.json', 'application/json', text)}>Save the scenario</button>
      </div>
    </section>
  );
}

const PAGE = 50;

function AllLosses({ report: { losses, summary, clock } }: { report: Report }) {
  const [shown, setShown] = useState(PAGE);
  return (
    <section>
      <h3>{summary}</h3>
      {losses.length > shown ? (
        <button class="quiet" onClick={() => setShown(4 * shown)}>
          Show earlier ones
        </button>
      ) : null}
      <ol class="lost-list">
        {losses.slice(-shown).map((loss, i) => (
          <li key={i}>
            <button class="quiet" aria-pressed={loss === chosen.value} onClick={() => void choose(loss)}>
              <time>{wallTime(loss.at, clock).replace(/ UTC.*/, '')}</time>
              <span>
                <b>{CAUSES[loss.cause].label}</b> {loss.leader}
              </span>
              {loss.leaderless === undefined ? null : span(loss.leaderless)}
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
