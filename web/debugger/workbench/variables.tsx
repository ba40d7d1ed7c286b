/** The variables of all processes side by side, and which of them the stage shows. */
import { originOfChange } from '../../src/engine/playback/origins';
import { MEANINGS, type Variable } from '../../src/engine/playback/variables';
import { variablesAt } from '../../src/engine/playback/views';
import { protocolOf } from '../protocols/protocols';
import { placeName, plural } from '../../src/ui/format';
import { Marked } from '../../src/panels/inspector/playback';
import { Select } from '../../src/ui/select';
import { bringToFront } from '../../src/panels/layout/open-panels';
import { inspectReplica } from '../../src/state/run/selection';
import type { Role } from '../../src/engine/playback/events';
import { changedFrame } from '../../src/state/run/paced-frame';
import { openAt } from './walk/place';
import { onStage, pointAt } from './running';

const ROLE_NAME = /(^|\.)((current|server|raft|node)_?)?(role|state)$/i;

/**
 * A value for a narrow place: `Role.LEADER` without its class, a time without its fraction's tail, and a role that is a
 * number with the replica's `role` beside it.
 */
export function briefly({ name, text, items }: Variable, role?: Role): string {
  if (items) return plural(items.size, 'item');
  if (role !== undefined && /^\d$/.test(text) && ROLE_NAME.test(name)) return `${text} (${role})`;
  return text.replace(/^[A-Z]\w*\.(?=\w+$)/, '').replace(/^\d{7}(\d{3}\.\d{1,3})\d*$/, '…$1');
}

export function Variables() {
  const [playbackIndex, now] = [onStage.value?.player.playbackIndex, changedFrame.value?.now ?? 0];
  if (playbackIndex === undefined)
    return <p class="bench-hint">Press Run to see the variables of each process, step by step.</p>;
  const processes = playbackIndex.header.members.map((id, row) => ({
    id,
    ...variablesAt(playbackIndex, row, now),
  }));
  const replicaStates = playbackIndex.replicaStatesAt(now);
  const names = [...new Set(processes.flatMap(({ variables }) => [...variables.keys()]))];
  const inspect = (row: number): void => {
    inspectReplica(`S${row + 1}`);
    bringToFront('inspector');
  };
  return (
    <div class="bench-page">
      <details hidden={!protocolOf(onStage.value?.program).choosesVariables}>
        <summary>Wrong role, term or log on the stage? Choose the variables</summary>
        <div class="meanings">
          {MEANINGS.map((meaning) => (
            <Select
              key={meaning}
              label={meaning}
              value={playbackIndex.interpreters[0]?.meanings[meaning] ?? ''}
              options={[['', 'none'], ...names.map((name): [string, string] => [name, name])]}
              set={(name) => pointAt({ [meaning]: name })}
            />
          ))}
        </div>
      </details>
      <table class="copies">
        <caption>
          Marked values changed in the process’s last step. Click an underlined value for the line that{' '}
          {protocolOf(onStage.value?.program).lineOfChange}. Click a process to see its lists in full.
        </caption>
        <thead>
          <tr>
            <th scope="col">variable</th>
            {processes.map(({ id }, row) => (
              <th key={id} scope="col">
                <button class="go" onClick={() => inspect(row)}>
                  {id}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {names.map((name) => (
            <tr key={name}>
              <th scope="row" title={name}>
                {name}
              </th>
              {processes.map(({ id, variables, changedBy, last }, row) => {
                const variable = variables.get(name);
                const origin = variable && originOfChange(changedBy.get(name), name);
                const value = variable && (
                  <Marked
                    when={last.changes.some((one) => one.name === name)}
                    text={briefly(variable, replicaStates[row]?.role)}
                  />
                );
                return origin ? (
                  <td key={id} class="traced">
                    <button
                      title={`${variable.text}\nChanged by ${placeName(origin.place)}`}
                      onClick={() => openAt(origin)}
                    >
                      {value}
                    </button>
                  </td>
                ) : (
                  <td key={id} title={variable?.text} onClick={() => inspect(row)}>
                    {value}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
