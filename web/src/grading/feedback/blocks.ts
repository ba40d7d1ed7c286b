/** A student's feedback as plain data, with all its words. The page lays it out as HTML, and `verify` as text. */
import type { Puzzle } from '../../engine/pkg/raft_playground';

export type Tone = 'quiet' | 'note' | 'met' | 'unmet';

/** A heading with what it earned, and the blocks below it. */
export interface Section {
  heading: string;
  outcome?: string | undefined;
  tone?: Tone | undefined;
  blocks: Block[];
}

export type Block =
  | { kind: 'paragraph'; text: string; label?: string; tone?: Tone | undefined }
  /** Only for the teacher's texts and ours. */
  | { kind: 'markdown'; text: string }
  /** What the student wrote. */
  | { kind: 'quote'; text: string }
  /** A command, or a program's output. */
  | { kind: 'code'; lines: string[] }
  | { kind: 'steps'; steps: string[] }
  | { kind: 'logs'; puzzle: Puzzle }
  /** Each row begins with its heading. */
  | { kind: 'table'; caption: string; rows: string[][] }
  | { kind: 'link'; text: string; address: string }
  /** A question, a puzzle or a case. */
  | ({ kind: 'part' } & Section);

export interface Feedback extends Section {
  tasks: Section[];
}

// Each of these gives no block for empty content.

export const paragraph = (text: string | null | undefined, tone?: Tone): Block[] =>
  text ? [{ kind: 'paragraph', text, tone }] : [];

export const labeled = (label: string, text: string | undefined, tone?: Tone): Block[] =>
  text ? [{ kind: 'paragraph', label, text, tone }] : [];

export const markdown = (text: string): Block[] => (text.trim() ? [{ kind: 'markdown', text }] : []);

export const labeledList = (label: string, blocks: Block[]): Block[] =>
  blocks.length > 0 ? [{ kind: 'paragraph', label, text: '' }, ...blocks] : [];

export const numbered = (steps: string[] = []): Block[] =>
  steps.length > 0 ? [{ kind: 'steps', steps }] : [];

export const code = (lines: string[] = []): Block[] => (lines.length > 0 ? [{ kind: 'code', lines }] : []);

export const logLines = ({ replicas }: Puzzle): string[] =>
  replicas.map(({ name, log }) => `${name}: ${log === null ? 'unknown' : log.join(' ') || 'empty'}`);
