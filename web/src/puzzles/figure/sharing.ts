/** A puzzle as a link, and as a picture. */
import { svgFile } from '../../stage/draw/svg';
import { currentTheme, PRINT_THEME } from '../../stage/draw/theme';
import { puzzleFragment, type SharedPuzzle } from '../../share/puzzle-link';
import { notify } from '../../state/browser/notices';
import { copied, copyByHand } from '../../ui/clipboard';
import { download } from '../../ui/download';
import { drawPuzzle, forPaper, type Mark } from './picture';
import type { Puzzle } from '../logs/types';

/** Takes a promise, since Safari lets a page copy only before anything is awaited. */
export async function copyPuzzleLink(shared: Promise<SharedPuzzle | null>): Promise<void> {
  const page = location.href.split('#')[0]!;
  const link = shared.then(async (puzzle) => puzzle && page + (await puzzleFragment(puzzle)));
  if (await copied(link)) {
    notify('The link to this puzzle was copied.', 'good');
    return;
  }
  const text = await link;
  if (text !== null) copyByHand('The link to this puzzle', text);
}

export function saveSvg(puzzle: Puzzle, marks: readonly Mark[], colors: 'page' | 'print'): void {
  const drawing = drawPuzzle({ puzzle, marks, withNotes: true });
  const [shown, theme] = colors === 'print' ? [forPaper(drawing), PRINT_THEME] : [drawing, currentTheme()];
  download('raft-logs.svg', 'image/svg+xml', svgFile(shown, theme, 'Raft logs'));
}
