/** The details of a playback: only what its source has told. */
import { useSignal } from '@preact/signals';
import { addStyles } from '../../add-styles';
import { replicaName, rowOf } from '../../engine/protocol/packed';
import type { VariableChange } from '../../engine/playback/events';
import { originOfChange, originsOfItems, type Origin } from '../../engine/playback/origins';
import type { Player } from '../../engine/playback/player';
import type { Variable, Variables } from '../../engine/playback/variables';
import { variablesAt } from '../../engine/playback/views';
import { changedFrame } from '../../state/run/paced-frame';
import { act, can } from '../../state/run/run';
import { selected } from '../../state/run/selection';
import { count, exactMs, plural } from '../../ui/format';
import { Card } from './card';
import { OriginLink, SentBy, WrittenBy } from './origins';
import { CardHead, Facts, Go } from './parts';
import css from './playback.css?inline';

addStyles(css);

export function PlaybackDetails({ player }: { player: Player }) {
  const [pick, now] = [selected.value, changedFrame.value?.now ?? 0];
  if (pick === null) return <Cluster player={player} now={now} />;
  if (pick.kind === 'replica') return <Member player={player} now={now} replica={pick.name} />;
  const origins =
    pick.kind === 'message' ? (
      <SentBy player={player} id={pick.id} />
    ) : pick.kind === 'entry' ? (
      <WrittenBy player={player} now={now} {...pick} />
    ) : null;
  return <Card origins={origins} />;
}

interface Moment {
  player: Player;
  now: number;
}

function Cluster({ player: { header, playbackIndex }, now }: Moment) {
  const rows = playbackIndex
    .replicaStatesAt(now)
    .map(({ role = 'up', term, downSince }, row): [string, preact.VNode] => [
      header.members[row]!,
      <Go to={{ kind: 'replica', name: replicaName(row) }}>
        {downSince === undefined ? role : 'down'}
        {term === undefined ? '' : `, term ${term}`}
      </Go>,
    ]);
  return (
    <>
      <header class="card-head">
        <div>
          <p class="eyebrow">Cluster</p>
        </div>
        <h2>{header.title}</h2>
      </header>
      {header.about ? <p class="about">{header.about}</p> : null}
      <Facts rows={rows} />
    </>
  );
}

/** The store of a key-value service, its table of duplicates, and its other maps. */
const isTable = (name: string): boolean => name.startsWith('kv.');

function Member({
  player: { header, playbackIndex, presentation },
  now,
  replica,
}: Moment & { replica: string }) {
  const row = rowOf(replica);
  const { role, term, votedFor, leader, commitIndex, downSince, isPaused } =
    playbackIndex.replicaStatesAt(now)[row] ?? {};
  const { variables: all, changedBy, last } = variablesAt(playbackIndex, row, now);
  const named = (isOfService: boolean): Variables =>
    new Map([...all].filter(([name]) => isOfService === (!!presentation.service && isTable(name))));
  const [tables, variables] = [named(true), named(false)];
  const isUp = downSince === undefined;
  const facts = Object.entries({ role: isUp ? role : 'down', term, votedFor, leader, commitIndex });
  return (
    <>
      <CardHead what="Replica">{header.members[row]}</CardHead>
      {can('crash') ? (
        <div class="actions">
          <button onClick={() => void act({ do: isUp ? 'crash' : 'restart', replica })}>
            {isUp ? 'Crash' : 'Restart'}
          </button>
          <button
            disabled={!isUp}
            title="Crash with a slow disk: the process loses any writes that it has not synced"
            onClick={() => void act({ do: 'crash', replica, torn: true })}
          >
            Crash, slow disk
          </button>
          {can('pause') ? (
            <button disabled={!isUp} onClick={() => void act({ do: isPaused ? 'resume' : 'pause', replica })}>
              {isPaused ? 'Unfreeze' : 'Freeze'}
            </button>
          ) : null}
        </div>
      ) : null}
      <Facts rows={facts.filter(([, value]) => value !== undefined)} />
      {tables.size > 0 ? (
        <>
          <h3>The service’s maps</h3>
          <VariableList variables={tables} changes={last.changes} />
        </>
      ) : null}
      {variables.size > 0 ? (
        <>
          <h3>Variables, last changed at {exactMs(last.at)} ms</h3>
          <VariableList
            variables={variables}
            changes={last.changes}
            originOf={(name) => originOfChange(changedBy.get(name), name)}
            originsIn={(name) => originsOfItems(playbackIndex, row, now, name)}
          />
        </>
      ) : null}
    </>
  );
}

/** How many more items of a collection each press shows, the newest first. */
const PAGE = 20;

interface ListProps {
  /** These are marked. */
  changes: VariableChange[];
  originOf?: (name: string) => Origin | undefined;
  originsIn?: (name: string) => Map<number | string, Origin | undefined>;
}

export function VariableList({ variables, changes, ...origins }: ListProps & { variables: Variables }) {
  return (
    <dl class="variables">
      {Array.from(variables.values(), (variable) => (
        <Row
          key={variable.name}
          variable={variable}
          changes={changes.filter(({ name }) => name === variable.name)}
          {...origins}
        />
      ))}
    </dl>
  );
}

const LineOf = ({ origin }: { origin: Origin | undefined }) =>
  origin ? <OriginLink origin={origin} alone /> : null;

function Row({
  variable: { name, text, items },
  changes,
  originOf,
  originsIn,
}: ListProps & { variable: Variable }) {
  const shown = useSignal(isTable(name) ? PAGE : 0);
  const changed = new Set(changes.flatMap((change) => change.items ?? []).map(([key]) => key));
  const origin = originOf?.(name);
  const ofItems = shown.value > 0 ? originsIn?.(name) : undefined;
  const value = (
    <Marked when={changes.length > 0} text={items ? `${text}, ${plural(items.size, 'item')}` : text} />
  );
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {items?.size ? (
          <button
            class="go"
            aria-expanded={shown.value > 0}
            onClick={() => (shown.value = shown.value > 0 ? 0 : PAGE)}
          >
            {value}
          </button>
        ) : (
          value
        )}
      </dd>
      {origin && (
        <dd class="line">
          <LineOf origin={origin} />
        </dd>
      )}
      {items && shown.value > 0 ? (
        <dd class="items">
          {items.size > shown.value ? (
            <button class="go" onClick={() => (shown.value *= 4)}>
              {count(items.size - shown.value)} earlier…
            </button>
          ) : null}
          {[...items].slice(-shown.value).map(([key, item]) => (
            <p key={key}>
              <b>{key}</b> <Marked when={changed.has(key)} text={item} />{' '}
              <LineOf origin={ofItems?.get(key)} />
            </p>
          ))}
        </dd>
      ) : null}
    </div>
  );
}

export const Marked = ({ when, text }: { when: boolean; text: string }) =>
  when ? <mark class="changed">{text}</mark> : <>{text}</>;
