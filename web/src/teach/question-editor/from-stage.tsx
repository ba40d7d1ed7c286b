/** "Take from the stage": fills in a question's key from the moment on screen. */
import { fieldOf, replicaName, rowsOf, termOf, upRowsOf } from '../../engine/protocol/packed';
import { REPLICA, ROLE, type Frame } from '../../engine/protocol/protocol';
import { slowFrame } from '../../state/run/paced-frame';
import { pause } from '../../state/run/run';
import { ms } from '../../ui/format';
import { Menu, type Item } from '../../ui/menu';
import { editItem } from '../own-task/drafts';
import { isOnStage } from '../own-task/stage';
import { NO_REPLICA, type Choice, type Numeric } from '../own-task/task';

/** Nobody can drag the timeline to the exact microsecond. */
const TIME_TOLERANCE_MS = 5;

export function TakeFromStage({ question }: { question: Choice | Numeric }) {
  const shown = slowFrame.value;
  if (!shown || !isOnStage.value) return null;

  const groups = question.kind === 'choice' ? [replicaSets(shown, question)] : numbers(shown, question);
  return (
    <span class="question-editor-link" onFocusIn={pause}>
      <Menu name="Take from the stage" look="go" groups={groups} />
    </span>
  );
}

function replicaSets(shown: Frame, question: Choice): Item[] {
  const up = upRowsOf(shown);
  const having = (field: number, value: number) => up.filter((row) => fieldOf(shown, row, field) === value);
  const leaders = having(REPLICA.ROLE, ROLE.LEADER);
  const candidates = having(REPLICA.ROLE, ROLE.CANDIDATE);

  const sets: [string, number[]][] = [
    ['Leaders', leaders],
    ['Candidates', candidates],
    ['Followers', having(REPLICA.ROLE, ROLE.FOLLOWER)],
    ['Up', up],
    ['Down', rowsOf(shown).filter((row) => !up.includes(row))],
  ];
  for (const row of [...leaders, ...candidates]) {
    const inItsTerm = having(REPLICA.TERM, termOf(shown, row));
    const voters = having(REPLICA.VOTED_FOR, row).filter((voter) => inItsTerm.includes(voter));
    sets.push([`Up, and voted for ${replicaName(row)}`, voters]);
  }

  return sets.map(([name, rows]) => {
    const right = rows.length === 0 ? [NO_REPLICA] : rows.map((row) => question.options[row]!.id);
    return {
      text: `${name}: ${rows.map(replicaName).join(', ') || 'none'}`,
      run: () => editItem(question, { right, several: question.several || right.length > 1 }),
    };
  });
}

function numbers(shown: Frame, question: Numeric): Item[][] {
  const time = {
    value: Math.floor(shown.now / 100) / 10,
    tolerance: question.tolerance || TIME_TOLERANCE_MS,
    unit: 'ms',
  };
  const exactly = (name: string, value: number): Item => ({
    text: `${name}: ${value}`,
    run: () => editItem(question, { value, tolerance: 0, unit: '' }),
  });
  const ofEach = (rows: number[], name: string, field: number) =>
    rows.map((row) => exactly(`${replicaName(row)}’s ${name}`, fieldOf(shown, row, field)));

  const up = upRowsOf(shown);
  return [
    [
      { text: `The time: ${ms(shown.now)} ms`, run: () => editItem(question, time) },
      exactly('Replicas that are up', up.length),
    ],
    ofEach(up, 'term', REPLICA.TERM),
    ofEach(up, 'commit index', REPLICA.COMMIT),
    ofEach(rowsOf(shown), 'last index', REPLICA.LAST),
  ];
}
