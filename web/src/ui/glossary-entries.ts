/** Parses the glossary's text. The page and the build of the essay both use this. */

export interface GlossaryEntry {
  /** The anchor in `glossary.html`. It is the same in every language. */
  id: string;
  term: string;
  /** Plain text. */
  definition: string;
  /** What learners often ask about it, beyond the essay. Only the glossary's page and the search show these. */
  questions: { question: string; answer: string; shownBy: string[] }[];
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();

/**
 * Each entry is a heading, `## Term {#id}`, and one paragraph. Each of its questions is a `###` heading and one paragraph.
 * A line such as `Shown by: scenario figure-8, puzzle safe` may follow, with the keys of activities.
 */
export function glossaryOf(markdown: string): ReadonlyMap<string, GlossaryEntry> {
  const entries = new Map<string, GlossaryEntry>();
  for (const [, term, id, text, rest] of markdown.matchAll(
    /^## (.+) \{#([a-z-]+)\}\s+([^#]+)((?:### [^#]+)*)/gm,
  )) {
    const questions = [...rest!.matchAll(/### (.+)([^#]+)/g)].map(([, question, body]) => {
      const [answer, keys] = oneLine(body!).split(' Shown by: ');
      return { question: question!, answer: answer!, shownBy: keys?.split(', ') ?? [] };
    });
    entries.set(id!, { id: id!, term: term!, definition: oneLine(text!), questions });
  }
  return entries;
}
