/** Compares two branches at the same time, and shows where they diverge. */
import { mainFigures, type Figure } from '../../engine/words/measurement';
import { commitIndexOf, replicaName, rowsOf } from '../../engine/protocol/packed';
import type { BranchView, Glance } from '../../engine/protocol/protocol';
import { goTo } from '../../state/run/moment';
import { ms } from '../../ui/format';
import { slowFrame } from '../../state/run/paced-frame';
import { playback, shownName } from '../../state/run/run';
import { useInquiry } from '../../state/inquiries/use-inquiry';
import { FigureList } from './figure-list';
import { nameOf } from './parts';
import { useGlance } from './preview';
import { Ring } from './ring';
import { firstDifference } from './words';

interface Props {
  /** The current branch. */
  one: BranchView;
  other: BranchView;
  end(): void;
}

export function Comparison({ one, other, end }: Props) {
  const here = slowFrame.value;
  const at = here?.now ?? 0;
  const there = useGlance(at, other.number);
  const parts = firstDifference(one, other);
  const figuresHere = useFigures(one, here);
  const figuresThere = useFigures(other, there);

  return (
    <div class="comparison" role="group" aria-label={`${nameOf(one)} beside ${nameOf(other)}`}>
      <Side name={nameOf(one)} glance={here} figures={figuresHere} others={figuresThere} at={at} />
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
      <Side name={nameOf(other)} glance={there} figures={figuresThere} others={figuresHere} at={at} />
    </div>
  );
}

const difference = (did: string | null, where: string): string => (did === null ? '' : `${did} on ${where}`);

function sameNow(here: Glance, there: Glance): string {
  if (here.now !== there.now) return `The other branch ends at ${ms(there.now)} ms.`;
  return here.hash === there.hash ? 'Both are the same so far.' : 'The branches have diverged.';
}

/** A branch's figures up to the time on screen. A playback is not measured, so it shows its commit indexes. */
function useFigures({ number }: BranchView, glance: Glance | null): Figure[] {
  const answer = useInquiry(() => ({ ask: 'measurement', branch: number, to: slowFrame.value?.now ?? 0 }));
  if (playback.value) return glance ? commitIndexes(glance) : [];

  return answer ? mainFigures(answer.measurement) : [];
}

function commitIndexes(glance: Glance): Figure[] {
  return rowsOf(glance).map((row) => [
    `${shownName(replicaName(row))} commit`,
    String(commitIndexOf(glance, row)),
  ]);
}

interface SideProps {
  name: string;
  glance: Glance | null;
  at: number;
  figures: Figure[];
  others: Figure[];
}

function Side({ name, glance, at, figures, others }: SideProps) {
  return (
    <figure>
      <Ring glance={glance} />
      <figcaption>
        <b>{name}</b>
        <span>{ms(Math.min(at, glance?.now ?? at))} ms</span>
        <FigureList figures={figures} others={others} />
      </figcaption>
    </figure>
  );
}
