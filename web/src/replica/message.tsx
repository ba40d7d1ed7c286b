/** The arriving message. Its term, and the entries of an AppendEntries, are buttons. */
import { replicaName } from '../engine/protocol/packed';
import type { ReplicaCase, ReplicaMessage } from '../engine/pkg/raft_playground';
import { termFill } from '../stage/draw/shapes';
import { filled } from '../ui/filled';
import { Icon } from '../ui/icons';
import { useWords } from '../what-if/figure/words';
import { withAppendToggled, withTermToggled } from './answer';
import { EntryTile, StubTile, type Size } from './drawings';
import { letterOf, type CaseView } from './view';
import { useReplicaWords, type Words } from './words';

interface Props {
  view: CaseView;
  tile: Size;
  /** Tells whether she points at an entry that she has not appended yet. */
  onPointing(isPointing: boolean): void;
}

function titleOf({ message, log }: ReplicaCase, { message: words }: Words): string {
  switch (message.kind) {
    case 'request-vote':
      return filled(words.voteFor, { name: replicaName(message.from) });
    case 'append-entries':
      return log ? 'AppendEntries' : words.heartbeat;
    case 'vote-reply':
      return message.granted ? words.granted : words.refused;
    case 'append-reply':
      return message.success ? words.success : words.rejected;
  }
}

export function Message(props: Props) {
  const words = useReplicaWords();
  const { message, log } = props.view.given;
  const actions = log ? words.message : { ...words.message, ...words.message.beforeLogs };
  const isNo = ('granted' in message && !message.granted) || ('success' in message && !message.success);

  return (
    <div class="replica-message" data-kind={message.kind} data-no={isNo}>
      <p class="replica-sender">
        <b>{replicaName(message.from)}</b> <span>{actions[message.kind]}</span>
      </p>
      <div class="replica-envelope">
        <div class="replica-envelope-head">
          <strong>{titleOf(props.view.given, words)}</strong>
          <Term view={props.view} />
        </div>
        <Contents {...props} />
      </div>
    </div>
  );
}

function Term({ view }: { view: CaseView }) {
  const { given, answer, change } = view;
  const { term } = given.message;
  const text = filled(useWords().scene.term, { x: term });
  const label = filled(useReplicaWords().message.adopt, { term });
  const isAdopted = answer.term !== given.term;

  const look = { class: 'replica-term', style: { background: `var(--${termFill(term)})` } };
  if (!change) return <span {...look}>{text}</span>;

  return (
    <button
      type="button"
      {...look}
      data-letter={letterOf(view, 'term')}
      aria-label={label}
      aria-pressed={isAdopted}
      onClick={() => change(withTermToggled(given, answer))}
    >
      {isAdopted && <Icon name="ok" />}
      {text}
    </button>
  );
}

function Contents(props: Props) {
  const words = useReplicaWords().message;
  const { message, log, commitIndex } = props.view.given;

  if (message.kind === 'vote-reply') return <p>{filled(words.asked, { term: message.sentTerm })}</p>;

  // Logs come a chapter after elections.
  if (!log)
    return message.kind === 'append-reply' ? (
      <p>{filled(words.sentHeartbeat, { term: message.sentTerm })}</p>
    ) : null;

  switch (message.kind) {
    case 'request-vote':
      if (message.lastLogIndex === 0) return <p>{words.logIsEmpty}</p>;
      return (
        <Stub label={words.logEndsAt} index={message.lastLogIndex} term={message.lastLogTerm} {...props} />
      );
    case 'append-entries':
      return (
        <>
          <Entries {...props} request={message} />
          {commitIndex !== undefined && (
            <p class="replica-field replica-leader-commit">
              <small>leaderCommit</small> <b>{message.leaderCommit}</b>
            </p>
          )}
        </>
      );
    case 'append-reply':
      return (
        <div class="replica-request">
          <p>{filled(words.sent, { term: message.sentTerm })}</p>
          <Entries {...props} request={message} />
        </div>
      );
  }
}

function Stub({ label, index, term, tile }: { label: string; index: number; term: number; tile: Size }) {
  const name = filled(useReplicaWords().self.stub, { index, term });
  return (
    <div class="replica-field">
      <small>{label}</small>
      <span role="img" aria-label={name}>
        <StubTile stub={{ index, term }} size={tile} />
      </span>
    </div>
  );
}

type Request = Extract<ReplicaMessage, { prevLogIndex: number }>;

function Entries({ view, tile, onPointing, request }: Props & { request: Request }) {
  const words = useReplicaWords();
  const { answer, change } = view;
  const { prevLogIndex, prevLogTerm, entries } = request;

  const fields = entries.map((entry, position) => {
    const index = prevLogIndex + 1 + position;
    const name = filled(words.self.entry, { ...entry, index });
    const isAppended = answer.appends?.includes(position) ?? false;
    const drawing = <EntryTile entry={entry} size={tile} />;

    return (
      <div key={position} class="replica-field">
        <small aria-hidden="true">{filled(words.self.index, { index })}</small>
        {change && request.kind === 'append-entries' ? (
          <button
            type="button"
            class="replica-slot"
            data-letter={position === 0 ? letterOf(view, 'append') : undefined}
            aria-pressed={isAppended}
            onMouseEnter={() => onPointing(!isAppended)}
            onMouseLeave={() => onPointing(false)}
            onFocus={() => onPointing(!isAppended)}
            onBlur={() => onPointing(false)}
            onClick={() => {
              onPointing(false);
              change(withAppendToggled(answer, position));
            }}
          >
            <span role="img" aria-label={filled(words.message.append, { entry: name })}>
              {drawing}
            </span>
            {isAppended && <Icon name="ok" />}
          </button>
        ) : (
          <span role="img" aria-label={name}>
            {drawing}
          </span>
        )}
      </div>
    );
  });

  return (
    <div class="replica-entries">
      <Stub label={words.message.previous} index={prevLogIndex} term={prevLogTerm} tile={tile} />
      {fields}
      {entries.length === 0 && <p>{words.message.noEntries}</p>}
    </div>
  );
}
