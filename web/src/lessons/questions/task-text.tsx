/** A task's text: Markdown, in which a `logs` block is drawn as a puzzle's logs are. */
import { addStyles } from '../../add-styles';
import { onDemand } from '../../ui/on-demand';
import { Prose } from '../card/prose';
import { splitAtLogs } from '../../share/text-blocks';
import css from './tables.css?inline';

addStyles(css);

const DrawnLogs = onDemand(() => import('./drawn-logs').then((m) => m.DrawnLogs));

export function TaskText({ of }: { of: string }) {
  const parts = splitAtLogs(of);
  return (
    <>
      {parts.map((part, nth) =>
        nth % 2 === 0 ? <Prose key={nth} of={part} /> : <DrawnLogs key={nth} logs={part} />,
      )}
    </>
  );
}
