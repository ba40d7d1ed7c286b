/** What is broken in the run on screen. **Heal all** and **Repair everything** both ask here. */
import { cutCount } from '../../engine/protocol/packed';
import type { Frame } from '../../engine/protocol/protocol';

/** Whether `heal` has anything to do. A region without replicas is cut off without any link between replicas. */
export const hasCutLinks = (now: Frame): boolean =>
  cutCount(now) > 0 || now.layout?.regions.some(({ isolated }) => isolated) === true;
