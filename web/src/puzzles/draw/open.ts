/** Opens the log puzzles from the stage, without loading them beforehand. */
import { puzzleRequest } from '../../state/places/puzzles';
import { openDialog } from '../../ui/dialogs';

export function openStageLogs(): void {
  puzzleRequest.value = { show: 'stage' };
  openDialog.value = 'puzzles';
}

export function openPuzzles(): void {
  puzzleRequest.value = { show: 'drawing' };
  openDialog.value = 'puzzles';
}
