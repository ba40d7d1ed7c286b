/** The lines of a program that sent a message, or wrote a log entry. */
import { rowOf } from '../../engine/protocol/packed';
import { historyOfCell, originOfSend, type CellChange, type Origin } from '../../engine/playback/origins';
import type { Player } from '../../engine/playback/player';
import { actions, playback } from '../../state/run/run';
import { exactMs, placeName } from '../../ui/format';
import { placeLink } from '../layout/workbench';
import { recordedCode } from './recorded-code';

/** A link if the program is on the stage. Among playback files, only a recorded test has code to open. */
export function OriginLink({ origin, alone = false }: { origin: Origin; alone?: boolean }) {
  const recorded = recordedCode.value;
  if (recorded?.player === playback.value) return <recorded.Link place={origin.place} alone={alone} />;

  const Link = playback.value?.can('act') === true ? placeLink.value : null;
  return Link ? <Link {...origin} alone={alone} /> : <span>{placeName(origin.place)}</span>;
}

export function SentBy({ player: { playbackIndex }, id }: { player: Player; id: number }) {
  const sendOf = (wanted: number) =>
    playbackIndex.messages.findLast(({ event }) => event.id === wanted)?.event;
  let send = sendOf(id);
  // A copy that was made by hand leaves at a time when the program did nothing.
  for (const { at, action } of actions.value.toReversed())
    if (action.do === 'duplicate' && at === send?.at && sendOf(action.message)?.body === send.body)
      send = sendOf(action.message);
  const origin = send && originOfSend(send);
  return origin ? (
    <>
      <h3>Sent by</h3>
      <p class="origin">
        <OriginLink origin={origin} />
      </p>
    </>
  ) : null;
}

const MAX_CHANGES = 4;

const VERBS = { written: 'Written', changed: 'Changed', replaced: 'Replaced', removed: 'Removed' };

interface Cell {
  player: Player;
  now: number;
  replica: string;
  index: number;
}

/** A removed entry has no cell to click, so the cells above and below it tell of the removal. */
export function WrittenBy({ player: { playbackIndex, header }, now, replica, index }: Cell) {
  const histories = header.members.map((_, row) => historyOfCell(playbackIndex, row, now, index));
  const own = histories[rowOf(replica)] ?? [];
  // Bookkeeping must not push the write out of the list.
  const ownChanges = own
    .filter(({ what }, nth) => what !== 'changed' || nth === own.length - 1)
    .slice(-MAX_CHANGES);
  const rows = [
    ...ownChanges.map((change) => ({ change, where: '' })),
    ...histories.flatMap((history, row) =>
      history !== own && history.at(-1)?.what === 'removed'
        ? { change: history.at(-1)!, where: ` from ${header.members[row]}` }
        : [],
    ),
  ];
  return rows.some(({ change }) => change.origin) ? (
    <>
      <h3>Lines</h3>
      {rows.map((row, nth) => (
        <Change key={nth} {...row} />
      ))}
    </>
  ) : null;
}

function Change({ change: { what, at, origin }, where }: { change: CellChange; where: string }) {
  return (
    <p class="origin">
      {VERBS[what]}
      {where} at {exactMs(at)} ms{origin ? ' by ' : '. The line is unknown.'}
      {origin && <OriginLink origin={origin} />}
    </p>
  );
}
