/** A student's feedback as plain text. */
import { logLines, type Block, type Feedback } from '../../src/grading/feedback/blocks';
import { plain } from '../output';

export function feedbackText({ heading, outcome, blocks, tasks }: Feedback): string {
  const lines = [`${heading}: ${outcome}`, ...blocks.flatMap(linesOf)];
  for (const task of tasks)
    lines.push('', `${task.heading}: ${task.outcome}`, ...indented(task.blocks.flatMap(linesOf)));

  return `${lines.map((line) => plain(line.replaceAll('\t', '  ')).trimEnd()).join('\n')}\n`;
}

const indented = (lines: readonly string[], by = '  '): string[] => lines.map((line) => by + line);

const splitLines = (text: string): string[] => text.split(/\r\n?|[\n\u2028\u2029]/);

function linesOf(block: Block): string[] {
  switch (block.kind) {
    case 'paragraph':
      return splitLines(block.label ? `${block.label}: ${block.text}` : block.text);
    case 'markdown':
      return splitLines(block.text.trim());
    case 'quote':
      // Each line is quoted, so that a student's text cannot pass for a line of the report.
      return indented(splitLines(block.text), '> ');
    case 'code':
      return indented(block.lines);
    case 'steps':
      return indented(block.steps.map((step, nth) => `${nth + 1}. ${step}`));
    case 'logs':
      return indented(logLines(block.puzzle));
    case 'table': {
      const width = Math.max(...block.rows.flat().map((cell) => cell.length));
      const rows = block.rows.map((cells) => cells.map((cell) => cell.padEnd(width)).join(' '));
      return [`${block.caption}:`, ...indented(rows)];
    }
    case 'link':
      return [`${block.text} ${block.address}`];
    case 'part': {
      const heading = block.outcome ? `${block.heading} (${block.outcome})` : block.heading;
      return [heading, ...indented(block.blocks.flatMap(linesOf), '   ')];
    }
  }
}
