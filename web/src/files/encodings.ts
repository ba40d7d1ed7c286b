/** The older encodings in which spreadsheets save CSV files. Only a person can tell which one a file has. */
import { decoded } from './decoded';

export interface Encoding {
  /** `TextDecoder` knows it by this name. */
  name: string;
  language: string;
  /** Lets the browser choose a font, because Chinese and Japanese draw the same characters differently. */
  languageTag?: string;
}

export const ENCODINGS: readonly Encoding[] = [
  { name: 'Windows-1252', language: 'Western European' },
  { name: 'Windows-1250', language: 'Central European' },
  { name: 'Windows-1251', language: 'Cyrillic' },
  { name: 'Windows-1254', language: 'Turkish' },
  { name: 'GBK', language: 'Simplified Chinese', languageTag: 'zh-Hans' },
  { name: 'Big5', language: 'Traditional Chinese', languageTag: 'zh-Hant' },
  { name: 'Shift_JIS', language: 'Japanese', languageTag: 'ja' },
  { name: 'EUC-KR', language: 'Korean', languageTag: 'ko' },
];

export const labelOfEncoding = ({ name, language }: Encoding): string => `${language} (${name})`;

/** Null if the file has bytes that this encoding does not allow. */
export function decodedAs(bytes: Uint8Array, { name }: Encoding): string | null {
  try {
    return decoded(bytes, { label: name });
  } catch {
    return null;
  }
}
