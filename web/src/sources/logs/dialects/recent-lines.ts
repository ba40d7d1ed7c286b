/** The last lines of a file that is being read, whatever they say. They tell when a process was last alive. */
import type { Stamp } from '../facts/facts';
import { labelOf, stampOf, unwrapped } from './lines';

/** More than a server prints before it starts its Raft node. */
const MAX_LINES = 64;

/** Characters of a line that are read. */
export const LONGEST_LINE = 4000;

export interface TimedLine {
  stamp: Stamp;
  number: number;
  text: string;
}

export class RecentLines {
  readonly #texts: string[] = [];
  readonly #numbers: number[] = [];
  #count = 0;

  add(text: string, number: number): void {
    const index = this.#count++ % MAX_LINES;
    this.#texts[index] = text;
    this.#numbers[index] = number;
  }

  /** The lines of one host or pod that have a time, newest first. */
  *#timed(label: string): Generator<TimedLine, undefined> {
    for (let i = this.#count - 1; i >= Math.max(0, this.#count - MAX_LINES); i--) {
      // The space forces a copy. A mere slice would keep the whole piece of the file in memory.
      const text = unwrapped(` ${this.#texts[i % MAX_LINES]!.slice(0, LONGEST_LINE)}`);
      const stamp = stampOf(text, text.slice(0, 100));
      if (stamp && labelOf(text) === label) yield { stamp, number: this.#numbers[i % MAX_LINES]!, text };
    }
  }

  /** The first answer of `read` on the lines of one host or pod, newest first. */
  find<T>(label: string, read: (text: string) => T | undefined): T | undefined {
    for (const { text } of this.#timed(label)) {
      const found = read(text);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  last(label: string, isMeant: (text: string) => boolean = () => true): TimedLine | undefined {
    for (const line of this.#timed(label)) if (isMeant(line.text)) return line;
    return undefined;
  }

  /** The last line of the process before one that is starting: the line before the longest recent silence. */
  beforeRestart(label: string, isRole: (text: string) => boolean): TimedLine | undefined {
    let [later, longest]: [TimedLine | undefined, number] = [undefined, 0];
    let found: TimedLine | undefined;
    for (const line of this.#timed(label)) {
      const silence = later ? later.stamp.at - line.stamp.at : 0;
      if (silence > longest) [found, longest] = [line, silence];
      if (silence < -1000 || longest > 60_000 || isRole(line.text)) break;
      later = line;
    }
    return found;
  }
}
