/** Opens and closes Compare, without loading it beforehand. */
import { importOrNotify } from '../../state/browser/parts';
import { workbench, closeWorkbench } from '../layout/workbench';

export const comparePanel = () => importOrNotify(() => import('./open'));

export const openCompare = async (): Promise<void> => (await comparePanel())?.compareStage();

export function closeCompare(): void {
  if (workbench.peek()?.name === 'Compare') closeWorkbench();
}
