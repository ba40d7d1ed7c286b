/** What a playback's requests carry. Contents come from the message alone: a buggy program may send what no log holds. */
import type { TilesView } from '../../pkg/raft_playground';
import type { LogEntry } from '../events';
import { isObject } from '../format';
import { fieldLike, fieldsOf } from '../messages';
import type { Message, ReplicaState } from '../playback-index';
import { entryText } from '../words';
import type { Append } from './exchanges';
import { termAt } from './replica-states';

/** The stage only counts further entries. */
const MAX_READ = 3;

const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

/** `sender` is the sender's state when the message left. */
export function appendContent(
  { rpc, event }: Message,
  { index, term }: Append,
  sender: ReplicaState,
): TilesView {
  const fields = fieldsOf(event.body);
  const entries =
    entriesIn(rpc?.carries, asStated) ??
    entriesIn(fieldLike(fields, /^(log)?entries$|^logs?$/), asProgrammed);

  // Programs differ in whether leaderCommit is an index or a length, so the sender's own state limits it.
  const offset = index - (rpc?.previous?.[0] ?? index);
  const commit = Math.min(sender.commitIndex ?? 0, (rpc?.commit ?? Infinity) + offset);
  return { index, term, commit, entries: entries ?? [] };
}

type EntryReader = (item: Record<string, unknown>) => LogEntry['text'];

const asStated: EntryReader = ({ text }) => (typeof text === 'string' ? entryText(text) : '');

/** An empty text means that the command is unknown. */
const asProgrammed: EntryReader = (item) => {
  const record = JSON.stringify(item, null, 1);
  const text = entryText(record);
  if (text !== record && fieldLike(item, /^data$/) === undefined) return text;

  const command = fieldLike(item, /^(command|cmd)$/);
  return typeof command === 'string' || isInteger(command) ? entryText(String(command)) : '';
};

/** Undefined unless each of the first items is an entry with a term. */
function entriesIn(list: unknown, textOf: EntryReader): TilesView['entries'] | undefined {
  if (!Array.isArray(list)) return undefined;

  const entries: TilesView['entries'] = [];
  for (const item of list.slice(0, MAX_READ) as unknown[]) {
    if (!isObject(item)) return undefined;

    const term = fieldLike(item, /^term$/);
    if (!isInteger(term) || term < 1) return undefined;
    entries.push([term, textOf(item)]);
  }
  return entries;
}

/** `offset` is 1 if the program is known to count entries from 0. */
export function voteContent(
  { rpc, event }: Message,
  sender: ReplicaState,
  offset = 0,
): TilesView | undefined {
  const stated: unknown[] = Array.isArray(rpc?.last) ? rpc.last : [];
  if (isInteger(stated[0]) && isInteger(stated[1]))
    return { index: stated[0], term: stated[1], commit: 0, entries: [] };

  const fields = fieldsOf(event.body);
  const [counted, term] = [
    fieldLike(fields, /^last(log)?(index|idx)$/),
    fieldLike(fields, /^last(log)?term$/),
  ];
  if (!isInteger(counted) || !isInteger(term)) return undefined;

  // If the candidate's own log disagrees, we may have misread the fields.
  const last = { index: Math.max(0, counted + offset), term: Math.max(0, term) };
  const agrees = last.index === sender.length && last.term === termAt(sender, last.index);
  return agrees ? { ...last, commit: 0, entries: [] } : undefined;
}
