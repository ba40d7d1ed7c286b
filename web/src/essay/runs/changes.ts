/** What happens to a film's replicas and links, as opposed to what its messages carry. */
import { isCut, type Entry, type Film, type FilmMoment, type Replica } from './film';

type ReplicaChange =
  | { kind: 'crashes' | 'restarts' | 'wins' | 'takesOver' | 'stepsDown' | 'compacts' | 'applies' }
  | { kind: 'deletes' | 'loses' | 'commits' | 'holdsBack' | 'skips'; entries: Entry[] }
  | { kind: 'backsUp'; follower: string; nextIndex: number };

/** `moment` and `replica` are the state after the change. */
export type Change = { moment: FilmMoment } & (
  | { kind: 'network'; reconnects: boolean }
  | (ReplicaChange & { replica: Replica })
);

export function changesOf({ moments, messages }: Film): Change[] {
  const hasElections = messages.some(({ kind }) => kind === 'vote');

  return moments.slice(1).flatMap((moment, nth) => {
    const before = moments[nth]!;
    const changes: Change[] = moment.replicas.flatMap((replica, row) =>
      changesBetween(before.replicas[row]!, replica, hasElections).map((change) => ({
        ...change,
        moment,
        replica,
      })),
    );

    const reconnects = before.cuts.some(([a, b]) => !isCut(moment, a, b));
    if (String(before.cuts) !== String(moment.cuts)) changes.push({ kind: 'network', reconnects, moment });
    return changes;
  });
}

function changesBetween(before: Replica, after: Replica, hasElections: boolean): ReplicaChange[] {
  const isKept = ({ index, term }: Entry) =>
    index <= after.snapshot || after.log.some((entry) => entry.index === index && entry.term === term);
  const removed = before.log.filter((entry) => !isKept(entry));

  if (!before.up) return after.up ? [{ kind: 'restarts' }] : [];
  if (!after.up) return [removed.length > 0 ? { kind: 'loses', entries: removed } : { kind: 'crashes' }];

  const changes: ReplicaChange[] = [];
  const [led, leads] = [before.role === 'leader', after.role === 'leader'];
  if (removed.length > 0) changes.push({ kind: 'deletes', entries: removed });
  if (led && !leads) changes.push({ kind: 'stepsDown' });
  if (leads && !led) changes.push({ kind: hasElections ? 'wins' : 'takesOver' });
  if (after.snapshot > before.snapshot) changes.push({ kind: 'compacts' });

  const committed = after.log.filter(({ index }) => before.commit < index && index <= after.commit);
  if (leads && committed.length > 0) changes.push({ kind: 'commits', entries: committed });
  if (after.x !== before.x) changes.push({ kind: 'applies' });

  const heldBack = after.log.find(({ index }) => index === after.heldBack && index !== before.heldBack);
  if (heldBack) changes.push({ kind: 'holdsBack', entries: [heldBack] });

  // A store that gets to a put without taking its value has recognized a retry.
  const applied = after.log.find(({ index }) => index === after.applied && index > before.applied);
  const isSkipped = applied?.command.kind === 'put' && applied.command.value !== after.x;
  if (leads && isSkipped && applied.command.sequence !== undefined)
    changes.push({ kind: 'skips', entries: [applied] });

  for (const { replica: follower, nextIndex } of after.progress ?? []) {
    const old = before.progress?.find(({ replica }) => replica === follower);
    if (old && nextIndex < old.nextIndex) changes.push({ kind: 'backsUp', follower, nextIndex });
  }
  return changes;
}
