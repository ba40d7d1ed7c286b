/** What the site tells a stranger about itself: link previews, its license, and where its source is. */
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { escaped } from '../../src/files/xml.ts';

const NAME = 'Raft Playground';
const SUMMARY =
  'Raft keeps several servers in agreement on the same data, even when some of them crash. Watch a real cluster run in your browser, and break it.';
const PICTURE = 'manual/screenshot.png';

/** An address that the build was told, without a slash at its end. `crate/xtask/src/stamp.rs` lists the variables too. */
function addressIn(variable: string): string | undefined {
  const address = process.env[variable]?.trim();
  if (!address) return undefined;

  if (!/^https?:\/\//i.test(address) || !URL.canParse(address))
    throw new Error(`${variable} must be an address that starts with https:// or http://.`);

  // A clone's address may hold a password, which must not be published.
  const { origin, pathname } = new URL(address);
  return origin + pathname.replace(/(\.git|\/index\.html)?\/*$/, '');
}

/** A page's summary, and its Open Graph tags. `root` is the way from the page to the site's root. */
export function previewTags(title: string, summary: string, root: '' | '../' = ''): string {
  const site = addressIn('RAFT_PLAYGROUND_SITE_URL');
  // Open Graph asks for an absolute address, so a service may ignore a relative one.
  const picture = site ? `${site}/${PICTURE}` : root + PICTURE;
  const description = escaped(summary || SUMMARY);

  return `<meta name="description" content="${description}">
<meta property="og:type" content="website">
<meta property="og:title" content="${escaped(title)}">
<meta property="og:description" content="${description}">
<meta property="og:image" content="${escaped(picture)}">
<meta name="twitter:card" content="summary_large_image">`;
}

export function frontPagePreview(): Plugin {
  return {
    name: 'front-page-preview',
    transformIndexHtml: (html) => html.replace('<title>', () => `${previewTags(NAME, SUMMARY)}\n<title>`),
  };
}

/** Markdown for the end of `docs/versions.md`. */
export function sourceAndLicense(): string {
  const license = readFileSync(new URL('../../../LICENSE', import.meta.url), 'utf8');
  const licenseSection = `## License\n\n~~~\n${license}\n~~~\n`;

  const repository = addressIn('RAFT_PLAYGROUND_REPOSITORY_URL');
  if (!repository) return licenseSection;

  const links = `Read [the source code](<${repository}>), or report a mistake in [the issue tracker](<${repository}/issues>).`;
  return `${links}\n\n${licenseSection}`;
}
