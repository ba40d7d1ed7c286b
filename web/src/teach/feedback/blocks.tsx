/** The blocks of a student's feedback as static HTML. */
import { logLines, type Block } from '../../grading/feedback/blocks';
import { Prose } from '../../lessons/card/prose';
import { drawPuzzle, forPaper } from '../../puzzles/figure/picture';
import { Figure } from '../../stage/draw/svg';
import { PRINT_THEME } from '../../stage/draw/theme';

export function Blocks({ of }: { of: readonly Block[] }) {
  return (
    <>
      {of.map((block, nth) => (
        <BlockView key={nth} block={block} />
      ))}
    </>
  );
}

function BlockView({ block }: { block: Block }) {
  switch (block.kind) {
    case 'paragraph':
      if (!block.label) return <p class={block.tone}>{block.text}</p>;
      return (
        <p class="labeled">
          <b class={block.tone}>{block.label}:</b> {block.text}
        </p>
      );
    case 'markdown':
      return <Prose of={block.text} />;
    case 'quote':
      return <blockquote dir="auto">{block.text}</blockquote>;
    case 'code':
      return <pre>{block.lines.join('\n')}</pre>;
    case 'steps':
      return (
        <ol>
          {block.steps.map((step, nth) => (
            <li key={nth}>{step}</li>
          ))}
        </ol>
      );
    case 'logs': {
      const { puzzle } = block;
      return (
        <Figure
          drawing={forPaper(drawPuzzle({ puzzle }))}
          theme={PRINT_THEME}
          label={logLines(puzzle).join('; ')}
        />
      );
    }
    case 'table':
      return (
        <table class="case-entries">
          <caption>{block.caption}</caption>
          {block.rows.map(([heading, ...cells]) => (
            <tr key={heading}>
              <th scope="row">{heading}</th>
              {cells.map((cell, nth) => (
                <td key={nth}>{cell}</td>
              ))}
            </tr>
          ))}
        </table>
      );
    case 'link':
      return (
        <p>
          <a href={block.address}>{block.text}</a>
        </p>
      );
    case 'part':
      return (
        <article>
          <h3>
            {block.heading} <span class={block.tone}>{block.outcome}</span>
          </h3>
          <Blocks of={block.blocks} />
        </article>
      );
  }
}
