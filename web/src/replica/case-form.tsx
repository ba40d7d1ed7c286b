/** A case while she answers it. It knows no right answer, so assignments use it too. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { replicaName } from '../engine/protocol/packed';
import type { ReplicaAnswer, ReplicaCase } from '../engine/pkg/raft_playground';
import { filled } from '../ui/filled';
import { Icon } from '../ui/icons';
import { useLiveOnceUsed } from '../ui/live-once-used';
import { absorbSecondClick } from '../ui/second-click';
import { useId } from '../ui/use-id';
import { blankAnswer, changesText, controlsOf, isRequest, shownControlsOf, type Control } from './answer';
import { CasePicture } from './case-picture';
import { markTaught, wasTaught } from './progress';
import { GUIDE_LETTERS } from './view';
import { useReplicaWords, type Words } from './words';

interface Props {
  given: ReplicaCase;
  /** Her changes so far, without a reply. */
  answer: ReplicaAnswer;
  onChange(answer: ReplicaAnswer): void;
  onSubmit(answer: ReplicaAnswer): void;
  /** The title, and how far she is. */
  head: ComponentChildren;
  /** Whether the button that led here is gone. */
  takesFocus: boolean;
}

/** Give it a new `key` for another case. */
export function CaseForm({ given, answer, onChange, onSubmit, head, takesFocus }: Props) {
  const words = useReplicaWords();
  const controls = shownControlsOf(given);
  const kind = [given.message.kind, ...controlsOf(given)].join(' ');
  const [showsGuide, setShowsGuide] = useState(() => !wasTaught(kind));
  const [earlier, setEarlier] = useState<ReplicaAnswer[]>([]);
  const { live, watchesUse } = useLiveOnceUsed();

  const promptId = useId();
  const prompt = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!takesFocus) return;
    prompt.current!.focus({ preventScroll: true });
    prompt.current!.closest('.replica-card')!.scrollIntoView({ block: 'start' });
  }, []);

  function change(next: ReplicaAnswer): void {
    setEarlier([...earlier, answer]);
    onChange(next);
  }

  function undo(): void {
    const last = earlier.at(-1);
    if (!last) return;
    setEarlier(earlier.slice(0, -1));
    onChange(last);
  }

  function submit(event: MouseEvent, reply?: boolean): void {
    absorbSecondClick(event);
    markTaught(kind);
    onSubmit(reply === undefined ? answer : { ...answer, reply });
  }

  const changes = changesText(given, answer, words);
  const isBlank = changes === words.changes.none;
  const replies = given.message.kind === 'request-vote' ? words.buttons.vote : words.buttons.append;

  return (
    <>
      <div class="replica-head">
        {head}
        <div class="whatif-tools" {...watchesUse}>
          <button type="button" aria-expanded={showsGuide} onClick={() => setShowsGuide(!showsGuide)}>
            {words.help}
          </button>
          <button type="button" aria-disabled={earlier.length === 0} onClick={undo}>
            {words.undo}
          </button>
          <button type="button" aria-disabled={isBlank} onClick={() => isBlank || change(blankAnswer(given))}>
            {words.startOver}
          </button>
        </div>
      </div>
      {/* Orca says nothing when a paragraph takes the focus from a button that is gone. */}
      <div ref={prompt} class="replica-prompt" role="group" aria-labelledby={promptId} tabIndex={-1}>
        <p id={promptId}>{promptOf(given, words)}</p>
      </div>
      {showsGuide && <Guide controls={controls} />}
      <div {...watchesUse}>
        <CasePicture given={given} answer={answer} change={change} lettered={showsGuide ? controls : []} />
      </div>
      {!showsGuide && <Hint controls={controls} />}
      {/* The buttons come last and never stick, so she passes all that decides the case on her way to them. */}
      <div class="replica-bar">
        <p aria-live={live}>
          <span>{words.changes.soFar}</span> <span key={changes}>{changes}</span>
        </p>
        {isRequest(given) ? (
          <>
            <button type="button" class="replica-yes" onClick={(event) => submit(event, true)}>
              <Icon name="ok" /> {replies.yes}
            </button>
            <button type="button" class="replica-no" onClick={(event) => submit(event, false)}>
              <Icon name="fail" /> {replies.no}
            </button>
          </>
        ) : (
          <button type="button" class="primary" onClick={(event) => submit(event)}>
            {words.buttons.done}
          </button>
        )}
      </div>
    </>
  );
}

export function promptOf({ me, size, message, log }: ReplicaCase, { prompt }: Words): string {
  const sizes: Record<number, string> = prompt.sizes;

  // Without logs, there is nothing to commit.
  const task = prompt[message.kind === 'append-reply' && !log ? 'vote-reply' : message.kind];
  return `${filled(prompt.who, { name: replicaName(me), size: sizes[size] ?? size })} ${task}`;
}

/** The words between asterisks are bold. */
const withBold = (text: string) =>
  text.split('*').map((piece, nth) => (nth % 2 === 1 ? <b>{piece}</b> : piece));

function Guide({ controls }: { controls: Control[] }) {
  const { guide } = useReplicaWords();
  return (
    <div class="replica-guide">
      <p>
        <strong>{guide.title}</strong> <span class="replica-keys">{guide.keys}</span>
      </p>
      <ol>
        {controls.map((control, nth) => (
          <li key={control} data-letter={GUIDE_LETTERS[nth]}>
            {withBold(guide[control])}
          </li>
        ))}
      </ol>
    </div>
  );
}

function Hint({ controls }: { controls: Control[] }) {
  const { hints, comma } = useReplicaWords();

  // A leader's three indexes share one clause.
  const hinted = controls.includes('match')
    ? (['match'] as const)
    : (['delete', 'append', 'commit'] as const);
  const clauses = hinted.filter((control) => controls.includes(control)).map((control) => hints[control]);
  const last = clauses.pop() ?? hints.role;
  const text = filled(hints.sentence, { first: [hints.term, ...clauses].join(comma), last });

  return <p class="replica-hint">{withBold(text)}</p>;
}
