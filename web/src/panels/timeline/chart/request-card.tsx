/** Shows where the time of the selected request went. */
import type { RequestParts } from '../../../engine/words/measurement';
import { frame } from '../../../state/run/run';
import { useInquiry } from '../../../state/inquiries/use-inquiry';
import { ms } from '../../../ui/format';
import { Icon } from '../../../ui/icons';
import { askAt, branchEnd, selectedRequest, selectRequest } from './selection';

export function RequestCard() {
  const found = useInquiry(() => ({ ask: 'parts', request: selectedRequest.value ?? 0 }), branchEnd)?.found;
  if (!found) return null;

  const { client, number, op, asked, answered, outcome } = found.request;
  const result = answered === null ? 'has no answer' : `took ${ms(answered - asked)} ms`;

  const close = (): void => {
    selectRequest(null);
    document.querySelector<HTMLElement>('.client-requests, .client-text')?.focus();
  };
  const explain = (): void => {
    close();
    void askAt(answered ?? frame.peek()?.end ?? asked, { about: 'request', client, number });
  };

  return (
    <div class="request-card" role="group" aria-label="Where the time went">
      <h3>
        <code>{op}</code> {result}
      </h3>
      <button class="quiet square" aria-label="Close the request" onClick={close}>
        <Icon name="close" />
      </button>

      <p class="quiet-text">
        {client} sent it at {ms(asked)} ms
        {['', 'ok', 'given up'].includes(outcome) ? '' : `, and got “${outcome}”`}.{' '}
        <button class="go" onClick={explain}>
          Why?
        </button>
      </p>
      {found.parts.length > 0 && <Parts parts={found.parts} />}
    </div>
  );
}

function Parts({ parts }: Pick<RequestParts, 'parts'>) {
  const lengths = roundedLengths(parts);

  return (
    <>
      <div class="request-bar" aria-hidden="true">
        {parts.map((part) => (
          <i key={part.text} data-kind={part.kind} style={{ flexGrow: part.ms * 1000 }} />
        ))}
      </div>
      <dl>
        {parts.map((part, nth) => (
          <div key={part.text}>
            <dt>
              <i data-kind={part.kind} />
              {part.text}
            </dt>
            <dd>{ms(lengths[nth]!)} ms</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

/** The page shows tenths of a millisecond. */
const TENTH_US = 100;

/** The lengths in µs. Rounding the running total, not each part, makes the shown numbers add up. */
function roundedLengths(parts: RequestParts['parts']): number[] {
  let total = 0;
  let shown = 0;

  return parts.map((part) => {
    total += Math.round(part.ms * 1000);
    const length = total - (total % TENTH_US) - shown;
    shown += length;
    return length;
  });
}
