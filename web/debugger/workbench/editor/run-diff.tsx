/** The version before the last edit beside the one on the stage: their code, and where their runs part. */
import { MergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useRef } from 'preact/hooks';
import type { Message, PlaybackIndex } from '../../../src/engine/playback/playback-index';
import { editing, editorRoot } from '../../../src/ui/editor';
import { ms, plural } from '../../../src/ui/format';
import { Marked } from '../../../src/panels/inspector/playback';
import { goTo } from '../../../src/state/run/moment';
import { changedFrame } from '../../../src/state/run/paced-frame';
import { languageSupport } from './editor';
import { isSameRun, onStage, previous } from '../running';

export function RunDiff() {
  const [before, now] = [previous.value, onStage.value];
  if (before === null || now === null) {
    return (
      <p class="bench-hint">
        Run your program, change it and run it again. Then both versions appear here side by side, with the
        first message that differs.
      </p>
    );
  }
  const [old, fresh] = [before.program.files, now.program.files];
  const files = Object.keys({ ...old, ...fresh }).filter((file) => old[file] !== fresh[file]);
  return (
    <div class="bench-page">
      <h3>The runs</h3>
      {isSameRun(before.program, now.program) ? (
        <Runs
          before={before.playbackIndex}
          now={now.player.playbackIndex}
          end={changedFrame.value?.end ?? 0}
        />
      ) : (
        <p>The runs used different tests or seeds, so only the code can be compared.</p>
      )}
      {files.map((file) => (
        <Code key={file} file={file} before={old[file] ?? ''} now={fresh[file] ?? ''} />
      ))}
    </div>
  );
}

/** Reading the clock takes virtual time, so an added `print(time.time())` shifts everything a little, in µs. */
const SAME_TIME = 1000;

const isSame = (one: Message, other: Message | undefined): boolean =>
  one.to === other?.to && one.event.body === other.event.body && Math.abs(one.at - other.at) < SAME_TIME;

function Runs({ before, now, end }: { before: PlaybackIndex; now: PlaybackIndex; end: number }) {
  const until = Math.min(end, before.events.at(-1)?.at ?? 0);
  let same = 0;
  while (same < before.messages.length && isSame(before.messages[same]!, now.messages[same])) same++;
  const sides = [before.messages[same], now.messages[same]];
  const at = Math.min(...sides.map((message) => message?.at ?? Infinity));
  if (at > until)
    return (
      <p>
        Both send the same {plural(same, 'message')} up to {ms(until)} ms, which is as far as both have run.
      </p>
    );
  const [left = [], right = []] = sides.map((message) =>
    message
      ? [`${ms(message.at)} ms`, ...(message.event.body ?? '').slice(1, -1).split(/,\s?(?=")/, 24)]
      : ['no message'],
  );
  return (
    <>
      <p>
        The runs differ after {plural(same, 'message')}.{' '}
        <button class="go" onClick={() => void goTo(at)}>
          Go to {ms(at)} ms
        </button>
      </p>
      <div class="versions">
        <Side name="Before" lines={left} others={right} />
        <Side name="Now" lines={right} others={left} />
      </div>
    </>
  );
}

function Side({ name, lines, others }: { name: string; lines: string[]; others: string[] }) {
  return (
    <div>
      <h4>{name}</h4>
      {lines.map((line, nth) => (
        <div key={nth}>
          <Marked when={!others.includes(line)} text={line} />
        </div>
      ))}
    </div>
  );
}

const folded = EditorView.theme({
  '&.cm-editor .cm-collapsedLines::before, &.cm-editor .cm-collapsedLines::after': { content: 'none' },
  '&.cm-editor .cm-collapsedLines': { background: 'var(--hover)', color: 'var(--ink-3)' },
});

function Code({ file, before, now }: { file: string; before: string; now: string }) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const root = editorRoot(host.current!);
    const side = (doc: string, when: string) => ({
      doc,
      extensions: [
        editing(`${file}, ${when}`),
        languageSupport(file),
        EditorView.lineWrapping,
        EditorState.readOnly.of(true),
        folded,
      ],
    });
    const view = new MergeView({
      root,
      parent: root,
      a: side(before, 'before'),
      b: side(now, 'now'),
      collapseUnchanged: { margin: 2 },
    });
    return () => view.destroy();
  }, [file, before, now]);
  return (
    <>
      <h3>{file}</h3>
      <div class="code-versions" ref={host} />
    </>
  );
}
