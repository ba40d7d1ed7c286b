/** Asks the worker a question about the run on screen, which a second run answers. */
import type { Inquiry, InquiryAnswer } from '../../engine/protocol/find-protocol';
import { notify } from '../browser/notices';
import { ask } from '../run/run';

/** Max retries while the worker loads the code for inquiries. */
const MAX_WAITS = 500;

/** Asks the worker, and retries while it is still loading the code for inquiries. */
export async function inquire(inquiry: Inquiry): Promise<InquiryAnswer | null> {
  for (let waits = 0; waits < MAX_WAITS; waits++) {
    const answer = await ask({ type: 'ask', inquiry });
    if (answer?.type !== 'ask') return null;
    if (answer.answer.ask !== 'loading') return answer.answer;
    await new Promise((next) => setTimeout(next, 20));
  }
  notify('Part of the page could not be loaded. Try again.', 'bad');
  return null;
}
