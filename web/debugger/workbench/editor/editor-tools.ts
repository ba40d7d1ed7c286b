/** CodeMirror's search, replace and completion, in the page's look. */
import { autocompletion, completeAnyWord, ifNotIn } from '@codemirror/autocomplete';
import { highlightSelectionMatches, search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';

// The languages complete only names in scope, and most of a replica's names follow `self.` or `this.`.
const WORDS = [
  {
    autocomplete: ifNotIn(['Comment', 'LineComment', 'BlockComment', 'String'], (context) =>
      context.explicit || context.matchBefore(/\.[A-Za-z_]\w*/) ? completeAnyWord(context) : null,
    ),
  },
];

const control = {
  minHeight: '26px',
  margin: '0',
  padding: '0 var(--s2)',
  border: '1px solid var(--line)',
  borderRadius: 'var(--r1)',
  background: 'var(--raised)',
  color: 'var(--ink)',
  font: 'inherit',
  boxSizing: 'border-box',
};

const look = EditorView.theme({
  '&.cm-editor .cm-scroller': { lineHeight: '1.4' },
  '.cm-panels': { color: 'var(--ink-2)', backgroundColor: 'var(--bg)' },
  '.cm-panels.cm-panels-top': { zIndex: '1', borderBottom: '1px solid var(--line)' },
  '.cm-panels.cm-panels-bottom': { zIndex: '1', borderTop: '1px solid var(--line)' },
  '.cm-panel.cm-search': { padding: '2px var(--s5) 2px var(--s2)' },
  '.cm-panel.cm-search :is(.cm-textfield, .cm-button, label)': {
    margin: '2px var(--s1) 2px 0',
    verticalAlign: 'middle',
  },
  '.cm-panel.cm-search label': {
    display: 'inline-flex',
    alignItems: 'center',
    gap: '2px',
    paddingLeft: 'var(--s1)',
    fontSize: 'inherit',
  },
  '.cm-panel.cm-search [name=close]': { width: '24px', color: 'inherit', fontSize: 'var(--t4)' },
  '.cm-panel .cm-textfield': control,
  '.cm-panel .cm-button': { ...control, cursor: 'pointer' },
  '.cm-panel .cm-button:is(:hover, :active)': { background: 'var(--hover)' },
  '.cm-panel ::placeholder': { color: 'var(--ink-3)' },
  '.cm-panel :focus-visible': { outline: '2px solid var(--focus)' },
  '.cm-searchMatch': { backgroundColor: 'var(--warn-soft)' },
  '.cm-searchMatch.cm-searchMatch-selected': {
    backgroundColor: 'var(--warn-soft)',
    outline: '1.5px solid var(--warn)',
  },
  '.cm-selectionMatch': { backgroundColor: 'var(--hover)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    color: 'var(--accent-ink)',
    background: 'var(--accent)',
  },
});

/** In effect, until the next key. CodeMirror itself allows two seconds from Escape to Tab. */
const LEAVING_TIME = 3_600_000;

/** Tab leaves the editor after Escape, and when the focus has only just arrived: tabbing through must not indent the code. */
const tabLeaves = EditorView.domEventObservers({
  keyup({ key }, view) {
    if (key === 'Escape') view.setTabFocusMode(LEAVING_TIME);
  },
  focus({ relatedTarget }, view) {
    if (relatedTarget !== null) view.setTabFocusMode(LEAVING_TIME);
  },
  mouseup: (_, view) => view.setTabFocusMode(-1),
});

export const editorTools: Extension = [
  tabLeaves,
  search({ top: true }),
  highlightSelectionMatches(),
  keymap.of(searchKeymap),
  autocompletion({ icons: false }),
  EditorState.languageData.of(() => WORDS),
  EditorView.lineWrapping,
  look,
];
