import { vi } from 'vitest';
import type { Simulator } from '../../src/engine/simulator';

/**
 * Has a session with an open run load its code for inquiries. Otherwise the page retries its first inquiry on a timer,
 * and the machine's speed decides how far a test has come by then.
 */
export async function loadInquiries(simulator: Simulator): Promise<void> {
  simulator.answer({ type: 'ask', inquiry: { ask: 'values', of: [] } });
  await vi.dynamicImportSettled();
}
