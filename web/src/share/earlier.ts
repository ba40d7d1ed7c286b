/**
 * Earlier texts of bundled scenarios. Links and files name such a scenario by its id, and must replay with the text of their
 * time; the hash of the run shows which one that is. `tests/unit/share/earlier.test.ts` fails if a scenario's run changes and its old
 * text is not here.
 */
const files = import.meta.glob<string>('./earlier/*.json', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** A scenario's earlier texts, newest first. `ID.1.json` is the oldest. */
export function earlierTexts(id: string): string[] {
  const texts: string[] = [];
  for (let nth = 1; ; nth++) {
    const text = files[`./earlier/${id}.${nth}.json`];
    if (text === undefined) return texts.reverse();
    texts.push(text);
  }
}
