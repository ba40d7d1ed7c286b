/** Beside a task of any kind: what the submission holds, the question before replacing it, and the way back. */
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { AskFirst } from '../../ui/fields';
import { replaceQuestion } from './replace';
import { canRestore, restorePrevious } from './store';
import css from './submitted-answer.css?inline';
import { answerKey, type Task } from './task';

addStyles(css);

interface Props {
  task: Task;
  /** The status of the submitted answer. */
  label: string;
  /** Outside an assignment there is no submission, only the best answer. */
  isAssigned?: boolean;
  /** Whether the draft differs from that answer. */
  differs: boolean;
  /** Whether only the run has a draft, because the other answers are submitted as they are typed. */
  differsInRun?: boolean;
  /** Makes the answer the draft again. */
  open(): void;
  /** Whether that would discard work. */
  losesDraft?: () => boolean;
  /** Makes the draft the answer, for a task that has no other button for it. */
  submitDraft?: () => void;
}

export function SubmittedAnswer(props: Props) {
  const { task, label, isAssigned = true, differs, open, losesDraft = () => false, submitDraft } = props;
  const key = answerKey(task);
  const question = replaceQuestion.value?.key === key ? replaceQuestion.value : null;
  const box = useRef<HTMLDivElement>(null);

  useEffect(() => {
    if (question === null) return;
    box.current?.querySelector('button')?.focus();
    box.current?.scrollIntoView({ block: 'nearest' });

    // Leaving the task keeps the submitted answer.
    return () => {
      if (replaceQuestion.peek() === question) question.reply(false);
    };
  }, [question]);

  /** Each button disappears when it is pressed, so the focus stays on the box. */
  const pressing = (act: () => void) => (): void => {
    box.current?.focus();
    act();
  };

  if (question !== null) {
    return (
      <div ref={box} class="submitted-answer asks" tabIndex={-1}>
        <p key="question" role="alert">
          {question.text}
        </p>
        <button onClick={pressing(() => question.reply(false))}>Keep submitted answer</button>
        <button class="danger" onClick={pressing(() => question.reply(true))}>
          Replace it
        </button>
      </div>
    );
  }

  return (
    <div ref={box} class="submitted-answer" tabIndex={-1}>
      <p aria-live="polite">
        {`${isAssigned ? 'In your submission' : 'Your best answer'}: ${label.toLowerCase()}.`}
        {differs &&
          (props.differsInRun ? ' It keeps your best run so far.' : ' Your draft differs from that answer.')}
      </p>
      {differs ? (
        <AskFirst
          question={props.differsInRun ? 'Discard this run?' : 'Discard your draft?'}
          loses={losesDraft}
          press={pressing(open)}
        >
          {props.differsInRun ? 'Open that run' : 'Open that answer'}
        </AskFirst>
      ) : null}
      {differs && submitDraft ? (
        <button onClick={pressing(submitDraft)}>Submit the draft instead</button>
      ) : null}
      {canRestore(task) ? (
        <button onClick={pressing(() => restorePrevious(task))}>Restore previous answer</button>
      ) : null}
    </div>
  );
}
