/** Her indexes, each as a line of dots below her log. A dot stands at the end of its entry. */
import { replicaName } from '../engine/protocol/packed';
import { useId } from '../ui/use-id';
import { controlsOf, indexAfter, withIndex, type IndexName } from './answer';
import { Mark } from './drawings';
import { letterOf, type CaseView } from './view';
import { useReplicaWords } from './words';

const CONTROLS = { matchIndex: 'match', nextIndex: 'next', commitIndex: 'commit' } as const;

interface Props {
  view: CaseView;
  columns: number;
}

export function Indexes({ view, columns }: Props) {
  const { given } = view;
  const { followers = [], message, log = [] } = given;
  const others = followers.filter(({ replica }) => replica !== message.from);
  const sender = replicaName(message.from);

  // A leader's indexes cannot pass the end of its log.
  const last = followers.length > 0 ? log.length : columns;

  return (
    <>
      {followers.length > 0 && (
        <>
          <OwnIndex view={view} last={last} name="matchIndex" label={`${sender} matchIndex`} />
          <OwnIndex view={view} last={last} name="nextIndex" label={`${sender} nextIndex`} />
        </>
      )}
      {others.map(({ replica, matchIndex }) => (
        <Dots
          key={replica}
          name="matchIndex"
          label={`${replicaName(replica)} matchIndex`}
          last={last}
          value={matchIndex}
        />
      ))}
      {controlsOf(given).includes('commit') && (
        <OwnIndex view={view} last={last} name="commitIndex" label="commitIndex" />
      )}
    </>
  );
}

interface IndexProps {
  name: IndexName;
  label: string;
  /** The index of the last entry that has a dot. */
  last: number;
}

function OwnIndex({ view, ...line }: IndexProps & { view: CaseView }) {
  const { given, answer, change, verdict } = view;
  const { name } = line;
  const isRight = verdict && !verdict.wrong.includes(name);

  return (
    <Dots
      {...line}
      value={indexAfter(given, answer, name)}
      choose={change && ((value) => change(withIndex(answer, name, value)))}
      letter={letterOf(view, CONTROLS[name])}
      isRight={isRight}
      raftsValue={isRight === false ? verdict?.raft[name] : undefined}
    />
  );
}

interface DotsProps extends IndexProps {
  value: number;
  choose?: ((value: number) => void) | undefined;
  letter?: string | undefined;
  isRight?: boolean | undefined;
  raftsValue?: number | undefined;
}

function Dots({ name, label, last, value, choose, letter, isRight, raftsValue }: DotsProps) {
  const words = useReplicaWords();
  const group = useId();

  // nextIndex points at the entry after its dot.
  const first = name === 'nextIndex' ? 1 : 0;
  const values = Array.from({ length: last + 1 }, (_, position) => first + position);

  return (
    <div
      class="replica-index"
      data-name={name}
      data-letter={letter}
      data-right={isRight}
      data-movable={choose !== undefined}
    >
      <span class="replica-index-name">{label}</span>
      {isRight !== undefined && <Mark isRight={isRight} />}
      <div
        class="replica-dots"
        role={choose ? 'radiogroup' : 'img'}
        aria-label={choose ? label : `${label} ${value}`}
      >
        {values.map((one) => (
          <span
            key={one}
            class="replica-dot"
            data-current={one === value}
            data-passed={one <= value && name !== 'nextIndex'}
            data-rafts={one === raftsValue}
          >
            {choose && (
              <input
                type="radio"
                name={group}
                aria-label={String(one)}
                checked={one === value}
                onChange={() => choose(one)}
              />
            )}
            <b aria-hidden="true">{one}</b>
            {one === raftsValue && <small>{words.verdict.raft}</small>}
          </span>
        ))}
      </div>
    </div>
  );
}
