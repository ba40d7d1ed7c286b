/** The cluster overview, shown while nothing is selected. */
import {
  cutCount,
  highestOf,
  isDeposed,
  isLeader,
  membershipOf,
  replicaCount,
  replicaNames,
  rowsOf,
  upRowsOf,
} from '../../engine/protocol/packed';
import { MEMBERSHIP, REPLICA, FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { majority } from '../../state/controls/roles';
import { rulesOff } from '../../state/controls/rules-off';
import { hidesRules, settings } from '../../state/run/run';
import { count, plural } from '../../ui/format';
import { title } from '../../state/run/open-text';
import { changedFrame } from '../../state/run/paced-frame';
import { AskWhy } from '../why/ask-why';
import { Facts, Named } from './parts';
import { DEFENSES, defensesOff } from '../../state/controls/defenses';
import { ruleSentence } from '../../engine/words/rule-sentences';

/** "3 of 5". In a joint configuration, for both the new and the old voters. */
function quorum(frame: Frame): string {
  const decide = (flag: number): string => {
    const voters = rowsOf(frame).filter((row) => membershipOf(frame, row) & flag).length;
    return voters > 0 ? `${majority(voters, rulesOff.value)} of ${voters}` : '';
  };
  return [decide(MEMBERSHIP.VOTER), decide(MEMBERSHIP.OUTGOING)].filter(Boolean).join(' and ');
}

export function Overview() {
  const run = settings.value;
  const now = changedFrame.value;
  if (!run || !now) return <p class="empty">The cluster is starting.</p>;
  const all = replicaCount(now);
  const names = replicaNames(all);
  const deposed = names.filter((_, row) => isDeposed(now, row));
  const leading = names.filter((name, row) => isLeader(now, row) && !deposed.includes(name));
  const up = upRowsOf(now).length;
  const cuts = cutCount(now);
  const { counters } = now;
  const off = hidesRules.value
    ? []
    : [
        ...run.rules.filter(({ on }) => !on).map(({ name }) => ruleSentence({ rule: name })),
        ...defensesOff.value.map((name) => DEFENSES[name].sentence),
      ];
  return (
    <>
      <header class="card-head">
        <div>
          <p class="eyebrow">Cluster</p>
        </div>
        <h2>{title}</h2>
      </header>
      {run.about ? <p class="about">{run.about}</p> : null}
      <Facts
        rows={[
          [
            'leader',
            <>
              {leading.length === 0 ? 'none · ' : null}
              {leading.map((name) => (
                <span key={name}>
                  <Named name={name} />
                  {' · '}
                </span>
              ))}
              <AskWhy about={{ about: 'leader' }} />
              {deposed.map((name) => (
                <span key={name}>
                  {' · '}
                  <Named name={name} /> deposed
                </span>
              ))}
            </>,
          ],
          ['latest term', highestOf(now, REPLICA.TERM)],
          ['replicas up', `${up} of ${all}`],
          ['quorum', quorum(now)],
          ['committed', `${count(counters.committed)} of ${count(highestOf(now, REPLICA.LAST))}`],
          ['cut links', cuts === 0 ? null : `${cuts} of ${all * (all - 1)}, each direction`],
          ['in flight', plural(now.flights.length / FLIGHT.STRIDE, 'message')],
          [
            'requests',
            `${count(counters.requests)}: ${count(counters.ok)} ok, ${count(counters.failed)} fail`,
          ],
          ['redirects', count(counters.redirected)],
          ...(off.length > 0 ? [['rules off', off.join('. ')] as [string, string]] : []),
        ]}
      />
      <p class="empty">Select a replica, a message or a log entry to see its state.</p>
    </>
  );
}
