/** Opens the log puzzles from the stage, without loading them beforehand. */
import { requestPuzzles } from '../../state/places/puzzles';
import { showPlace } from '../../ui/dialogs';

export function openStageLogs(): void {
  requestPuzzles({ show: 'stage' });
  showPlace('puzzles');
}

export function openPuzzles(): void {
  requestPuzzles({ show: 'drawing' });
  showPlace('puzzles');
}
