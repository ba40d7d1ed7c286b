/** A question's text. Only its tables are Markdown, so that `*` and `<` in a formula stay as they were typed. */
import { addStyles } from '../../add-styles';
import { Prose } from '../card/prose';
import { splitAtTables } from '../../share/text-blocks';
import css from './tables.css?inline';

addStyles(css);

export function TextWithTables({ text }: { text: string }) {
  const parts = splitAtTables(text);
  return <>{parts.map((part, nth) => (nth % 2 === 0 ? part.trim() : <Prose key={nth} of={part} />))}</>;
}
