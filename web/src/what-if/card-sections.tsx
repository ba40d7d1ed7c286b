/** The layout of the card on which the rules are changed. */
import type { ComponentChildren } from 'preact';
import { addStyles } from '../add-styles';
import css from './card-sections.css?inline';

addStyles(css);

interface Props<Line> {
  sections: { title: string; fixed?: string; lines: Line[] }[];
  children: (line: Line) => ComponentChildren;
}

export function CardSections<Line>({ sections, children: renderLine }: Props<Line>) {
  // Two columns, as in the paper. CSS columns would move sections across whenever an editor opens.
  const half = Math.ceil(sections.length / 2);
  const columns = [sections.slice(0, half), sections.slice(half)];

  return (
    <div class="whatif-sections">
      {columns.map((column) => (
        <div>
          {column.map(({ title, fixed, lines }) => (
            <section key={title}>
              <h3>{title}</h3>
              {fixed && <p>{fixed}</p>}
              {lines.map((line) => renderLine(line))}
            </section>
          ))}
        </div>
      ))}
    </div>
  );
}
