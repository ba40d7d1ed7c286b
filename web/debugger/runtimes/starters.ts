/**
 * Programs to begin with. Each language has one complete Raft, in which comments mark the parts: `with PART`, its code,
 * `without`, the commented code that replaces it, `end`.
 */
import type { Language, Program } from '../../src/files/program';
import javascript from './javascript/starter.js?raw';
import python from './python/starter.py?raw';

export const STARTERS = {
  store: { title: 'Store without Raft', parts: [] },
  elections: { title: 'Elections only', parts: ['elections'] },
  replication: { title: 'Replication only', parts: ['replication'] },
  complete: { title: 'Complete Raft', parts: ['elections', 'replication'] },
} satisfies Record<string, { title: string; parts: string[] }>;

export type Starter = keyof typeof STARTERS;

export function starter(language: Language, which: Starter): Program {
  const [main, text] = language === 'python' ? ['replica.py', python] : ['replica.js', javascript];
  const parts: string[] = STARTERS[which].parts;
  const open: { isWanted: boolean; isReplacement: boolean }[] = [];
  const lines = text.split(/\r?\n/).flatMap((line) => {
    const [, mark, names = ''] = /^\s*(?:#|\/\/) (with (.+)|without|end)$/.exec(line) ?? [];
    if (mark === 'end') open.pop();
    else if (mark === 'without') open.at(-1)!.isReplacement = true;
    else if (mark !== undefined)
      open.push({ isWanted: parts.some((part) => names.includes(part)), isReplacement: false });
    else if (open.every((part) => part.isWanted !== part.isReplacement)) {
      return open.at(-1)?.isReplacement ? line.replace(/(#|\/\/) /, '') : line;
    }
    return [];
  });
  return { main, files: { [main]: lines.join('\n') } };
}
