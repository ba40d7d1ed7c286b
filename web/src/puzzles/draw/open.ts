/** Opens the log puzzles from the stage, without loading them beforehand. */
import { requestPuzzles } from '../../state/places/puzzles';
import { openDialog } from '../../ui/dialogs';

export function openStageLogs(): void {
  requestPuzzles({ show: 'stage' });
  openDialog.value = 'puzzles';
}

export function openPuzzles(): void {
  requestPuzzles({ show: 'drawing' });
  openDialog.value = 'puzzles';
}
