/** The parts that every answer has: the lines that show it, what is missing, and a button that copies it. */
import { messageIn } from '../../sources/logs/facts/errors';
import type { Quote } from '../../sources/logs/facts/line-index';
import type { DocLink } from '../../sources/logs/advice/vendor-docs';
import type { Report } from '../../sources/logs/answer/why';
import { notify } from '../../state/browser/notices';
import { copied, copyByHand } from '../../ui/clipboard';
import { splitWhy } from './heading';
import { showAt } from './open';

export function Why({ why, evidence, role }: { why: string; evidence: readonly Quote[]; role?: 'status' }) {
  const { heading, rest } = splitWhy(
    why,
    evidence.map(({ text }) => messageIn(text)),
  );
  return (
    <p class="lost-why" role={role}>
      {heading} {rest ? <span>{rest}</span> : null}
    </p>
  );
}

export function Evidence({ lines, clock }: { lines: readonly Quote[]; clock: Report['clock'] }) {
  return (
    <ol class="lost-lines" aria-label="Supporting log lines">
      {lines.map(({ at, member, file, line, text }) => (
        <li key={member + text}>
          <button title={text} onClick={() => void showAt(at)}>
            <small>
              <b>{member}</b>
              {clock.isUnknown ? null : (
                <time>{new Date(at + (clock.zone ?? 0) * 60_000).toISOString().slice(-13, -1)}</time>
              )}
              <span>
                {file}:{line}
              </span>
            </small>
            <code>{messageIn(text)}</code>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** A browser would break a line within a flag, after any of its hyphens. */
const withFlags = (text: string) =>
  text.split(/(--[a-z][\w=-]*)/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <code key={i} class="lost-flag">
        {part}
      </code>
    ),
  );

export function Advice({
  label,
  text,
  docs = [],
  kind,
}: {
  label: string;
  text: string | undefined;
  docs?: readonly DocLink[];
  kind?: 'missing' | 'risky';
}) {
  return text === undefined ? null : (
    <p class={kind && `lost-${kind}`}>
      <b>{label}:</b> {withFlags(text)}
      {docs.map(({ title, url }) => (
        <a key={url} class="lost-doc" href={url} target="_blank" rel="noreferrer">
          {title}
        </a>
      ))}
    </p>
  );
}

export function Copy({ lines }: { lines: () => string[] }) {
  const copy = async (): Promise<void> => {
    const text = lines().join('\n');
    if (await copied(Promise.resolve(text))) notify('Copied the answer and its log lines.', 'good');
    else copyByHand('answer', text);
  };
  return <button onClick={() => void copy()}>Copy</button>;
}
