/** The direction of links between groups A and B. */
export type Direction = 'both' | 'AB' | 'BA';

/** Every directed link that crosses from one group to the other in the wanted direction. */
export function crossing(a: string[], b: string[], direction: Direction): [string, string][] {
  return a.flatMap((x) =>
    b.flatMap((y): [string, string][] => [
      ...(direction === 'BA' ? [] : ([[x, y]] as [string, string][])),
      ...(direction === 'AB' ? [] : ([[y, x]] as [string, string][])),
    ]),
  );
}
