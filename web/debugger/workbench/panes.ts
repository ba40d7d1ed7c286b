/** What the workbench shows in this browser tab: which pane, file and line. */
import { signal } from '@preact/signals';
import type { SourceLocation } from '../../src/engine/playback/events';
import { readOnly } from '../../src/state/read-only';

export type Tab = 'Code' | 'Progress' | 'Variables' | 'Tests' | 'Bugs' | 'Diff' | 'Overview';

/** What the overview shows: the steps, or the ways to bring a program. */
export type Path = 'learn' | 'own';

const state = {
  tab: signal<Tab>('Code'),
  /** Null until the user has chosen. */
  path: signal<Path | null>(null),
  /** Whether the user has chosen Go under "Bring your own". Go has no steps and no starters. */
  bringsGo: signal(false),
  /** The file in the editor, and a line to go to. */
  shown: signal<{ file: string; line?: number }>({ file: '' }),
  cursorLine: signal(1),
  /** Counts requests to open the editor's search. The editor loads later. */
  findsAsked: signal(0),
  /** Counts the requests to put the focus into the editor. */
  focusAsked: signal(0),
};

export const { tab, path, bringsGo, shown, cursorLine, findsAsked, focusAsked } = readOnly(state);

export function showTab(chosen: Tab): void {
  state.tab.value = chosen;
}

export function showOverview(chosen: Path): void {
  choosePath(chosen);
  showTab('Overview');
}

export function choosePath(chosen: Path): void {
  state.path.value = chosen;
}

export function chooseGo(isGo: boolean): void {
  state.bringsGo.value = isGo;
}

/** Puts a file into the editor, even while another pane is in front. */
export function loadInEditor(place: { file: string; line?: number }): void {
  state.shown.value = { ...place };
}

export function showLine(place: SourceLocation): void {
  loadInEditor(place);
  showTab('Code');
}

export function moveCursor(line: number): void {
  state.cursorLine.value = line;
}

export function openFindAndReplace(): void {
  showTab('Code');
  state.findsAsked.value += 1;
}

export function focusEditor(): void {
  state.focusAsked.value += 1;
}
