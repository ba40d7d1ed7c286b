/** Finds the code in a sentence from a Rust test. As in Markdown, code with a backtick stands between several of them. */

const CODE = /(?<!`)(?:(``+) (.+?) \1|`([^`]*)`)(?!`)/g;

/** The sentence's pieces. Every second one is code. */
export function splitAtCode(sentence: string): string[] {
  const pieces: string[] = [];
  let end = 0;

  for (const match of sentence.matchAll(CODE)) {
    pieces.push(sentence.slice(end, match.index), match[2] ?? match[3]!);
    end = match.index + match[0].length;
  }
  return [...pieces, sentence.slice(end)];
}

export const withQuotedCode = (sentence: string): string =>
  splitAtCode(sentence)
    .map((piece, nth) => (nth % 2 === 0 ? piece : `“${piece}”`))
    .join('');
