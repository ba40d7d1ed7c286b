/** Keeps the answer to an inquiry up to date while a component shows it. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Inquiry, InquiryAnswer } from '../../engine/protocol/find-protocol';
import { inquire } from './inquire';
import { poll } from '../run/poll';
import { changes, playback } from '../run/run';

/** While the run plays, asks at most this often, in ms. */
const PACE = 250;

/**
 * `inquiry` and `version` may read signals, and it is asked again when either result changes. Only the functions of
 * the first render are used. Returns null without an answer, as in a playback.
 */
export function useInquiry<Asked extends Inquiry>(
  inquiry: () => Asked,
  version: () => unknown = () => null,
): Extract<InquiryAnswer, { ask: Asked['ask'] }> | null {
  const answer = useSignal<InquiryAnswer | null>(null);

  useEffect(() => {
    let answeredKey = '';

    return poll({
      pace: PACE,
      query: () => {
        const asked = inquiry();
        const key = JSON.stringify([asked, version(), changes.value]);
        return playback.value || key === answeredKey ? null : { asked, key };
      },
      ask: async ({ asked, key }, ended) => {
        const reply = await inquire(asked);
        answeredKey = key;
        if (!ended()) answer.value = reply?.ask === asked.ask ? reply : null;
        return true;
      },
    });
  }, []);

  return playback.value ? null : (answer.value as Extract<InquiryAnswer, { ask: Asked['ask'] }> | null);
}
