/** The exercise as a form: text, run, allowed actions and goal. */
import { Select } from '../../ui/select';
import { at, write, written } from './draft';
import { Group, Remove, TextAt } from './draft-fields';
import { Allowed } from './form-allowed';
import { Goal } from './form-goal';
import { Questions } from './form-questions';
import { Run } from './form-run';
import { Rules } from './form-rules';
import { Tuning } from './form-tuning';
import { beginWithStage } from './from-stage';
import { FORM_KINDS, KINDS, turnInto, type FormKind } from './kinds';

export function Form() {
  if (written.value === null) {
    return <p>This is not valid JSON yet. Open “JSON” to see the error.</p>;
  }
  const kind = at(['kind']);
  if (kind === 'schedule') return <NewKinds />;

  return (
    <div class="form">
      <Words />
      <Run />
      {kind === 'bug' ? <Allowed /> : null}
      {kind === 'shrink' ? <Goal /> : null}
      {kind === 'bug' ? <Rules /> : null}
      {kind === 'predict' ? <Questions /> : null}
      {kind === 'tune' ? <Tuning /> : null}
      <Hints />
    </div>
  );
}

function NewKinds() {
  return (
    <div class="form">
      <div class="question-editor-kinds">
        {FORM_KINDS.map((kind) => (
          <button key={kind} onClick={() => void beginWithStage(kind)}>
            <span>New {KINDS[kind].name}</span> <small>Students {KINDS[kind].does}.</small>
          </button>
        ))}
      </div>
      <p class="quiet-text">
        Each begins with the run on the stage. Your current draft is of another kind: open “JSON” to edit it.
      </p>
    </div>
  );
}

function Words() {
  const kind = at(['kind']);
  return (
    <Group title="Basics" path={['kind']}>
      <div class="form-line words">
        <TextAt path={['title']} label="Title" hint="Two leaders at once" />
        <TextAt path={['section']} label="Section of the paper" hint="§5.2" />
        <TextAt path={['id']} label="ID, used in links and submissions" />
      </div>
      <Select<FormKind | ''>
        label="What students do"
        value={typeof kind === 'string' && kind in KINDS ? (kind as FormKind) : ''}
        options={FORM_KINDS.map((name) => [name, KINDS[name].does])}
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
