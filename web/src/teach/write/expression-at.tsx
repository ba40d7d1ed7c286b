/** An expression field with completion and an optional menu builder. */
import { useState } from 'preact/hooks';
import { replicaNames } from '../../engine/protocol/packed';
import type { BadInput } from '../../engine/protocol/protocol';
import { inquire } from '../../lessons/exercise/examiner';
import { Builder } from '../../panels/expression/builder';
import { ExpressionField, type Completion } from '../../panels/expression/expression-field';
import { at, clusterSize, write } from './draft';
import { errorAt } from './draft-fields';
import { placeOf, type Path } from '../own-task/json';

interface ExpressionAtProps {
  path: Path;
  label: string;
  placeholder: string;
  /** Whether it is a predicate over the whole run. Only those have the builder. */
  predicate?: boolean;
}

export function ExpressionAt({ path, label, placeholder, predicate = false }: ExpressionAtProps) {
  const given = at(path);
  const text = typeof given === 'string' ? given : '';
  // An empty field starts with the builder open.
  const [empty] = useState(text === '');
  const set = (next: string): void => write(path, next);
  return (
    <div class="expression-at" data-place={placeOf(path)}>
      <ExpressionField
        label={label}
        placeholder={placeholder}
        value={text}
        error={splitColumn(errorAt(path))}
        complete={complete}
        set={set}
      />
      {predicate ? (
        <details open={empty}>
          <summary>Build it from menus</summary>
          <Builder wholeRun text={text} set={set} names={replicaNames(clusterSize.value.replicas)} />
        </details>
      ) : null}
    </div>
  );
}

async function complete(text: string): Promise<Completion | null> {
  const reply = await inquire({ ask: 'complete', text, ...clusterSize.peek() });
  return reply && 'answer' in reply ? reply.answer : null;
}

/** The core prefixes an expression's error with its column. */
function splitColumn(error: string | null): BadInput | null {
  if (error === null) return null;
  const [, place, message] = /^(column \d+): (.*)$/s.exec(error) ?? [];
  return { place: place ?? 'expression', message: message ?? error };
}
