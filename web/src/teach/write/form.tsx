/** The exercise as a form: text, run, allowed actions and goal. */
import { idOfExercise } from '../../share/course';
import { sharedVersion } from '../shared-version';
import { Select } from '../../ui/select';
import type { ExerciseKind } from '../../engine/exercise-protocol';
import { at, write, written } from './draft';
import { Group, Remove, TextAt } from './draft-fields';
import { Allowed } from './form-allowed';
import { Goal } from './form-goal';
import { Questions } from './form-questions';
import { Run } from './form-run';
import { Rules } from './form-rules';
import { Tuning } from './form-tuning';
import { idOf } from './from-stage';
import { KINDS, turnInto } from './kinds';

export function Form() {
  if (written.value === null) {
    return <p>This is not valid JSON yet. Open “JSON” to see the error.</p>;
  }
  const kind = at(['kind']);
  return (
    <div class="form">
      <Words />
      <Run />
      {kind === 'schedule' || kind === 'bug' ? <Allowed /> : null}
      {kind === 'schedule' || kind === 'shrink' ? <Goal /> : null}
      {kind === 'bug' ? <Rules /> : null}
      {kind === 'predict' ? <Questions /> : null}
      {kind === 'tune' ? <Tuning /> : null}
      <Hints />
    </div>
  );
}

/** The id follows the title until the author changes the id. */
function setTitle(title: string): void {
  const [before, id] = [at(['title']), at(['id'])];
  const follows = id === undefined || id === '' || (typeof before === 'string' && id === idOf(before));
  write(['title'], title);

  // Submissions name the exercise by its id, so a new title must not orphan them.
  const isShared = sharedVersion.value?.exercises.some((one) => 'text' in one && idOfExercise(one) === id);
  if (follows && !isShared) write(['id'], idOf(title));
}

function Words() {
  const kind = at(['kind']);
  return (
    <Group title="Basics" path={['kind']}>
      <div class="form-line words">
        <TextAt path={['title']} label="Title" hint="Two leaders at once" set={setTitle} />
        <TextAt path={['section']} label="Section of the paper" hint="§5.2" />
        <TextAt path={['id']} label="ID, used in links and submissions" />
      </div>
      <Select<ExerciseKind | ''>
        label="What students do"
        value={typeof kind === 'string' && kind in KINDS ? (kind as ExerciseKind) : ''}
        options={(Object.keys(KINDS) as ExerciseKind[]).map((name) => [name, KINDS[name].does])}
        set={(name) => {
          if (name !== '') turnInto(name);
        }}
      />
      <TextAt path={['text']} label="Instructions, in Markdown" lines={6} />
    </Group>
  );
}

function Hints() {
  const hints = at(['hints']);
  const count = Array.isArray(hints) ? hints.length : 0;
  return (
    <Group title="Hints, from vague to specific" path={['hints']}>
      {Array.from({ length: count }, (_, nth) => (
        <div key={nth} class="form-item">
          <TextAt path={['hints', nth]} label={`Hint ${nth + 1}`} lines={2} />
          <Remove label={`Remove hint ${nth + 1}`} path={['hints', nth]} />
        </div>
      ))}
      <button onClick={() => write(['hints', count], '')}>Add a hint</button>
    </Group>
  );
}
