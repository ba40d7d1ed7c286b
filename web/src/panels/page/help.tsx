/** The list of keyboard shortcuts. The caller passes the bound keys, so it shows only those that work. */
import { setSingleKeys, singleKeys } from '../../state/run/preferences';
import { Dialog } from '../../ui/dialog';
import { Switch } from '../../ui/fields';

/** Each shortcut's keys and description. */
const SHORTCUTS = {
  play: { group: 'Time', keys: ['Space'], does: 'Play or pause' },
  step: { group: 'Time', keys: ['.', '→'], does: 'Process one event' },
  stepBack: { group: 'Time', keys: [',', '←'], does: 'Go back one event' },
  jump: { group: 'Time', keys: ['[', ']'], does: 'Previous or next election, commit, violation or action' },
  undo: { group: 'Time', keys: ['U'], does: 'Undo the last action; also Ctrl Z' },
  redo: { group: 'Time', keys: ['K'], does: 'Redo it; also Ctrl Shift Z' },
  speed: { group: 'Time', keys: ['+', '−'], does: 'Faster, slower' },
  restart: { group: 'Time', keys: ['R'], does: 'Start the run over' },
  nextCaption: {
    group: 'Time',
    keys: ['N'],
    does: 'Play to the next caption, or the next scripted action when presenting',
  },
  choose: { group: 'Replicas', keys: ['1', '…', '9'], does: 'Select S1 … S9' },
  crash: { group: 'Replicas', keys: ['C'], does: 'Crash or restart the selected or focused replica' },
  timeOut: { group: 'Replicas', keys: ['T'], does: 'Fire its election timer now' },
  isolate: { group: 'Replicas', keys: ['I'], does: 'Isolate or reconnect it' },
  alignTimers: { group: 'Replicas', keys: ['A'], does: 'Fire all election timers at once' },
  spreadTimers: { group: 'Replicas', keys: ['E'], does: 'Fire the election timers one by one' },
  deliver: { group: 'Messages', keys: ['Enter'], does: 'Select it; press again to deliver it' },
  drop: { group: 'Messages', keys: ['D'], does: 'Drop it; in the message list, ← and → change its delay' },
  cut: { group: 'Network', keys: ['X'], does: 'Cut links: draw across them' },
  groups: { group: 'Network', keys: ['G'], does: 'Partition the network' },
  members: { group: 'Network', keys: ['M'], does: 'Change members' },
  heal: { group: 'Network', keys: ['H'], does: 'Heal all links' },
  put: { group: 'Page', keys: ['P'], does: 'Type a request' },
  history: { group: 'Page', keys: ['Y'], does: 'Request history' },
  branches: { group: 'Page', keys: ['B'], does: 'Branches of this run' },
  diagram: { group: 'Page', keys: ['0'], does: 'Message diagram' },
  split: { group: 'Page', keys: [';'], does: 'Show one panel, or two side by side' },
  find: { group: 'Page', keys: ['F'], does: 'Find a moment, watch values' },
  lessons: { group: 'Page', keys: ['J'], does: 'Learn' },
  grader: { group: 'Page', keys: ['V'], does: 'Course tests on our Raft' },
  why: { group: 'Page', keys: ['W'], does: 'Explain the selection, or who leads' },

  gallery: { group: 'Page', keys: ['O', 'Q'], does: 'Open a scenario' },
  presenter: {
    group: 'Page',
    keys: ['Z'],
    does: 'Start or stop presenting; PageDown and PageUp step through captions or a lesson',
  },
  settings: { group: 'Page', keys: ['S'], does: 'Settings' },
  link: { group: 'Page', keys: ['L'], does: 'Copy a link to this moment' },
  help: { group: 'Page', keys: ['?'], does: 'This list' },
  next: { group: 'Page', keys: ['F6'], does: 'Go to the next part of the page' },
  leave: { group: 'Page', keys: ['Esc'], does: 'Close, stop cutting, deselect' },
} satisfies Record<string, { group: string; keys: string[]; does: string }>;

export type KeyName = keyof typeof SHORTCUTS;

export function HelpDialog({ bound }: { bound: KeyName[] }) {
  const lines = bound.map((name) => SHORTCUTS[name]);
  const groups = [...new Set(lines.map(({ group }) => group))];
  return (
    <Dialog title="Keyboard shortcuts" help="page">
      <Switch on={singleKeys.value} set={setSingleKeys}>
        Use shortcuts without Ctrl or Alt
      </Switch>
      <div class="help">
        {groups.map((group) => (
          <section key={group}>
            <h3>{group}</h3>
            <dl>
              {lines
                .filter((line) => line.group === group)
                .map(({ keys: names, does }) => (
                  <div key={does}>
                    <dt>
                      {names.map((name) => (
                        <kbd key={name}>{name}</kbd>
                      ))}
                    </dt>
                    <dd>{does}</dd>
                  </div>
                ))}
            </dl>
          </section>
        ))}
      </div>
    </Dialog>
  );
}
