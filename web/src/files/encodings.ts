/** The older encodings in which spreadsheets save CSV files. Only a person can tell which one a file has. */

export interface Encoding {
  /** `TextDecoder` knows it by this name, with an underscore for a space. */
  name: string;
  language: string;
  /** Lets the browser choose a font, because Chinese and Japanese draw the same characters differently. */
  languageTag?: string;
}

const ENCODINGS: readonly Encoding[] = [
  { name: 'Windows-1252', language: 'Western European' },
  { name: 'Windows-1250', language: 'Central European' },
  { name: 'Windows-1251', language: 'Cyrillic' },
  { name: 'Windows-1254', language: 'Turkish' },
  { name: 'GBK', language: 'Simplified Chinese', languageTag: 'zh-Hans' },
  { name: 'Big5', language: 'Traditional Chinese', languageTag: 'zh-Hant' },
  { name: 'Shift JIS', language: 'Japanese', languageTag: 'ja' },
  { name: 'EUC-KR', language: 'Korean', languageTag: 'ko' },
];

export const labelOfEncoding = ({ name, language }: Encoding): string => `${language} (${name})`;

/** Null if the file has bytes that this encoding does not allow. */
export function decodedAs(bytes: Uint8Array<ArrayBuffer>, { name }: Encoding): string | null {
  try {
    return new TextDecoder(name.replace(' ', '_'), { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

export interface Reading {
  encoding: Encoding;
  /** The same few words of the file for each encoding. Null if the file cannot be in this one. */
  sample: string | null;
}

/** None of these encodings uses such a byte within a character, so all of them find the same words. */
const BETWEEN_WORDS = /[ \t\r\n,;"]+/;

const MAX_SEARCHED_WORDS = 100_000;
const MAX_SHOWN_WORDS = 3;

/** A word around its first character outside ASCII. */
const SHOWN_PART = /\p{L}{0,12}?\P{ASCII}.{0,12}/u;

export function readingsOf(bytes: Uint8Array<ArrayBuffer>): Reading[] {
  const texts = ENCODINGS.map((encoding) => decodedAs(bytes, encoding));
  const wordLists = texts.map((text) =>
    text?.split(BETWEEN_WORDS, MAX_SEARCHED_WORDS).map((word) => SHOWN_PART.exec(word)?.[0] ?? ''),
  );
  const samplesAt = (places: readonly number[]): (string | null)[] =>
    wordLists.map((words) => (words ? places.map((place) => words[place]).join(', ') : null));

  // "Müller" reads the same in three of the encodings, so a later "Şahin" has to be shown too.
  const places: number[] = [];
  for (const [place, word] of (wordLists.find(Boolean) ?? []).entries()) {
    if (word === '' || places.length === MAX_SHOWN_WORDS) continue;

    const tellsMoreApart = new Set(samplesAt([...places, place])).size > new Set(samplesAt(places)).size;
    if (tellsMoreApart) places.push(place);
  }

  return samplesAt(places).map((sample, nth) => ({ encoding: ENCODINGS[nth]!, sample }));
}
