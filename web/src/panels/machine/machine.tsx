/** The table of a Rust test's own state machine. It takes the history's place. */
import { useComputed } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import type {
  MachineEntry,
  MachineFault,
  MachineFinding,
  MachineRecord,
} from '../../engine/protocol/machine';
import { linkMachine, machineRecord } from '../../state/run/linked-run';
import { changedFrame } from '../../state/run/paced-frame';
import { withQuotedCode } from '../../ui/code-spans';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { closeBottomPanel } from '../layout/open-panels';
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
  const { entries, before, after, finding, faults } = record;
  const box = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    const rows = box.current;
    if (!rows) return undefined;

    const reveal = () => scrollToCause(rows);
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

  const rowsAfter = (index: number, entry?: MachineEntry) => [
    finding?.index === index && <FindingRow key="finding" finding={finding} other={entry} />,
    ...faults.map((fault, nth) => fault.index === index && <FaultRow key={`fault ${nth}`} fault={fault} />),
  ];

  const rows = entries.flatMap((entry) => [
    <EntryRow
      key={entry.index}
      entry={entry}
      other={entry.index === finding?.index ? finding : undefined}
      replicas={replicas[entry.index] ?? []}
      isLater={entry.index > newest}
    />,
    ...rowsAfter(entry.index, entry),
  ]);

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
          {entries[0]?.index !== 0 && rowsAfter(0)}
          {rows}
          <LeftOut count={after} kind="later command" />
        </tbody>
      </table>
    </div>
  );
}

/** Shows the row that differs with the rows above it, or else the last entry. A fault further up comes first. */
function scrollToCause(rows: HTMLElement): void {
  const failed = rows.querySelector('.differs') ?? rows.querySelector('tbody > :last-child');
  if (!failed) return;

  // The row that differs sticks to the lower edge, so only its neighbor's place tells where it belongs.
  const neighborEnd = failed.previousElementSibling?.getBoundingClientRect().bottom;
  const end =
    neighborEnd === undefined ? failed.getBoundingClientRect().bottom : neighborEnd + failed.clientHeight + 1;
  rows.scrollTop += end - rows.getBoundingClientRect().bottom;

  // The entry above a fault's row is the call that it has hit.
  const fault = rows.querySelector('.its-fault');
  const start = (fault?.previousElementSibling ?? fault)?.getBoundingClientRect().top ?? Infinity;
  const headingEnd = rows.getBoundingClientRect().top + (rows.querySelector('thead')?.clientHeight ?? 0);
  if (start < headingEnd) rows.scrollTop += start - headingEnd;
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
        <Icon name="fail" size={14} /> {finding.index > 0 && finding.index}
      </th>
      <td class="its-command">{finding.label}</td>
      <Value name="its-answer" text={finding.answer} other={other?.answer} />
      <Value name="its-state" text={finding.state} other={other?.state} />
      <td class="its-replicas">{finding.replica ?? 'a spare copy'}</td>
    </tr>
  );
}

function FaultRow({ fault }: { fault: MachineFault }) {
  return (
    <tr class="its-fault">
      <th scope="row">Fault</th>
      <td colSpan={4}>{withQuotedCode(fault.text)}</td>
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
