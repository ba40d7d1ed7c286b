/** The program's code, with the error of its run at its line. */
import { indentWithTab } from '@codemirror/commands';
import { go } from '@codemirror/lang-go';
import { javascript } from '@codemirror/lang-javascript';
import { python } from '@codemirror/lang-python';
import { indentUnit } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { openSearchPanel } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { effect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { languageOf } from '../../../src/files/program';
import { protocolOf } from '../../protocols/protocols';
import { editing, editorRoot } from '../../../src/ui/editor';
import { openDropped } from '../../../src/panels/files/drop-area';
import { change, draft } from '../draft';
import { editorTools } from './editor-tools';
import { lineMarks, marksOfShownFile, setMarks } from './line-marks';
import { finding, onStage, run } from '../running';
import { WalkPanel } from '../walk/walk-panel';
import { walk } from '../walk/walk';
import { findsAsked, focusAsked, loadInEditor, shown } from '../panes';

export function languageSupport(file: string): Extension {
  // An edit of Go would not reach its build.
  if (draft.peek()?.go) return [go(), EditorState.readOnly.of(!protocolOf(draft.peek()).isEditable)];
  return languageOf({ main: file }) === 'python' ? [python(), indentUnit.of('    ')] : javascript();
}

/** A line counts as seen if this many CSS pixels below it are, too. */
const MARGIN = 16;

export function Editor() {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => mount(host.current!), []);
  return (
    <>
      <div class="code" ref={host} />
      {protocolOf(draft.value).canWalk ? <WalkPanel /> : null}
    </>
  );
}

function mount(host: HTMLElement): () => void {
  const root = editorRoot(host);
  const view = new EditorView({ root, parent: root });
  /** Each file keeps its cursor and what can be undone. */
  const states = new Map<string, EditorState>();
  let open = '';
  const lineAt = (line: number) => view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines)));
  let finds = findsAsked.peek();
  const focusedBefore = focusAsked.peek();
  const ends = [
    focusAsked.subscribe((asked) => {
      if (asked > focusedBefore) requestAnimationFrame(() => view.focus());
    }),
    findsAsked.subscribe((asked) => {
      if (asked > finds) requestAnimationFrame(() => openSearchPanel(view));
      finds = asked;
    }),
    effect(() => {
      const { file } = shown.value;
      const text = draft.value?.files[file] ?? '';
      if (file === open && text === view.state.doc.toString()) return;
      states.set(open, view.state);
      open = file;
      const known = states.get(file);
      view.setState(known?.doc.toString() === text ? known : stateOf(file, text));
    }),
    effect(() => {
      const [{ file }, found] = [shown.value, finding.value];
      // The view must have the file first, and be visible.
      requestAnimationFrame(() => {
        const isAsRun = onStage.peek()?.program.files[file] === view.state.doc.toString();
        const wrong = isAsRun && found?.place?.file === file ? [lineAt(found.place.line)] : [];
        const marks = wrong.map(({ to, text }) => ({ from: to - text.trimStart().length, to }));
        view.dispatch(
          setDiagnostics(
            view.state,
            marks.map((mark) => ({ ...mark, severity: 'error', message: found!.text })),
          ),
        );
      });
    }),
    effect(() => {
      const { line } = shown.value;
      if (line === undefined) return;
      const isTyping = view.hasFocus;
      requestAnimationFrame(() => {
        const { from, to, text } = lineAt(line);
        if (!isTyping) view.dispatch({ selection: { anchor: to - text.trimStart().length } });
        const [box, coords] = [view.scrollDOM.getBoundingClientRect(), view.coordsAtPos(from)];
        // A walk scrolls only when it leaves the view, so that the eye can follow it.
        const isSeen = coords !== null && coords.top >= box.top && coords.bottom + MARGIN <= box.bottom;
        if (!isSeen || walk.peek() === null)
          view.dispatch({ effects: EditorView.scrollIntoView(from, { y: 'center' }) });
      });
    }),
    effect(() => {
      const marks = marksOfShownFile();
      requestAnimationFrame(() => view.dispatch({ effects: setMarks.of(marks) }));
    }),
  ];
  return () => {
    for (const end of ends) end();
    view.destroy();
  };
}

function stateOf(file: string, doc: string): EditorState {
  const runs = (): boolean => {
    void run();
    return true;
  };
  return EditorState.create({
    doc,
    extensions: [
      keymap.of([{ key: 'Mod-Enter', run: runs }, indentWithTab]),
      editing(`${file}. Press Escape, then Tab, to leave the editor.`),
      languageSupport(file),
      editorTools,
      lineMarks(file),
      // A dropped file is opened, not inserted.
      EditorView.domEventHandlers({
        drop({ dataTransfer }) {
          if (!dataTransfer?.files.length) return false;
          void openDropped(dataTransfer);
          return true;
        },
      }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (!docChanged) return;
        change({ typed: true, files: { ...draft.peek()!.files, [file]: state.doc.toString() } });
        // After an edit, the number would point at another line.
        if (shown.peek().line !== undefined) loadInEditor({ file });
      }),
    ],
  });
}
