import { at, write } from './draft';
import { Group, NumberAt, Remove, TextAt } from './draft-fields';
import { ExpressionAt } from './expression-at';

export function Questions() {
  const questions = at(['questions']);
  const count = Array.isArray(questions) ? questions.length : 0;
  return (
    <Group title="What students predict" path={['questions']}>
      <NumberAt path={['shown_until_ms']} label="Students see the run up to" unit="ms" />
      {Array.from({ length: count }, (_, nth) => (
        <Question key={nth} nth={nth} />
      ))}
      <button
        onClick={() =>
          write(['questions', count], { id: `question-${count + 1}`, says: '', answer: '', at_ms: 3000 })
        }
      >
        Add a question
      </button>
    </Group>
  );
}

function Question({ nth }: { nth: number }) {
  const path = ['questions', nth];
  return (
    <div class="form-part">
      <div class="form-item">
        <TextAt path={[...path, 'says']} label={`Question ${nth + 1}`} hint="Who leads at 3000 ms?" />
        <Remove label={`Remove question ${nth + 1}`} path={path} />
      </div>
      <div class="form-line">
        <TextAt path={[...path, 'id']} label="ID, used in submissions" />
        <NumberAt path={[...path, 'at_ms']} label="Evaluate at" unit="ms" />
      </div>
      <p class="label">Expression for the right answer</p>
      <ExpressionAt
        path={[...path, 'answer']}
        label={`The right answer, question ${nth + 1}`}
        placeholder="leader.term"
      />
    </div>
  );
}
