/** The request field, with its examples. It is in the toolbar or in the Client panel, and keeps its text in both. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { forbids } from '../../state/controls/offers';
import { Icon } from '../../ui/icons';
import { isInputMethodKey } from '../../ui/input-method';
import { line, noteSentKey, ownKey, typeLine, useAsked } from './next-request';
import { room } from '../../state/browser/screen-size';
import { examplePut, examples } from './examples';
import css from './command-field.css?inline';
import { hasSeveralLines, ONE_AT_A_TIME } from '../../engine/words/request-habits';
import { splitPrefix } from '../../engine/words/parse-request';
import { returnFocusAfterActions } from './return-focus';
import { sendLine, type Refusal } from './send-line';

addStyles(css);

/** The lines that were sent, oldest first. */
const sentLines: string[] = [];

/** The space around the list of examples, in pixels. */
const GAP = 6;

/** A narrow window on a laptop has none. Outside the field, its next line would be read as shortcuts. */
const hasPhoneKeyboard = (): boolean => room.peek() === 'phone' && matchMedia('(pointer: coarse)').matches;

interface Props {
  /** The toolbar has room only for an arrow in place of "Send". */
  isCompact?: boolean;
  /** Shown below the examples. */
  children?: ComponentChildren;
}

export function CommandField({ isCompact = false, children }: Props) {
  const input = useRef<HTMLInputElement>(null);
  const isOpen = useSignal(false);
  const refusal = useSignal<Refusal | null>(null);

  /** The newest line that is being sent. That takes a moment if it adds a client, and the next line waits for it. */
  const sending = useRef<{ text: string; result: Promise<unknown> } | null>(null);

  /** How far the arrow keys have moved from the typed text: up to sent lines, or down to examples. */
  const recall = useRef({ offset: 0, typed: '' });

  const edit = (text: string): void => {
    typeLine(text);
    recall.current = { offset: 0, typed: text };
    refusal.value = null;
  };

  /** The examples cover the clients' answers, so they make way once a request is being typed. */
  const offerHelp = (): void => {
    isOpen.value = splitPrefix(line.peek()).command === '' || refusal.peek() !== null;
  };
  const open = (): void => {
    input.current?.focus();
    offerHelp();
  };

  useLayoutEffect(() => {
    const field = input.current!;
    return returnFocusAfterActions(field, () => {
      field.focus({ preventScroll: true });
      isOpen.value = false;
    });
  }, []);

  /** The input would join the lines, and all but the first would become part of a value. */
  const refuseSeveralLines = (event: Event, text: string | null | undefined): void => {
    if (!text || !hasSeveralLines(text)) return;

    event.preventDefault();
    refusal.value = { text: ONE_AT_A_TIME };
    open();
  };

  useAsked(({ client, to, typed }) => {
    const prefix = client ?? (to && `to ${to}`);
    if (prefix) edit(`${prefix}: ${splitPrefix(line.peek()).command}`);
    open();
    if (typed) takeTyped(typed);
  });

  const takeTyped = (typed: string): void => {
    const lines = (line.peek() + typed).split('\n');
    const unfinished = lines.pop()!;
    isOpen.value = false;

    for (const text of lines) {
      edit(text);
      void send();
    }
    // A line that is refused stays in the field.
    if (unfinished !== '' || lines.length === 0) edit(unfinished);
  };

  const sendInTurn = (text: string): ReturnType<typeof sendLine> => {
    const result = sending.current?.result.then(() => sendLine(text)) ?? sendLine(text);
    sending.current = { text, result };

    return result.finally(() => {
      if (sending.current?.result === result) sending.current = null;
    });
  };

  const send = async (): Promise<void> => {
    const text = line.peek();
    if (text.trim() === '') open();
    if (text.trim() === '' || text === sending.current?.text) return;

    isOpen.value = false;
    const result = await sendInTurn(text);
    if (!('do' in result)) {
      // If the next line has replaced it, the up arrow brings it back.
      if (line.peek() !== text) sentLines.push(text);
      refusal.value = result;
      if (result.text) open();
      return;
    }

    if (sentLines.at(-1) !== text) sentLines.push(text);
    noteSentKey(result.key);
    // The next line may have begun.
    if (line.peek() === text) edit('');

    // The reader has returned to the field meanwhile, and may be about to press an example.
    if (isOpen.peek()) return;

    // The examples and a phone's keyboard would hide the request and its answer.
    if (hasPhoneKeyboard()) input.current?.blur();
    // The toolbar's arrow is about to go.
    else if (isCompact) input.current?.focus();
    isOpen.value = false;
  };

  const move = (by: number): void => {
    if (recall.current.offset === 0) recall.current.typed = line.peek();

    const { offset, typed } = recall.current;
    const below = examples(ownKey.peek()).map((example) => withPrefixOf(typed, example.line));
    const next = [...sentLines, typed, ...below][sentLines.length + offset + by];
    if (next === undefined) return;

    recall.current.offset += by;
    typeLine(next);
    refusal.value = null;
    isOpen.value = true;
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if (isInputMethodKey(event)) {
      if (event.key === 'Enter') event.preventDefault();
      return;
    }

    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    move(event.key === 'ArrowUp' ? -1 : 1);
  };

  const forbidden = forbids.value?.kinds('request');
  const { text: mistake, remedy } = refusal.value ?? {};
  return (
    <form
      class={isCompact ? 'command compact' : 'command'}
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
      onKeyDown={(event) => {
        if (event.key === 'Escape' && !isInputMethodKey(event)) isOpen.value = false;
      }}
      onFocusOut={({ currentTarget, relatedTarget }) => {
        if (!currentTarget.contains(relatedTarget as Node | null)) isOpen.value = false;
      }}
    >
      <input
        ref={input}
        type="text"
        class="mono"
        aria-label="Request"
        aria-description="The down arrow fills in an example, and the up arrow an earlier request."
        aria-invalid={mistake !== undefined}
        placeholder={examplePut()}
        autoComplete="off"
        autoCapitalize="off"
        autoCorrect="off"
        spellcheck={false}
        enterKeyHint="send"
        value={line.value}
        onFocus={offerHelp}
        onClick={open}
        onKeyDown={onKeyDown}
        onPaste={(event) => refuseSeveralLines(event, event.clipboardData?.getData('text/plain'))}
        onDrop={(event) => refuseSeveralLines(event, event.dataTransfer?.getData('text/plain'))}
        onBeforeInput={(event) => {
          // A phone's keyboard inserts its clipboard without a paste event.
          refuseSeveralLines(event, event.data);

          const { currentTarget } = event;
          // Otherwise the next line would become part of the last one's value.
          if (currentTarget.value === sending.current?.text) currentTarget.value = '';
        }}
        onInput={(event) => {
          edit(event.currentTarget.value);
          // A prefix that is being typed is no call for help.
          isOpen.value = line.peek() === '';
        }}
      />
      {(!isCompact || line.value !== '') && (
        <button
          class="primary"
          type="submit"
          aria-label="Send"
          aria-disabled={forbidden !== undefined}
          title={forbidden}
        >
          {isCompact ? <Icon name="right" size={14} /> : 'Send'}
        </button>
      )}
      {isOpen.value && (
        <Popup>
          {/* This alert returns with the focus. As the field's description too, it would be spoken twice. */}
          {mistake && (
            <p class="wrong" role="alert">
              {mistake}
            </p>
          )}
          {remedy && (
            <button
              type="button"
              class="remedy"
              onClick={() => {
                remedy.press();
                edit(line.peek());
                open();
              }}
            >
              {remedy.text}
            </button>
          )}
          <Examples choose={(example) => edit(withPrefixOf(line.peek(), example))} />
          {children}
        </Popup>
      )}
    </form>
  );
}

/** An example keeps the client or replica that "Send a request…" has typed, unless it names its own. */
function withPrefixOf(typed: string, example: string): string {
  const { prefix, command } = splitPrefix(typed);
  const keepsPrefix = prefix !== '' && command === '' && splitPrefix(example).prefix === '';
  return keepsPrefix ? `${prefix} ${example}` : example;
}

function Examples({ choose }: { choose(line: string): void }) {
  return (
    <div role="group" aria-label="Examples">
      {examples(ownKey.value).map((example) => (
        <button
          key={example.does}
          type="button"
          class="quiet example"
          tabIndex={-1}
          data-chosen={example.line === line.value}
          onClick={() => choose(example.line)}
        >
          <code translate={false}>{example.line}</code> <span>{example.does}</span>
        </button>
      ))}
    </div>
  );
}

/** A popover, because the stage and the panels clip their content. */
function Popup({ children }: { children: ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    const popup = box.current!;
    const follow = () => place(popup);
    popup.showPopover();
    addEventListener('resize', follow);
    return () => removeEventListener('resize', follow);
  }, []);
  useLayoutEffect(() => place(box.current!));

  return (
    // A press leaves the focus in the field.
    <div ref={box} class="command-popup" popover="manual" onMouseDown={(event) => event.preventDefault()}>
      {children}
    </div>
  );
}

/** Below the field, unless that is in the lower half of the window, where a phone's keyboard opens. */
function place(popup: HTMLElement): void {
  const field = popup.parentElement!.getBoundingClientRect();
  const isAbove = field.top > innerHeight / 2;
  const left = Math.max(GAP, Math.min(field.left, innerWidth - popup.offsetWidth - GAP));

  popup.style.maxHeight = `${(isAbove ? field.top : innerHeight - field.bottom) - 2 * GAP}px`;
  popup.style.left = `${left}px`;
  popup.style.top = `${isAbove ? field.top - GAP - popup.offsetHeight : field.bottom + GAP}px`;
}
