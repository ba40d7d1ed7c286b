import type { NextQuestion } from '../../core/pkg/raft_debugger.js';
import { programCall, quoted } from '../../../cli/shell';
import { padded, widthOf, type Terminal } from '../../../cli/terminal';

/** The commands to try next. They are never wrapped, so that they can be pasted. */
export function nextText(next: readonly NextQuestion[], { terminal }: { terminal: Terminal }): string {
  if (next.length === 0) return '';

  const calls = next.map((question) => `  ${programCall()} show ${question.arguments.map(quoted).join(' ')}`);
  const width = Math.max(...calls.map(widthOf));

  const rows = calls.map((call, nth) => {
    const about = `  # ${next[nth]!.about}`;
    const forms = [padded(call, width), call];
    const fitting = forms.find((form) => terminal.fits(widthOf(form + about)));
    return (
      terminal.paint('bold', fitting ?? call) + (fitting === undefined ? '' : terminal.paint('dim', about))
    );
  });
  return `Look closer:\n${rows.join('\n')}\n`;
}
