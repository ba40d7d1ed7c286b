/** The table of a Rust test's own state machine. It takes the history's place. */
import { useComputed } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import type { MachineEntry, MachineFinding, MachineRecord } from '../../engine/protocol/machine';
import { linkMachine, machineRecord } from '../../state/run/linked-run';
import { changedFrame } from '../../state/run/paced-frame';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { closeBottomPanel } from '../view';
import css from './machine.css?inline';
import { differingPart, positionsOf } from './rows';

addStyles(css);

export function Machine() {
  const record = machineRecord.value;

  return (
    <section class="logs-panel machine" aria-label="Your machine" data-region tabIndex={-1}>
      <header>
        <h2 class="eyebrow">Your machine</h2>
        <span class="quiet-text">{record && 'as your test recorded it'}</span>
        <ManualLink topic="machine" />
        <button class="quiet square" aria-label="Close the table" onClick={() => closeBottomPanel('history')}>
          <Icon name="close" />
        </button>
      </header>
      {record ? <Table record={record} /> : <Missing />}
    </section>
  );
}

function Missing() {
  const reason = linkMachine.value ? 'You have changed the run.' : 'This is not the test’s own link.';
  return (
    <p class="empty">
      {reason} Only your test can run your machine, so open its link again to see the answers and states.
    </p>
  );
}

function Table({ record }: { record: MachineRecord }) {
  const { entries, before, after, finding } = record;
  const box = useRef<HTMLDivElement>(null);

  // The row that differs comes into view with the rows above it, or else the last entry does.
  useLayoutEffect(() => {
    const row = box.current?.querySelector('.differs') ?? box.current?.querySelector('tbody > :last-child');
    const rows = box.current;
    if (!rows || !row) return undefined;

    const reveal = () =>
      (rows.scrollTop += row.getBoundingClientRect().bottom - rows.getBoundingClientRect().bottom);
    reveal();

    // The rows wrap anew when a panel opens beside them.
    const observer = new ResizeObserver(reveal);
    observer.observe(rows);
    return () => observer.disconnect();
  }, [record]);

  // Compared as a string, so that a frame without news renders nothing.
  const written = useComputed(() => JSON.stringify(positionsOf(machineRecord.value, changedFrame.value)));
  const { replicas, newest } = JSON.parse(written.value) as ReturnType<typeof positionsOf>;

  if (entries.length === 0 && !finding) return <p class="empty">No command was committed.</p>;

  const rows = entries.map((entry) => (
    <EntryRow
      key={entry.index}
      entry={entry}
      other={entry.index === finding?.index ? finding : undefined}
      replicas={replicas[entry.index] ?? []}
      isLater={entry.index > newest}
    />
  ));
  if (finding) {
    const position = entries.findIndex(({ index }) => index === finding.index);
    rows.splice(position + 1, 0, <FindingRow key="finding" finding={finding} other={entries[position]} />);
  }

  return (
    <div class="machine-rows" ref={box} tabIndex={0} role="group" aria-label="Entries">
      <table>
        <thead>
          <tr>
            <th scope="col">Entry</th>
            <th scope="col">Command</th>
            <th scope="col">Answer</th>
            <th scope="col">State after it</th>
            <th scope="col">Replicas here</th>
          </tr>
        </thead>
        <tbody>
          <LeftOut count={before} kind="earlier command" />
          {rows}
          <LeftOut count={after} kind="later command" />
        </tbody>
      </table>
    </div>
  );
}

interface EntryRowProps {
  entry: MachineEntry;
  other: MachineFinding | undefined;
  replicas: string[];
  /** Whether no replica has applied it yet, at the moment on screen. */
  isLater: boolean;
}

function EntryRow({ entry, other, replicas, isLater }: EntryRowProps) {
  return (
    <tr class={isLater ? 'later' : undefined}>
      <th scope="row">{entry.index}</th>
      <Value name="its-command" text={entry.command} />
      <Value name="its-answer" text={entry.answer} other={other?.answer} />
      <Value name="its-state" text={entry.state} other={other?.state} />
      <td class="its-replicas">{replicas.join(' ')}</td>
    </tr>
  );
}

function FindingRow({ finding, other }: { finding: MachineFinding; other: MachineEntry | undefined }) {
  return (
    <tr class="differs">
      <th scope="row" aria-label="Failure">
        <Icon name="fail" size={14} />
      </th>
      <td class="its-command">{finding.label}</td>
      <Value name="its-answer" text={finding.answer} other={other?.answer} />
      <Value name="its-state" text={finding.state} other={other?.state} />
      <td class="its-replicas">{finding.replica ?? 'a spare copy'}</td>
    </tr>
  );
}

/** `other` is the value to which the reader compares it. */
function Value({
  name,
  text,
  other,
}: {
  name: string;
  text: string | undefined;
  other?: string | undefined;
}) {
  if (text === undefined) return <td class={name} />;

  const [start, differing, end] = differingPart(text, other ?? text);
  return (
    <td class={name} translate={false}>
      <code>
        {start}
        {differing && <mark>{differing}</mark>}
        {end}
      </code>
    </td>
  );
}

function LeftOut({ count, kind }: { count: number; kind: string }) {
  if (count === 0) return null;
  return (
    <tr class="left-out">
      <td colSpan={5}>The link leaves out {plural(count, kind)}.</td>
    </tr>
  );
}
