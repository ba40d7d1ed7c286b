/** The logs of a game, the verdict on the last move, and the form for the next. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { Select } from '../../ui/select';
import { useId } from '../../ui/use-id';
import { logOf, longestLog } from '../logs/edits';
import { makeMove, startGame, takeBackMove, type Game } from './game';
import { LogsFigure } from '../figure/logs-figure';
import { marked, type Mark } from '../figure/picture';
import type { PuzzleGame, PuzzleLimits, PuzzleMark } from '../logs/types';
import { toneOf, Verdict } from '../figure/verdict';

interface GameProps {
  played: Game;
  limits: PuzzleLimits;
  /** The start of the toolbar. */
  tools: ComponentChildren;
}

export const GameView = (props: GameProps) =>
  props.played.role === 'leader' ? <AsLeader {...props} /> : <AsFollower {...props} />;

const range = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => first + at);

const leaderOf = ({ puzzle }: PuzzleGame): number => puzzle.leader?.replica ?? 0;

const verdictMarks = ({ note, allowed }: PuzzleGame): Mark[] =>
  marked(note.marks, allowed ? 'accent' : 'bad');

/** Rings the entry before an AppendEntries in the leader's log and in the follower's, and the entries that it carries. */
function requestMarks(leader: number, to: number, previous: number, count: number): Mark[] {
  const carried = range(previous + 1, previous + count).map((index) => ({ replica: leader, index }));
  const marks = marked(carried, 'new');
  if (previous === 0) return marks;
  return [
    ...marks,
    { replica: leader, index: previous, kind: 'accent' },
    { replica: to, index: previous, kind: 'ask' },
  ];
}

interface NumberSelectProps {
  label: string;
  value: number;
  numbers: number[];
  text?: (number: number) => string;
  set(number: number): void;
}

function NumberSelect({ label, value, numbers, text = String, set }: NumberSelectProps) {
  const options = numbers.map((number): [string, string] => [String(number), text(number)]);
  return (
    <Select label={label} value={String(value)} options={options} set={(chosen) => set(Number(chosen))} />
  );
}

function AsLeader({ played, limits, tools }: GameProps) {
  const { state } = played.turns.at(-1)!;
  const { replicas } = state.puzzle;
  const leader = leaderOf(state);
  const log = logOf(state.puzzle, leader);
  const followers = [...replicas.keys()].filter((replica) => replica !== leader);
  const form = useSignal({ to: followers[0]!, previous: log.length, term: log.at(-1) ?? 0, last: Infinity });
  /** The turn in which the form was last changed. Until then, the marks explain the last move. */
  const changedIn = useSignal<PuzzleGame | null>(null);
  const commit = useSignal(1);
  const change = (part: Partial<typeof form.value>): void => {
    form.value = { ...form.value, ...part };
    changedIn.value = state;
  };
  // Taking back a move can shorten the leader's log.
  const { to, term } = form.value;
  const previous = Math.min(form.value.previous, log.length);
  const last = Math.max(previous, Math.min(form.value.last, log.length));
  const commitIndex = Math.min(commit.value, log.length);
  const entriesText = (end: number): string => {
    if (end === previous) return 'none (heartbeat)';
    return end === previous + 1 ? `entry ${end}` : `entries ${previous + 1} to ${end}`;
  };
  const send = (event: Event): void => {
    event.preventDefault();
    const entries = log.slice(previous, last);
    void makeMove({ do: 'send', to, prev_log_index: previous, prev_log_term: term, entries });
  };
  const pick = ({ replica, index }: PuzzleMark): void =>
    change({ previous: index, last: Infinity, ...(replica === leader ? {} : { to: replica }) });
  const suggest = (): void => {
    const before = state.next_index[to]! - 1;
    change({ previous: before, term: log[before - 1] ?? 0, last: Infinity });
  };
  const isPreview = changedIn.value === state;
  const marks = isPreview ? requestMarks(leader, to, previous, last - previous) : verdictMarks(state);
  return (
    <GameLayout played={played} tools={tools} marks={marks} onPick={pick}>
      <form class="puzzle-card puzzle-move" aria-label="AppendEntries" onSubmit={send}>
        <h4>AppendEntries</h4>
        <div class="puzzle-fields">
          <NumberSelect
            label="To"
            value={to}
            numbers={followers}
            text={(replica) => replicas[replica]!.name}
            set={(replica) => change({ to: replica })}
          />
          <NumberSelect
            label="prevLogIndex"
            value={previous}
            numbers={range(0, log.length)}
            set={(index) => change({ previous: index, last: Infinity })}
          />
          <NumberSelect
            label="prevLogTerm"
            value={term}
            numbers={range(0, state.puzzle.leader?.term ?? limits.highest_term)}
            set={(chosen) => change({ term: chosen })}
          />
          <NumberSelect
            label="Entries"
            value={last}
            numbers={range(previous, log.length)}
            text={entriesText}
            set={(index) => change({ last: index })}
          />
        </div>
        <div class="puzzle-row">
          <button class="primary">Send</button>
          <button type="button" title="Fill in the fields from nextIndex, as in Figure 2" onClick={suggest}>
            Hint
          </button>
          <span class="quiet-text">
            {replicas[to]!.name}: nextIndex {state.next_index[to]}, matchIndex {state.match_index[to]}
          </span>
        </div>
      </form>
      <div class="puzzle-card puzzle-move">
        <div class="puzzle-row puzzle-commit">
          <NumberSelect
            label="Commit up to index"
            value={commitIndex}
            numbers={range(Math.min(1, log.length), log.length)}
            set={(index) => (commit.value = index)}
          />
          <button onClick={() => void makeMove({ do: 'commit', index: commitIndex })}>Commit</button>
          <span class="gap" />
          <button onClick={() => void makeMove({ do: 'append' })}>Append a client's command</button>
        </div>
      </div>
    </GameLayout>
  );
}

/** Reads "1 1 2" or "t1, t1, t2". Null if it is not a list of terms. */
function termsIn(text: string): number[] | null {
  const words = text.split(/[\s,[\]]+/).filter((word) => word !== '');
  return words.every((word) => /^t?\d{1,2}$/i.test(word))
    ? words.map((word) => Number(word.replace(/t/i, '')))
    : null;
}

function AsFollower({ played, tools }: GameProps) {
  const { state, judged, moves } = played.turns.at(-1)!;
  const { pending, puzzle } = state;
  const id = useId();
  /** What was typed for which request. A wrong reply keeps the request, and so the text. */
  const draft = useSignal({ request: -1, text: '' });
  if (pending === null) return <GameLayout played={played} tools={tools} marks={verdictMarks(state)} />;
  const request = moves.findLastIndex((move) => move.do === 'next');
  const text = draft.value.request === request ? draft.value.text : logOf(puzzle, pending.to).join(' ');
  const arrival = played.turns.findLast((turn) => turn.state !== turn.judged)?.state.note.text;
  const log = termsIn(text);
  const { name } = puzzle.replicas[pending.to]!;
  const accept = (event: Event): void => {
    event.preventDefault();
    if (log) void makeMove({ do: 'reply', accept: true, log });
  };
  const marks = judged.allowed
    ? requestMarks(leaderOf(state), pending.to, pending.prev_log_index, pending.entries.length)
    : verdictMarks(judged);
  const fields = {
    term: pending.term,
    prevLogIndex: pending.prev_log_index,
    prevLogTerm: pending.prev_log_term,
    entries: pending.entries.map((term) => `t${term}`).join(' ') || 'none',
    leaderCommit: pending.leader_commit,
  };
  return (
    <GameLayout played={played} tools={tools} marks={marks}>
      <form class="puzzle-card puzzle-move" aria-label="Reply" onSubmit={accept}>
        <div aria-live="polite" aria-atomic="true">
          <h4>
            You are {name}, in term {state.current_term[pending.to]}
          </h4>
          <p>{arrival}</p>
          <dl class="puzzle-request">
            {Object.entries(fields).map(([field, value]) => (
              <div key={field}>
                <dt>{field}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        </div>
        <div class="field">
          <label for={id}>If you accept, what is {name}'s log afterward? Edit its terms.</label>
          <input
            id={id}
            type="text"
            class="mono"
            autoComplete="off"
            autoCapitalize="off"
            maxLength={80}
            value={text}
            aria-invalid={log === null}
            aria-describedby={`${id}-wrong`}
            onInput={(event) => (draft.value = { request, text: event.currentTarget.value })}
          />
          <p id={`${id}-wrong`} class="wrong">
            {log === null && 'Write the terms with spaces between them, such as 1 1 2.'}
          </p>
        </div>
        <div class="puzzle-row">
          <button>
            <Icon name="ok" size={14} />
            Accept
          </button>
          <button type="button" onClick={() => void makeMove({ do: 'reply', accept: false, log: null })}>
            <Icon name="fail" size={14} />
            Reject
          </button>
        </div>
      </form>
    </GameLayout>
  );
}

interface GameLayoutProps {
  played: Game;
  tools: ComponentChildren;
  marks: Mark[];
  onPick?: (cell: PuzzleMark) => void;
  children?: ComponentChildren;
}

function GameLayout({ played: { role, start, turns }, tools, marks, onPick, children }: GameLayoutProps) {
  const { state, judged } = turns.at(-1)!;
  const heading = useRef<HTMLHeadingElement>(null);
  const isStart = turns.length === 1;
  // The button that had the focus is gone when a game starts, and may be gone when it ends.
  useEffect(() => {
    if (isStart || state.done) heading.current?.focus();
  }, [state.done]);
  const past = turns.slice(1, -1).map((turn) => turn.judged);
  return (
    <div class="puzzle-game">
      <div class="puzzle-row puzzle-toolbar">
        {tools}
        <span class="gap" />
        <button class="quiet" aria-disabled={isStart} onClick={takeBackMove}>
          Undo
        </button>
        <button class="quiet" onClick={() => void startGame(start, role)}>
          Start over
        </button>
      </div>
      <div class="puzzle-columns">
        <div class="puzzle-left">
          <div class="puzzle-sheet">
            <LogsFigure
              puzzle={state.puzzle}
              game={state}
              marks={marks}
              columns={Math.max(longestLog(start), longestLog(state.puzzle), 7) + 1}
              onPick={onPick}
            />
          </div>
        </div>
        <div class="puzzle-right">
          <h3 ref={heading} tabIndex={-1}>
            {state.done ? `Finished, with ${plural(state.mistakes, 'mistake')}` : `You are the ${role}`}
          </h3>
          <div class="puzzle-feedback" data-tone={isStart ? undefined : toneOf(judged.allowed)} role="status">
            {!isStart && <Verdict truth={judged.allowed} />}
            <p key={turns.length}>
              {!isStart && <b>{judged.allowed ? 'Allowed.' : 'Not allowed.'} </b>}
              {judged.note.text} {state !== judged && state.done && state.note.text}
            </p>
          </div>
          {children}
          {past.length > 0 && (
            <details>
              <summary>{plural(past.length, 'earlier move')}</summary>
              <ol class="puzzle-votes">
                {past.map(({ allowed, note }, at) => (
                  <li key={at}>
                    <Verdict truth={allowed} />
                    {allowed ? note.text : `Not allowed. ${note.text}`}
                  </li>
                ))}
              </ol>
            </details>
          )}
        </div>
      </div>
    </div>
  );
}
