/** Marks the lines of the walked step in the editor, and makes its line numbers find the steps in which a line ran. */
import { StateEffect, StateField, type Extension, type Text } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers, type DecorationSet } from '@codemirror/view';
import type { Line } from '../../runtimes/probe';
import { findHits, hits, isEdited, moveBy, walk } from '../walk/walk';
import { moveCursor, shown } from '../panes';

/** The class of each marked line, by its number. */
type Marks = Map<number, 'cm-ran' | 'cm-current'>;

/** Reads signals, so an effect that calls it follows the walk. */
export function marksOfShownFile(): Marks {
  const [{ file, line }, now, found] = [shown.value, walk.value, hits.value];
  const marks: Marks = new Map();
  if (isEdited(file)) return marks;
  const mark = ({ place, last }: Line, name: 'cm-ran' | 'cm-current'): void => {
    // The lines come from the sandbox, so their span needs a bound.
    if (place.file === file)
      for (let one = place.line; one <= Math.min(last, place.line + 500); one++) marks.set(one, name);
  };
  if (now !== null) {
    const { lines } = now.steps[now.step]!;
    for (const one of lines) mark(one, 'cm-ran');
    mark(lines[now.line]!, 'cm-current');
  } else if (found?.file === file) marks.set(found.line, 'cm-current');
  else if (line !== undefined) marks.set(line, 'cm-current');
  return marks;
}

export const setMarks = StateEffect.define<Marks>();

const decorationsOf = (marks: Marks, doc: Text): DecorationSet =>
  Decoration.set(
    [...marks]
      .filter(([line]) => line >= 1 && line <= doc.lines)
      .map(([line, name]) => Decoration.line({ class: name }).range(doc.line(line).from)),
    true,
  );

const marked = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(before, { effects, docChanged, newDoc }) {
    const marks = effects.find((effect) => effect.is(setMarks))?.value;
    return marks ? decorationsOf(marks, newDoc) : docChanged ? Decoration.none : before;
  },
  provide: (field) => EditorView.decorations.from(field),
});

const look = EditorView.theme({
  // Translucent, since the selection is drawn behind the lines.
  '.cm-ran': {
    backgroundColor: 'color-mix(in srgb, var(--accent) 5%, transparent)',
    boxShadow: 'inset 3px 0 color-mix(in srgb, var(--accent) 55%, transparent)',
  },
  '.cm-current': {
    backgroundColor: 'color-mix(in srgb, var(--warn-soft) 80%, transparent)',
    boxShadow: 'inset 3px 0 var(--warn)',
  },
  '.cm-lineNumbers .cm-gutterElement': { cursor: 'pointer' },
  '.cm-lineNumbers .cm-gutterElement:hover': { color: 'var(--accent)' },
});

function move(lines: number): boolean {
  moveBy(lines);
  return true;
}

export function lineMarks(file: string): Extension {
  const find = ({ state }: EditorView, position: number): boolean => {
    void findHits(file, state.doc.lineAt(position).number);
    return true;
  };
  return [
    marked,
    look,
    lineNumbers({ domEventHandlers: { click: (view, { from }) => find(view, from) } }),
    keymap.of([
      { key: 'F8', run: () => move(1), shift: () => move(-1) },
      { key: 'F9', run: (view) => find(view, view.state.selection.main.head) },
    ]),
    EditorView.updateListener.of(({ state }) =>
      moveCursor(state.doc.lineAt(state.selection.main.head).number),
    ),
  ];
}
