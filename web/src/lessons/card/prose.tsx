/**
 * Renders Markdown, with tables. Raw HTML and unsafe URLs come out as text. Anyone can write it into a link, so this
 * cannot use `marked`, whose syntax tree the build needs for the manual and the essay.
 */
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import { useMemo } from 'preact/hooks';

/** A keyboard hint such as "(`C`)", which touch screens hide. */
const SHORTCUT = / \((shortcut )?(<code>[A-Z\d.,]<\/code> ?)+(again)?\)/g;

export const htmlOfProse = (markdown: string): string =>
  micromark(markdown, { extensions: [gfmTable()], htmlExtensions: [gfmTableHtml()] })
    .replaceAll('<code>', '<code translate="no">')
    .replace(SHORTCUT, '<span class="shortcut">$&</span>');

export function Prose({ of }: { of: string }) {
  const html = useMemo(() => htmlOfProse(of), [of]);
  return <div class="prose" dangerouslySetInnerHTML={{ __html: html }} />;
}
