/** Compares two branches at the same time, and shows where they diverge. */
import { REPLICA, type BranchView, type Glance } from '../../engine/protocol';
import { goTo } from '../../state/moment';
import { ms } from '../../ui/format';
import { replicaName } from '../packed';
import { slowFrame } from '../../state/paced-frame';
import { nameOf } from './parts';
import { useGlance } from './preview';
import { Ring } from './ring';
import { firstDifference } from './scale';

interface Props {
  /** The current branch. */
  one: BranchView;
  other: BranchView;
  end(): void;
}

export function Comparison({ one, other, end }: Props) {
  const now = slowFrame.value;
  const at = now?.now ?? 0;
  const there = useGlance(at, other.number);
  const here: Glance | null = now && { now: at, hash: now.hash, replicas: now.replicas, cuts: now.cuts };
  const parts = firstDifference(one, other);
  return (
    <div class="comparison" role="group" aria-label={`${nameOf(one)} beside ${nameOf(other)}`}>
      <Side name={nameOf(one)} glance={here} other={there} at={at} />
      <div class="comparison-words">
        <p>
          {parts === null ? (
            'Both branches have the same actions.'
          ) : (
            <>
              They diverge at{' '}
              <button class="go" onClick={() => void goTo(parts.at)}>
                {ms(parts.at)} ms
              </button>
              : {difference(parts.one, nameOf(one))}
              {parts.one !== null && parts.other !== null ? ', ' : ''}
              {difference(parts.other, nameOf(other))}.
            </>
          )}
        </p>
        <p role="status">{here && there ? sameNow(here, there) : ''}</p>
        <button class="quiet" onClick={end}>
          Stop comparing
        </button>
      </div>
      <Side name={nameOf(other)} glance={there} other={here} at={at} />
    </div>
  );
}

const difference = (did: string | null, where: string): string => (did === null ? '' : `${did} on ${where}`);

function sameNow(here: Glance, there: Glance): string {
  if (here.now !== there.now) return `The other branch ends at ${ms(there.now)} ms.`;
  return here.hash === there.hash ? 'Both are the same so far.' : 'The branches have diverged.';
}

function Side({
  name,
  glance,
  other,
  at,
}: {
  name: string;
  glance: Glance | null;
  other: Glance | null;
  at: number;
}) {
  return (
    <figure>
      <Ring glance={glance} size={124} />
      <figcaption>
        <b>{name}</b>
        <span>{ms(Math.min(at, glance?.now ?? at))} ms</span>
        {glance ? <Commits glance={glance} other={other} /> : null}
      </figcaption>
    </figure>
  );
}

/** Each replica's commit index, in bold where the other branch differs. */
function Commits({ glance, other }: { glance: Glance; other: Glance | null }) {
  const count = glance.replicas.length / REPLICA.STRIDE;
  const commit = (of: Glance | null, nth: number) => of?.replicas[nth * REPLICA.STRIDE + REPLICA.COMMIT];
  return (
    <dl>
      {Array.from({ length: count }, (_, nth) => (
        <div key={nth} class={commit(glance, nth) === commit(other, nth) ? '' : 'differs'}>
          <dt>{replicaName(nth)} commit</dt>
          <dd>{commit(glance, nth)}</dd>
        </div>
      ))}
    </dl>
  );
}
