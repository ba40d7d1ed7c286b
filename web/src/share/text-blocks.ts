/** Finds the drawn logs in a task's text, and the tables in a question's. */

const LOGS = /^```logs[ \t]*\n([^`]*)\n```[ \t]*$/m;

export const logsBlock = (logs: string): string => `\`\`\`logs\n${logs.trim()}\n\`\`\``;

/** Markdown at the even positions, and logs at the odd ones. */
export const splitAtLogs = (text: string): string[] => text.split(LOGS);

/** The line below a table's header, such as `| --- | :-: |`. */
const isDelimiterRow = (line = ''): boolean => /^[\s|:-]+$/.test(line) && /-/.test(line) && /\|/.test(line);

/** Plain text at the even positions, and Markdown tables at the odd ones. */
export function splitAtTables(text: string): string[] {
  const lines = text.split('\n');
  const parts: string[][] = [[]];

  for (const [nth, line] of lines.entries()) {
    const isInTable = parts.length % 2 === 0;
    const isRow = line.includes('|');
    const beginsTable = !isInTable && isRow && isDelimiterRow(lines[nth + 1]);
    if (beginsTable || (isInTable && !isRow)) parts.push([]);

    parts.at(-1)!.push(line);
  }
  return parts.map((part) => part.join('\n'));
}

/** For lists, which have no room for a table. */
export const withoutTables = (says: string): string =>
  splitAtTables(says)
    .map((part, nth) => (nth % 2 === 0 ? part.trim() : '(table)'))
    .join(' ');
