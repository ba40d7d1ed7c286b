/** A case: the arriving message, and all that the replica knows, as her answer leaves it. */
import { useRef, useState } from 'preact/hooks';
import { replicaName } from '../engine/protocol/packed';
import type { ReplicaCase } from '../engine/pkg/raft_playground';
import { useIsNarrow } from '../stage/figure/view';
import { filled } from '../ui/filled';
import { useWords } from '../what-if/figure/words';
import { useId } from '../ui/use-id';
import { ROLES } from './answer';
import { Circle, Mark } from './drawings';
import { Indexes } from './indexes';
import { Deleted, Log } from './log';
import { Message } from './message';
import { layoutOf, letterOf, type CaseView } from './view';
import { useReplicaWords, type Words } from './words';

export function CasePicture(view: CaseView) {
  const words = useReplicaWords();
  const root = useRef<HTMLDivElement>(null);
  const layout = layoutOf(view, useIsNarrow(root));
  const [isPointing, setPointing] = useState(false);
  const { log, message } = view.given;

  const sizes = {
    '--pitch': `${layout.pitch}px`,
    '--tile-width': `${layout.tile.width}px`,
    '--tile-height': `${layout.tile.height}px`,
    '--previous': 'prevLogIndex' in message ? message.prevLogIndex : 0,
  };
  const isCircleApart = !log || layout.isStacked;

  return (
    <div
      ref={root}
      class="replica-picture"
      style={sizes}
      data-narrow={layout.isNarrow}
      data-stacked={isCircleApart}
      data-aligned={!layout.isNarrow && log !== undefined && message.kind === 'append-entries'}
    >
      <div class="replica-row">
        <Message view={view} tile={layout.carriedTile} onPointing={setPointing} />
      </div>
      <div class="replica-row replica-own">
        {isCircleApart && (
          <div class="replica-apart">
            <Self view={view} />
            <RoleAndVotes view={view} />
          </div>
        )}
        {log && (
          <div class="replica-scroller" role="group" aria-label={words.self.you} tabIndex={0}>
            <div class="replica-state">
              {!isCircleApart && <Self view={view} />}
              <Log view={view} layout={layout} showsNextSlot={isPointing} />
              <Indexes view={view} columns={layout.columns} />
            </div>
          </div>
        )}
        {!isCircleApart && <RoleAndVotes view={view} />}
      </div>
      <Deleted view={view} />
    </div>
  );
}

function Self({ view: { given, answer, verdict } }: { view: CaseView }) {
  const words = useReplicaWords().self;
  const name = replicaName(given.me);
  const term = filled(useWords().scene.term, { x: answer.term });

  return (
    <div class="replica-self">
      <b>{words.you}</b>
      <span role="img" aria-label={`${name}, ${term}`}>
        <Circle name={name} role={answer.role} term={answer.term} />
      </span>
      {verdict?.wrong.includes('term') && <Mark isRight={false} />}
    </div>
  );
}

/** It names its term, so she never has to clear it. */
function voteText({ me, term, votedFor }: ReplicaCase, { self }: Words): string {
  if (votedFor === undefined) return filled(self.notVoted, { term });
  return filled(votedFor === me ? self.votedForSelf : self.votedFor, { name: replicaName(votedFor), term });
}

function RoleAndVotes({ view }: { view: CaseView }) {
  const words = useReplicaWords();
  const { roles } = useWords();
  const { given, answer, change, verdict } = view;
  const group = useId();
  const voters = given.votes?.map(replicaName).join(words.comma);

  return (
    <div class="replica-role">
      {change ? (
        // A drop-down list would pull Orca's cursor to itself whenever a case appears.
        <div
          class="replica-roles"
          role="radiogroup"
          aria-label={words.self.role}
          data-letter={letterOf(view, 'role')}
        >
          {ROLES.map((role) => (
            <label key={role}>
              <input
                type="radio"
                name={group}
                value={role}
                checked={role === answer.role}
                onChange={() => change({ ...answer, role })}
              />
              {roles[role]}
            </label>
          ))}
        </div>
      ) : (
        <strong>
          {roles[answer.role]} {verdict?.wrong.includes('role') && <Mark isRight={false} />}
        </strong>
      )}
      <div>
        <p>{voteText(given, words)}</p>
        {voters && <p>{filled(words.self.votes, { names: voters })}</p>}
        {answer.term !== given.term && <p>{filled(words.self.wasTerm, { term: given.term })}</p>}
      </div>
    </div>
  );
}
