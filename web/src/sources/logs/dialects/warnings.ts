/** Warnings and errors that no diagnosis explains. The answer quotes them without a guess. */
import { messageIn, shapeOf } from '../facts/errors';
import type { Fact } from '../facts/facts';

export interface Warning extends Pick<Fact, 'file' | 'line' | 'text'> {
  /** The message and its error, without the rest of the line. */
  message: string;
}

/** A sick server may write thousands of different lines, and the answer must stay short. */
const MAX_WARNINGS = 200;
const SHOWN = 8;

/** The last line of each message. */
export class Warnings {
  readonly #last = new Map<string, Warning>();

  add({ file, line, text }: Omit<Warning, 'message'>): void {
    const message = messageIn(text);
    const shape = shapeOf(message);
    // A map keeps the order of insertion, so the oldest comes first.
    this.#last.delete(shape);
    this.#last.set(shape, { file, line, text, message });
    if (this.#last.size > MAX_WARNINGS) this.#last.delete(this.#last.keys().next().value!);
  }

  /** The newest, without the messages of the lines that are `quoted` elsewhere. */
  shown(quoted: readonly { text: string }[]): { warnings: Warning[]; hasMoreWarnings: boolean } {
    const known = new Set(quoted.slice(-MAX_WARNINGS).map(({ text }) => shapeOf(messageIn(text))));
    const all = [...this.#last].flatMap(([shape, warning]) => (known.has(shape) ? [] : warning));
    const warnings = all.slice(-SHOWN).sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line);
    return { warnings, hasMoreWarnings: all.length > SHOWN };
  }
}
