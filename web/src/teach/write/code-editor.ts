import { json } from '@codemirror/lang-json';
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { editing, editorRoot } from '../../ui/editor';
import type { BadInput } from '../../engine/protocol/protocol';
import { rangeOf } from './place';

export interface Editor {
  text(): string;
  replace(text: string): void;
  /** Underlines an error. Null clears the mark. */
  mark(wrong: BadInput | null): void;
  goTo(wrong: BadInput): void;
  end(): void;
}

/** The time limit for parsing, in ms. The longest allowed text takes less. */
const PARSE_TIMEOUT_MS = 200;

export function codeEditor(host: HTMLElement, text: string, changed: (text: string) => void): Editor {
  const root = editorRoot(host);
  const view = new EditorView({
    root,
    parent: root,
    state: EditorState.create({
      doc: text,
      extensions: [
        editing('The exercise, as JSON'),
        json(),
        EditorView.lineWrapping,
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) changed(state.doc.toString());
        }),
      ],
    }),
  });
  // Otherwise the page would open the dropped file.
  host.addEventListener('drop', (e) => e.stopPropagation());
  const rangeIn = (wrong: BadInput): { from: number; to: number } => {
    const tree =
      ensureSyntaxTree(view.state, view.state.doc.length, PARSE_TIMEOUT_MS) ?? syntaxTree(view.state);
    return rangeOf(wrong.place, view.state.doc, tree);
  };
  return {
    text: () => view.state.doc.toString(),
    replace: (next) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: next } }),
    mark: (wrong) => {
      const found =
        wrong === null ? [] : [{ ...rangeIn(wrong), severity: 'error' as const, message: wrong.message }];
      view.dispatch(setDiagnostics(view.state, found));
    },
    goTo: (wrong) => {
      const { from, to } = rangeIn(wrong);
      view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
      view.focus();
    },
    end: () => view.destroy(),
  };
}
