/** The whole state as tables and sentences, for screen readers and translators, which cannot read a canvas. */
import { useSignal, useSignalEffect } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import type { StoreFacts } from '../../engine/protocol/mechanisms';
import {
  commitIndexOf,
  fieldOf,
  firstIndexOf,
  highestOf,
  isDeposed,
  isUp,
  lastIndexOf,
  leaderRow,
  membershipOf,
  replicaCount,
  replicaName,
  replicaNames,
  roleOf,
  rowsOf,
  voteOf,
} from '../../engine/protocol/packed';
import { entryText, REPLICA, type EntryView, type Frame } from '../../engine/protocol/protocol';
import { Announcer } from '../../panels/page/announcer';
import { clusterStatus } from '../../stage/guide/narration';
import { comparedStores, newestOf } from '../../stage/labels/store-cards';
import { cardSentences } from '../../stage/view/cards';
import { entryStatus } from '../../stage/view/entry-tip';
import { inDueOrder } from '../../stage/input/message-lines';
import { sentenceOf } from '../../stage/messages/message-names';
import { networkOf, networkSentences } from '../../stage/network/network';
import { linksText, regionOf, timerText } from '../../stage/replicas/replica-words';
import { shownNotes } from '../../stage/view/shown-facts';
import { REBUILDING } from '../../stage/labels/cards';
import { entry, stepBack } from '../../state/run/moment';
import { changedFrame } from '../../state/run/paced-frame';
import { memberOf, type Member } from '../../state/controls/roles';
import {
  frame,
  hasOwnMachine,
  pauseFor,
  playback,
  settings,
  shownName,
  step,
  wallClock,
} from '../../state/run/run';
import { useInquiry } from '../../state/inquiries/use-inquiry';
import { Dialog } from '../../ui/dialog';
import { count, ms } from '../../ui/format';
import css from './state-table.css?inline';
import { allKeysSummary, recentKeysSummary } from './stores-summary';

addStyles(css);

/** How many keys or log indexes are shown at a time. */
const PAGE = 20;

export function StateDialog() {
  useEffect(pauseFor, []);
  const now = frame.value;
  if (!now) return null;

  const network = networkSentences(networkOf(now, settings.value?.network));
  return (
    <Dialog title="State as a table" help="page">
      <div class="state-tables">
        <div class="state-moment">
          <p>{`At ${wallClock(now.now) ?? `${ms(now.now)} ms`}. ${clusterStatus(now)}`}</p>
          <button onClick={() => void stepBack()}>Step back</button>
          <button onClick={() => void step()}>Step</button>
        </div>
        {!hasOwnMachine.value && <Stores now={now} />}
        <Replicas now={now} />
        {network.length > 0 && <Sentences title="Regions and links" of={network} />}
        <Logs now={now} />
        <Sentences title="Messages in flight" of={messageSentences(now)} />
        <Sentences title="Notes on the stage" of={noteSentences()} />
      </div>
      <Announcer />
    </Dialog>
  );
}

interface TableProps {
  title: string;
  /** The heading of the first column. Each replica has one of the others. */
  corner: string;
  now: Frame;
  /** A sentence above the table. */
  summary?: string;
  children: ComponentChildren;
}

function Table({ title, corner, now, summary, children }: TableProps) {
  return (
    <>
      <h3>{title}</h3>
      {summary && <p class="state-summary">{summary}</p>}
      <div class="state-scroller" role="region" aria-label={title} tabIndex={0}>
        <table aria-label={title}>
          <thead>
            <tr>
              <th scope="col">{corner}</th>
              {replicaNames(replicaCount(now)).map((name) => (
                <th key={name} scope="col">
                  {shownName(name)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>{children}</tbody>
        </table>
      </div>
    </>
  );
}

interface Field {
  name: string;
  value(now: Frame, row: number): string;
  /** A playback does not record it. */
  isOnlyOurs?: true;
}

/** Indexed by `ROLE`. */
const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader'];

const MEMBERS: Record<Member, string> = {
  voter: 'voter',
  learner: 'learner',
  outside: 'not a member',
  old: 'old voter',
  both: 'old and new voter',
};

function roleText(now: Frame, row: number): string {
  if (!isUp(now, row)) return 'crashed';
  if (isDeposed(now, row)) return 'deposed leader';
  return ROLES[roleOf(now, row)] ?? 'unknown';
}

function voteText(now: Frame, row: number): string {
  const candidate = voteOf(now, row);
  return candidate < 0 ? 'none' : replicaName(candidate);
}

const numberIn = (field: number) => (now: Frame, row: number) => {
  const value = fieldOf(now, row, field);
  return value < 0 ? 'unknown' : count(value);
};

/** A crash loses what is not on disk. */
const whileUp = (value: Field['value']) => (now: Frame, row: number) =>
  isUp(now, row) ? value(now, row) : 'none';

/** The newest leader's nextIndex (0) or matchIndex (1) for a follower. */
const progressIn = (position: 0 | 1) => (now: Frame, row: number) => {
  const isTracked = (now.progress[2 * row] ?? 0) > 0 && row !== leaderRow(now);
  return isTracked ? count(now.progress[2 * row + position]!) : 'none';
};

const FIELDS: Field[] = [
  { name: 'Role', value: roleText },
  { name: 'Term', value: numberIn(REPLICA.TERM) },
  { name: 'votedFor', value: voteText, isOnlyOurs: true },
  { name: 'Last index', value: numberIn(REPLICA.LAST) },
  { name: 'commitIndex', value: whileUp(numberIn(REPLICA.COMMIT)) },
  { name: 'lastApplied', value: whileUp(numberIn(REPLICA.APPLIED)), isOnlyOurs: true },
  { name: "Leader's nextIndex", value: progressIn(0), isOnlyOurs: true },
  { name: "Leader's matchIndex", value: progressIn(1), isOnlyOurs: true },
  { name: 'Timer', value: (now, row) => timerText(now, row, false) || 'none', isOnlyOurs: true },
  { name: 'Links', value: (now, row) => linksText(now.cuts, row) || 'connected' },
  { name: 'Membership', value: (now, row) => MEMBERS[memberOf(membershipOf(now, row))] },
];

const REGION: Field = { name: 'Region', value: (now, row) => regionOf(now, replicaName(row)) ?? 'none' };

function Replicas({ now }: { now: Frame }) {
  const fields = FIELDS.filter(({ isOnlyOurs }) => !isOnlyOurs || !playback.value);
  if (now.layout?.regions.length) fields.push(REGION);

  return (
    <Table title="Replicas" corner="State" now={now}>
      {fields.map((field) => (
        <tr key={field.name}>
          <th scope="row">{field.name}</th>
          {rowsOf(now).map((row) => (
            <td key={row}>{field.value(now, row)}</td>
          ))}
        </tr>
      ))}
    </Table>
  );
}

const allStoresOf = (now: Frame | null): StoreFacts[] =>
  now ? comparedStores(now.mechanisms?.stores ?? [], now) : [];

/** A removed replica gets no more entries, so its store is not expected to agree. A playback may name no members. */
function removedRowsOf(now: Frame): number[] {
  const isMember = (row: number): boolean => membershipOf(now, row) !== 0;
  if (!rowsOf(now).some(isMember)) return [];
  return allStoresOf(now)
    .map(({ replica }) => replica)
    .filter((row) => !isMember(row));
}

function storesOf(now: Frame | null): StoreFacts[] {
  const removed = now ? removedRowsOf(now) : [];
  return allStoresOf(now).filter(({ replica }) => !removed.includes(replica));
}

/** A playback tells only of the keys that were used last. */
function recentKeys(now: Frame) {
  const stores = storesOf(now);
  const all = (now.mechanisms?.keys ?? []).map((key, nth) => ({
    key,
    values: stores.map(({ values }) => values[nth] ?? ''),
  }));
  const differing = all.filter(({ values }) => new Set(values).size > 1);
  return { rows: [...new Set([...differing, ...all])], total: all.length, differing: differing.length };
}

function Stores({ now }: { now: Frame }) {
  const skipped = useSignal(0);
  const asked = useInquiry(
    () => {
      const replicas = storesOf(frame.value).reduce((bits, { replica }) => bits | (1 << replica), 0);
      return { ask: 'stores', replicas, skipped: skipped.value, count: PAGE };
    },
    () => frame.value?.events,
  );

  const stores = storesOf(now);
  const table = playback.value ? recentKeys(now) : asked;
  useEffect(() => {
    if (table && skipped.value >= table.total) skipped.value = 0;
  }, [table]);

  if (!table) return null;
  if (table.total === 0 || stores.length === 0) {
    // A playback may have keys that it does not tell of.
    if (playback.value) return null;

    const rebuilding = stores.filter(({ rebuilds }) => rebuilds);
    const reasons = rebuilding.map(({ replica }) => `${replicaName(replica)} is ${REBUILDING}.`);
    return <Sentences title="Stores" of={['No running replica has a key.', ...reasons]} />;
  }

  const { rows, total, differing } = table;
  const last = skipped.value + rows.length;
  const finding = playback.value ? recentKeysSummary(total, differing) : allKeysSummary(total, differing);
  const removals = removedRowsOf(now).map(
    (row) => `${shownName(replicaName(row))} was removed, so it is not compared.`,
  );
  const summary = [finding, ...removals].join(' ');
  return (
    <div class="state-stores">
      <Table title="Stores" corner="Key" now={now} summary={summary}>
        {rows.map(({ key, values }, nth) => (
          <tr key={nth}>
            <th scope="row">
              <WrappedText text={key} />
            </th>
            {rowsOf(now).map((row) => (
              <StoreCell key={row} now={now} row={row} stores={stores} values={values} />
            ))}
          </tr>
        ))}
      </Table>
      {total > PAGE && (
        <div class="state-pages">
          <button disabled={skipped.value === 0} onClick={() => (skipped.value -= PAGE)}>
            Previous keys
          </button>
          <button disabled={skipped.value + PAGE >= total} onClick={() => (skipped.value += PAGE)}>
            Next keys
          </button>
          <span class="quiet-text">{`Keys ${count(skipped.value + 1)} to ${count(last)}, and ${count(total - rows.length)} more`}</span>
        </div>
      )}
    </div>
  );
}

interface StoreCellProps {
  now: Frame;
  row: number;
  stores: StoreFacts[];
  /** One key's value in each of `stores`. */
  values: string[];
}

function StoreCell({ now, row, stores, values }: StoreCellProps) {
  const store = stores.find(({ replica }) => replica === row);
  if (!store) {
    let reason = playback.value ? 'unknown' : 'not a member';
    if (removedRowsOf(now).includes(row)) reason = 'removed';
    return (
      <td>
        <small>{isUp(now, row) ? reason : 'down'}</small>
      </td>
    );
  }

  const newest = newestOf(stores);
  const value = values[stores.indexOf(store)];
  const differs = value !== values[stores.indexOf(newest)];
  const difference = store.applied < newest.applied ? 'outdated' : 'differs';
  return (
    <td data-differs={differs}>
      {value ? <WrappedText text={value} /> : <i>not set</i>}{' '}
      {differs && <small>{store.rebuilds ? REBUILDING : difference}</small>}
    </td>
  );
}

/** A longer text gets a wider column before it wraps. */
const WrappedText = ({ text }: { text: string }) => (
  <span class="state-text" translate={false} style={{ minWidth: `${Math.min(text.length, 16)}ch` }}>
    {text}
  </span>
);

/** Some indexes of all logs at one moment. */
interface LogPage {
  of: Frame;
  lines: { index: number; entries: (EntryView | null)[] }[];
}

const longestLog = (now: Frame): number => highestOf(now, REPLICA.LAST);

async function fetchPage(now: Frame, last: number): Promise<LogPage> {
  const first = Math.max(1, last - PAGE + 1);
  const indexes = Array.from({ length: last - first + 1 }, (_, nth) => first + nth);
  const lines = indexes.map(async (index) => ({
    index,
    entries: await Promise.all(rowsOf(now).map((row) => entry(replicaName(row), index))),
  }));
  return { of: now, lines: await Promise.all(lines) };
}

function Logs({ now }: { now: Frame }) {
  /** How many of the newest indexes are left out. */
  const skipped = useSignal(0);
  const page = useSignal<LogPage | null>(null);

  useSignalEffect(() => {
    const moment = changedFrame.value;
    if (!moment) return undefined;
    if (skipped.value > 0 && skipped.value >= longestLog(moment)) skipped.value = 0;

    let isWanted = true;
    void fetchPage(moment, longestLog(moment) - skipped.value).then((fetched) => {
      if (isWanted) page.value = fetched;
    });
    return () => void (isWanted = false);
  });

  const total = longestLog(now);
  if (total === 0) return <Sentences title="Logs" of={['All logs are empty.']} />;

  const shown = page.value;
  return (
    <>
      <Table title="Logs" corner="Index" now={now}>
        {shown?.lines.map(({ index, entries }) => (
          <tr key={index}>
            <th scope="row">{count(index)}</th>
            {entries.map((found, row) => (
              <td key={row}>
                <Entry now={shown.of} row={row} index={index} found={found} />
              </td>
            ))}
          </tr>
        ))}
      </Table>
      {total > PAGE && (
        <div class="state-pages">
          <button disabled={skipped.value + PAGE >= total} onClick={() => (skipped.value += PAGE)}>
            Earlier entries
          </button>
          <button disabled={skipped.value === 0} onClick={() => (skipped.value -= PAGE)}>
            Later entries
          </button>
        </div>
      )}
    </>
  );
}

function Entry({
  now,
  row,
  index,
  found,
}: {
  now: Frame;
  row: number;
  index: number;
  found: EntryView | null;
}) {
  if (!found) {
    const isCompacted = index < firstIndexOf(now, row) && index <= lastIndexOf(now, row);
    return <small>{isCompacted ? 'in the snapshot' : 'no entry'}</small>;
  }

  const ownState = index <= commitIndexOf(now, row) ? 'committed' : 'not known to be committed';
  const state = playback.value ? ownState : entryStatus(now, row, index);
  return (
    <>
      <span translate={false}>{entryText(found)}</span> <small>{`term ${found.term}, ${state}`}</small>
    </>
  );
}

const messageSentences = (now: Frame): string[] =>
  inDueOrder(now).map((at) => sentenceOf(now, at).replace(/\b[SC]\d+\b/g, (key) => shownName(key)));

const noteSentences = (): string[] => [
  ...cardSentences.value,
  ...shownNotes.value.rows.flatMap(({ note }) => note?.text ?? []),
];

function Sentences({ title, of }: { title: string; of: string[] }) {
  return (
    <>
      <h3>{title}</h3>
      {of.length === 0 ? (
        <p>None.</p>
      ) : (
        <ul>
          {of.map((sentence, nth) => (
            <li key={nth}>{sentence}</li>
          ))}
        </ul>
      )}
    </>
  );
}
