/** Text for the XML and HTML that we write. */

/** Replaces what XML 1.0 cannot hold, even as a character reference: most control characters, and lone surrogates. */
export const wellFormed = (xml: string): string =>
  xml.replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '\ufffd');

/** Escapes a text or the value of an attribute. */
export const escaped = (text: string): string =>
  wellFormed(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
