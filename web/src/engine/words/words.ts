/** Lists and amounts, as the words for actions spell them. */

/** "S1, S2 and S3". Like our other sentences, British English has no comma before "and". */
export const listed = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

export const msText = (ms: number): string => `${ms.toLocaleString('en')} ms`;

export const rangeText = ([min, max]: readonly [number, number]): string =>
  min === max ? msText(max) : `${min.toLocaleString('en')}–${msText(max)}`;

export const percentText = (share: number): string => `${Number((100 * share).toPrecision(3))}%`;
