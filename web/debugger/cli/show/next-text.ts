import type { NextQuestion } from '../../core/pkg/raft_debugger.js';
import { programCall, quoted } from '../../../cli/shell';
import type { Terminal } from '../../../cli/terminal';

/** The commands to try next. Each has a line to itself, because `#` starts no comment in zsh or cmd.exe. */
export function nextText(next: readonly NextQuestion[], { terminal }: { terminal: Terminal }): string {
  if (next.length === 0) return '';

  const topics = next.map(({ about }, nth) => (next.length > 1 ? `(${nth + 1}) ${about}` : about));
  const calls = next.map((question) => [programCall(), 'show', ...question.arguments.map(quoted)].join(' '));

  const rows = calls.map((call) => `  ${terminal.paint('bold', call)}\n`);
  return terminal.paragraph(`Look closer: ${topics.join('; ')}.`) + rows.join('');
}
