/** The moves that the core allows now, as buttons: the selected replica's, and those for held messages. */
import { useState } from 'preact/hooks';
import { replicaName } from '../../engine/protocol/packed';
import type { WhatIfMove, WhatIfOption, WhatIfState } from '../../engine/pkg/raft_playground';
import { filled } from '../../ui/filled';
import { isReply } from './flights';
import { useWords, type Words } from './words';

/** Identifies a move. Which free slot a message is held in makes no difference to the player. */
function moveKey(move: WhatIfMove): string {
  if ('replica' in move) return `${move.type} ${move.replica}`;
  if (move.type === 'send') return `send ${move.from} ${move.to} ${move.fate} ${move.entries}`;
  return move.type === 'drop' ? `drop ${move.slot}` : `deliver ${move.slot} ${move.fate}`;
}

/** The replica that makes a move. A move with a held message has none. */
export function actorOf(move: WhatIfMove): number | undefined {
  if ('replica' in move) return move.replica;
  return move.type === 'send' ? move.from : undefined;
}

/** Why the core offers no request from one replica to the other. */
export function whyNotSent({ replicas }: WhatIfState, from: number, to: number, { game }: Words): string {
  const crashed = [from, to].find((one) => !replicas[one]!.up);
  if (crashed !== undefined) return filled(game.isCrashed, { name: replicaName(crashed) });
  return replicas[from]!.role === 'follower'
    ? filled(game.isFollower, { name: replicaName(from) })
    : game.full;
}

/** Shorter than the core's label wherever the button's row already says the rest. */
function moveLabel({ move, label }: WhatIfOption, state: WhatIfState, words: Words): string {
  const { moves, fates, captions } = words;
  if (!('fate' in move)) return moves[move.type];
  const faults = move.fate === 'deliver' ? [] : [fates[move.fate]];
  if (move.type === 'deliver') return [moves.deliver, ...faults].join(' · ');
  if (move.entries !== undefined) {
    const entries = filled(move.entries === 1 ? words.picture.entry : words.picture.entries, {
      count: move.entries,
    });
    const some = filled(moves.someEntries, { entries });
    faults.unshift(move.entries === 0 ? moves.noEntries : some);
  }
  if (faults.length > 0) return faults.join(' · ');
  if (!captions) return label;

  const { role, log } = state.replicas[move.from]!;
  const fromLeader = log.length === 0 ? captions.sendHeartbeat : captions.append;
  const rpc = role === 'candidate' ? captions.askVote : fromLeader;
  return filled(rpc, { to: replicaName(move.to) });
}

interface Props {
  state: WhatIfState;
  options: WhatIfOption[];
  selected: number | undefined;
  hinted: WhatIfMove | undefined;
  play(move: WhatIfMove): void;
}

export function Moves({ state, options, selected, hinted, play }: Props) {
  const words = useWords();
  const [opened, setOpened] = useState<number>();
  const own = options.filter(({ move }) => selected !== undefined && actorOf(move) === selected);
  const isHinted = (move: WhatIfMove): boolean => hinted !== undefined && moveKey(move) === moveKey(hinted);
  const faults = own.filter(({ plain }) => !plain);
  // The receiver whose faults are listed. A hinted move must not stay hidden.
  const expanded = opened ?? faults.find(({ move }) => isHinted(move))?.to;

  const button = (option: WhatIfOption) => (
    <button
      key={moveKey(option.move)}
      type="button"
      class={isHinted(option.move) ? 'primary' : undefined}
      onClick={() => {
        setOpened(undefined);
        play(option.move);
      }}
    >
      {moveLabel(option, state, words)}
    </button>
  );
  const rpcButtons = (option: WhatIfOption) => {
    const label = filled(words.moves.more, { move: moveLabel(option, state, words) });
    return (
      <span key={option.to} class="whatif-split">
        {button(option)}
        <button
          type="button"
          class="whatif-square"
          title={label}
          aria-label={label}
          aria-expanded={expanded === option.to}
          onClick={() => setOpened(expanded === option.to ? undefined : option.to)}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M4 6l4 4 4-4" />
          </svg>
        </button>
      </span>
    );
  };
  const listed = faults.filter(({ to }) => to === expanded);

  return (
    <div class="whatif-moves">
      {selected === undefined || options.length === 0 ? (
        <p class="whatif-row whatif-prompt">{options.length > 0 ? words.game.choose : words.game.full}</p>
      ) : (
        <div
          class="whatif-row"
          role="group"
          aria-label={filled(words.game.moves, { name: replicaName(selected) })}
        >
          <strong>{replicaName(selected)}</strong>
          {own
            .filter(({ plain }) => plain)
            .map((option) =>
              faults.some(({ to }) => to === option.to) ? rpcButtons(option) : button(option),
            )}
        </div>
      )}
      {listed[0] && expanded !== undefined && (
        <div class="whatif-row">
          <span>
            {replicaName(listed[0].replica)} → {replicaName(expanded)}
          </span>
          {listed.map(button)}
        </div>
      )}
      {state.held.map((held) => (
        <div key={held.slot} class="whatif-row" role="group" aria-label={heldLabel(held, words)}>
          <span>{heldLabel(held, words)}</span>
          {options.filter(({ move }) => releases(move, held.slot)).map(button)}
        </div>
      ))}
    </div>
  );
}

const releases = (move: WhatIfMove, slot: number): boolean =>
  (move.type === 'deliver' || move.type === 'drop') && move.slot === slot;

function heldLabel({ slot, message }: WhatIfState['held'][number], { moves }: Words): string {
  const { name, term, from, to } = message;
  const facts = { number: slot + 1, name, term, from: replicaName(from), to: replicaName(to) };
  return filled(isReply(message) ? moves.reply : moves.request, facts);
}
