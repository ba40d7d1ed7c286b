/** One submission: why it got its verdict, and what the student answered. */
import { useEffect, useState } from 'preact/hooks';
import { Icon } from '../../ui/icons';
import { onDemand } from '../../ui/on-demand';
import { answerIn, type Answer } from '../../grading/answer';
import { hasText } from '../../grading/class/marks/items';
import type { GradedFile } from '../../grading/class/class-table/class-table';
import { debuggerPart } from '../../panels/programs';
import { kindOfSet } from '../../share/generated-set';
import { ItemRow } from '../marking/item-row';
import { rows, textOfExercise } from '../submissions/class-table-state';
import { textOfSubmission } from '../submissions/submitted-files';
import { Verdict } from './verdict';

const CodeDetails = onDemand(() => debuggerPart('codeDetails').then((m) => m.CodeDetails));

const SET_DETAILS = {
  puzzle: onDemand(() => import('./puzzle-details').then((m) => m.PuzzleDetails)),
  replica: onDemand(() => import('./replica-details').then((m) => m.ReplicaDetails)),
};

const WhatIfDetails = onDemand(() => import('./what-if-details').then((m) => m.WhatIfDetails));

/** The most alike submissions that are named. */
const MAX_NAMED = 12;

export function AlikeMark({ group }: { group: number }) {
  return group > 0 ? <span class="alike-mark">alike #{group}</span> : null;
}

export function Details({ row }: { row: GradedFile }) {
  const { file, verdict, reason, parts, rank } = row;
  const answer = useAnswer(row);
  const program = answer?.program;
  const isPuzzles = row.kind === 'puzzles';
  const GeneratedDetails = SET_DETAILS[kindOfSet(row.exercise).name];
  const isWhatIf = row.kind === 'what-if';
  const hasOnlyItems = row.items !== undefined && row.actions === 0;
  return (
    <div class="judgement">
      {program ? (
        <CodeDetails row={row} program={program} />
      ) : (
        <p>
          <Verdict of={verdict} /> {reason}
        </p>
      )}
      {verdict === 'other-version' || verdict === 'unknown-exercise' ? (
        <p>If the assignment has custom exercises, steps or budgets, drop its file here too, by itself.</p>
      ) : null}
      {row.items ? (
        <ul aria-label="Answers in this file">
          {row.items.map((item, nth) => (
            <ItemRow key={item.id} item={item} nth={nth}>
              {hasText(item) ? <q>{item.answer}</q> : null}
            </ItemRow>
          ))}
        </ul>
      ) : null}
      {parts.length > 0 && !program ? (
        <ul aria-label="Goals">
          {parts.map(({ says, met, measured }) => (
            <li key={says}>
              <span class={met ? 'met' : 'unmet'} role="img" aria-label={met ? 'Met:' : 'Not met:'}>
                <Icon name={met ? 'ok' : 'fail'} size={12} />
              </span>
              <span>
                {says} {measured ? <b>{measured}</b> : null}
              </span>
            </li>
          ))}
        </ul>
      ) : null}
      {rank === null ? null : <p>Rank {rank} among those who found the bug, by fewest actions.</p>}
      <Alike to={row} />
      {isPuzzles && parts.length > 0 ? <GeneratedDetails row={row} /> : null}
      {isWhatIf && parts.length > 0 ? <WhatIfDetails row={row} /> : null}
      {answer === undefined || program || isPuzzles || isWhatIf || hasOnlyItems ? null : (
        <Answered answer={answer} />
      )}
      <p class="quiet-text">{file}</p>
    </div>
  );
}

function Alike({ to }: { to: GradedFile }) {
  if (to.group === 0) return null;
  const others = rows.value.filter(({ group, file }) => group === to.group && file !== to.file);
  const names = others
    .slice(0, MAX_NAMED)
    .map(({ studentName, file }) =>
      studentName === '' || studentName === to.studentName ? file : studentName,
    );
  const more = others.length > MAX_NAMED ? ` and ${others.length - MAX_NAMED} more` : '';
  return (
    <p>
      <AlikeMark group={to.group} />{' '}
      {to.kind === 'puzzles'
        ? `These ${kindOfSet(to.exercise).noun}s belong to the same student as those in ${names.join(', ')}${more}. Check who uploaded each file.`
        : `Nearly the same actions as ${names.join(', ')}${more}. This can happen by chance.`}
    </p>
  );
}

/** Null if the file can no longer be read; undefined while it is read, and for a file without an exercise. */
function useAnswer({ file, exercise, items }: GradedFile): Answer | null | undefined {
  const [read, setRead] = useState<{ file: string; answer: Answer | null } | null>(null);
  useEffect(() => {
    void textOfSubmission(file).then((text) =>
      setRead({ file, answer: text === null ? null : answerIn(text, textOfExercise(exercise), !items) }),
    );
  }, [file, exercise, !items]);
  return read?.file === file && exercise !== '' ? read.answer : undefined;
}

function Answered({ answer }: { answer: Answer | null }) {
  if (answer === null) return <p>The file can no longer be read. Drop it again to see the answer.</p>;
  const { lines } = answer;
  return (
    <>
      <p>
        <b>{lines.length > 0 ? 'Answer' : 'The file contains no answer.'}</b>
      </p>
      {lines.length > 0 ? (
        <dl>
          {lines.map(([label, value], nth) => (
            <div key={nth}>
              <dt>{label}</dt>
              <dd class="mono">{value}</dd>
            </div>
          ))}
        </dl>
      ) : null}
    </>
  );
}
