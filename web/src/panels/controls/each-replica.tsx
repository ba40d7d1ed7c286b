/** A column with one choice per replica. */
import { isDown, leaderRow, replicaNames } from '../../engine/protocol/packed';
import { changedFrame, replicas } from '../../state/run/paced-frame';
import { shownName } from '../../state/run/run';
import { Segments } from '../../ui/fields';

interface Props<T extends string> {
  /** The name of the choice, such as "Group" in "Group of S1". */
  label: string;
  options: [T, string][];
  of(replica: number): T;
  set(replica: number, value: T): void;
}

export function EachReplica<T extends string>({ label, options, of, set }: Props<T>) {
  const now = changedFrame.value;

  function stateOf(row: number): string | undefined {
    if (now && isDown(now, row)) return 'down';
    return now && row === leaderRow(now) ? 'leader' : undefined;
  }

  return (
    <div class="each-replica">
      {replicaNames(replicas.value).map((name, i) => (
        <div key={name}>
          <span>
            <b>{shownName(name)}</b> <span class="quiet-text">{stateOf(i)}</span>
          </span>
          <Segments label={`${label} of ${name}`} value={of(i)} options={options} set={(v) => set(i, v)} />
        </div>
      ))}
    </div>
  );
}
