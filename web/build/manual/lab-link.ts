/** The Go tutorial's link to its example lab. */
import type { Language } from '../../src/state/browser/language.ts';

export const FLAKY_LAB = 'flaky-lab.zip';

/** For a site without the lab: replaces the link in a page's Markdown with what to do instead. */
export function withoutLabLink(markdown: string, language: Language): string {
  const note =
    language === 'en'
      ? ' (**not on this site**: ask your teacher, or follow along with your own lab)'
      : '（**本站不提供**：请向老师索取，或改用你自己的实验代码）';
  return markdown.replaceAll(`[${FLAKY_LAB}](${FLAKY_LAB})`, `\`${FLAKY_LAB}\`${note}`);
}
