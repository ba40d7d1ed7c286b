import { fieldOf, isDeposed, isUp, membershipOf, termOf } from '../../engine/protocol/packed';
import { REPLICA, type ReplicaView } from '../../engine/protocol/protocol';
import { memberOf } from '../../state/controls/roles';
import { Facts, Named, Offers, CardHead, TermBadge } from './parts';
import { focusRequestField } from '../layout/request-field';
import { count, exactMs, plural } from '../../ui/format';
import { Icon, type IconName } from '../../ui/icons';
import { changedFrame } from '../../state/run/paced-frame';
import { Membership } from './membership';
import { replicaIndex } from '../page/cluster-status';
import { clockOffers, diskOffers, freezeOffer, repairOffers } from '../../state/controls/host-offers';
import { replicaOffers, replicaQuestions } from '../../state/controls/offers';
import { hasOwnMachine, can } from '../../state/run/run';

const ROLES: Record<ReplicaView['role'] | 'down', [string, IconName]> = {
  follower: ['Follower', 'follower'],
  'pre-candidate': ['Pre-candidate', 'candidate'],
  candidate: ['Candidate', 'candidate'],
  leader: ['Leader', 'leader'],
  down: ['Crashed', 'fail'],
};

export function ReplicaCard({ name }: { name: string }) {
  const now = changedFrame.value;
  const i = replicaIndex(now, name);
  if (!now || i < 0) return <p class="empty">There is no replica {name} in this run.</p>;
  // The detailed view arrives one frame after selecting. Until then the packed record fills the header.
  const view = now.replica?.name === name ? now.replica : null;
  const up = isUp(now, i);
  const term = termOf(now, i);
  const { power, network, ...others } = replicaOffers(now, name);
  const [role, icon] = ROLES[up ? (view?.role ?? 'follower') : 'down'];
  return (
    <>
      <CardHead what="Replica">
        {name}
        <span class={`badge ${up ? (view?.role ?? '') : 'down'}`}>
          <Icon name={icon} size={13} />
          {isDeposed(now, i) ? 'Deposed leader' : role}
        </span>
        <TermBadge term={term} />
      </CardHead>
      <div class="actions">
        <Offers of={[...repairOffers(now, name), power, network, ...replicaQuestions(now, name)]} />
        {can('request') && <button onClick={() => focusRequestField({ to: name })}>Send a request…</button>}
      </div>

      {up ? null : (
        <p class="note">
          Down since <span class="mono">{exactMs(fieldOf(now, i, REPLICA.DOWN_SINCE))} ms</span>. Only durable
          state survives.
        </p>
      )}
      {view ? <State view={view} up={up} /> : null}
      <h3>More actions</h3>
      <div class="actions">
        <Offers of={[freezeOffer(now, name), ...Object.values(others)]} />
      </div>
      <h3>Its clock</h3>
      <div class="actions">
        <Offers of={clockOffers(name)} />
      </div>
      <h3>Its disk</h3>
      <div class="actions">
        <Offers of={diskOffers(now, name)} />
      </div>
      <Membership name={name} is={memberOf(membershipOf(now, i))} />
    </>
  );
}

function State({ view, up }: { view: ReplicaView; up: boolean }) {
  return (
    <>
      <Facts rows={[...view.host, ...(up ? memory(view) : []), ...disk(view)]} />
      {up && view.progress.length > 0 ? <Progress view={view} /> : null}
      {up && !hasOwnMachine.value ? <Store view={view} /> : null}
      {view.sessions.length > 0 ? <Sessions view={view} /> : null}
    </>
  );
}

type Rows = Parameters<typeof Facts>[0]['rows'];

/** In-memory state. A crash loses whatever the disk does not hold. */
function memory(view: ReplicaView): Rows {
  const rows: Rows = [
    ['votedFor', view.votedFor && <Named name={view.votedFor} />],
    ['leader', view.leader && <Named name={view.leader} />],
    ['commitIndex', `${count(view.commitIndex)} of ${count(view.lastIndex)}`],
    ['lastApplied', count(view.lastApplied)],
    [
      'last entry',
      view.lastIndex > 0 ? `index ${count(view.lastIndex)}, term ${view.lastTerm}` : 'empty log',
    ],
  ];
  if (view.leaseUntil !== null) rows.push(['lease until', `${exactMs(view.leaseUntil)} ms`]);
  if (view.reads.length > 0) rows.push(['reads waiting', view.reads.map(waitsFor).join('; ')]);
  rows.push(...configuration(view));
  if (view.handsOverTo) rows.push(['transferring to', <Named name={view.handsOverTo} key="to" />]);
  if (view.role.endsWith('candidate')) rows.push(['votes', view.votes.join(' ')]);
  return rows;
}

/** What a get waits for at the leader. */
function waitsFor({ index, round }: ReplicaView['reads'][number]): string {
  if (index === null) return 'for an entry of this term';
  return round === null ? `for index ${count(index)}` : `for heartbeat round ${count(round)}`;
}

function configuration({ configuration: by }: ReplicaView): Rows {
  if (!by) return [];
  const rows: Rows = [[by.outgoing.length > 0 ? 'new voters' : 'voters', by.voters.join(' ')]];
  if (by.outgoing.length > 0) rows.push(['old voters', by.outgoing.join(' ')]);
  if (by.learners.length > 0) rows.push(['learners', by.learners.join(' ')]);
  if (by.index > 0) {
    rows.push(['configured at', `index ${count(by.index)}${by.committed ? '' : ', not committed'}`]);
  }
  return rows;
}

function disk({ durable, unsynced, snapshot }: ReplicaView): Rows {
  const log = durable.lastIndex > 0 ? `index ${count(durable.lastIndex)}` : 'empty log';
  const stored = durable.snapshot ?? snapshot;

  // The simulated snapshot does not hold the state of a test's own machine.
  const size = stored && !hasOwnMachine.value ? `, ${plural(stored.bytes, 'byte')}` : '';
  const rows: Rows = stored
    ? [['snapshot', `up to index ${count(stored.index)}, term ${stored.term}${size}`]]
    : [];
  return [
    ...rows,
    ['on disk', `${log}, term ${durable.term}, votedFor ${durable.votedFor ?? 'none'}`],
    ['unsynced', unsynced > 0 ? `${plural(unsynced, 'write')}, lost in a crash` : null],
  ];
}

function Progress({ view }: { view: ReplicaView }) {
  return (
    <table class="progress">
      <caption>Followers</caption>
      <thead>
        <tr>
          <th scope="col">
            <span class="unseen">Replica</span>
          </th>
          <th scope="col">nextIndex</th>
          <th scope="col">matchIndex</th>
          <th scope="col">in flight</th>
        </tr>
      </thead>
      <tbody>
        {view.progress.map((p) => (
          <tr key={p.replica}>
            <th scope="row">
              <Named name={p.replica} />
            </th>
            <td>{count(p.nextIndex)}</td>
            <td>{count(p.matchIndex)}</td>
            <td>{replicationState(p)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Client sessions record applied commands, so that a retry is not applied twice. */
function Sessions({ view }: { view: ReplicaView }) {
  return (
    <>
      <h3>
        Sessions <span class="quiet-text">{view.sessions.length}</span>
      </h3>
      <dl class="store" translate={false}>
        {view.sessions.map(({ id, client, last }) => (
          <div key={id}>
            <dt>
              {client}, opened at {count(id)}
            </dt>
            <dd>{last > 0 ? `done up to ${count(last)}` : 'nothing done'}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function replicationState({ state, inFlight, sentBytes }: ReplicaView['progress'][number]): string {
  if (state === 'probe') return 'probing';
  return state === 'snapshot' ? `snapshot, ${plural(sentBytes ?? 0, 'byte')}` : String(inFlight);
}

function Store({ view }: { view: ReplicaView }) {
  const more = view.storeSize - view.store.length;
  return (
    <>
      <h3>
        Store <span class="quiet-text">{plural(view.storeSize, 'key')}</span>
      </h3>
      {view.store.length === 0 ? (
        <p class="empty">The store is empty.</p>
      ) : (
        <dl class="store" translate={false}>
          {view.store.map(([key, value]) => (
            <div key={key}>
              <dt>{key}</dt>
              <dd>{value || 'not set'}</dd>
            </div>
          ))}
        </dl>
      )}
      {more > 0 ? <p class="empty">and {count(more)} more</p> : null}
    </>
  );
}
