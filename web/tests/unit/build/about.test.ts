import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { previewTags, sourceAndLicense } from '../../../build/site/about';
import { BUILT } from '../../built-files';

afterEach(() => void vi.unstubAllEnvs());

const built = (name: string): string => readFileSync(new URL(name, BUILT), 'utf8');

test.for(['index.html', 'raft.html', 'glossary-zh.html', 'lecture.html', 'manual/teaching.html'])(
  '%s has a link preview, and leads to the license',
  (name) => {
    const html = built(name);
    expect(html).toMatch(/"og:title" content="[^"]{3,}"/);
    expect(html).toMatch(/"og:description" content="[^"]{10,}"/);
    expect(html).toMatch(/"og:image" content="[^"]*manual\/screenshot\.png"/);
    expect(html).toMatch(/href="(manual\/)?versions\.html#about-and-license"/);
  },
);

test('the site has the license and the picture for previews', () => {
  expect(built('manual/versions.html')).toContain('Permission is hereby granted');
  expect(built('manual/screenshot.png')).toMatch(/^.PNG/);
});

test('without scripts, the front page links to the pages that need none', () => {
  const [text] = /<noscript>.*<\/noscript>/s.exec(built('index.html'))!;
  for (const page of ['raft.html', 'glossary.html', 'manual/index.html'])
    expect(text).toContain(`href="${page}"`);
});

test('a build that is told no address invents none', () => {
  vi.stubEnv('RAFT_PLAYGROUND_SITE_URL', '');
  vi.stubEnv('RAFT_PLAYGROUND_REPOSITORY_URL', '');

  expect(previewTags('Title', 'Summary', '../')).toContain('content="../manual/screenshot.png"');
  expect(sourceAndLicense()).toMatch(/^## License/);
});

test.for(['', '/', '/index.html#play'])("the site's address may end with '%s'", (end) => {
  vi.stubEnv('RAFT_PLAYGROUND_SITE_URL', `https://example.edu/raft${end}`);
  expect(previewTags('Title', 'Summary', '../')).toContain(
    '"https://example.edu/raft/manual/screenshot.png"',
  );
});

test("the repository's address gives both links, without its password", () => {
  vi.stubEnv('RAFT_PLAYGROUND_REPOSITORY_URL', 'https://name:secret@example.org/team/raft.git');
  expect(sourceAndLicense()).toContain('(<https://example.org/team/raft>)');
  expect(sourceAndLicense()).toContain('(<https://example.org/team/raft/issues>)');
});

test('an address that no browser could open stops the build', () => {
  vi.stubEnv('RAFT_PLAYGROUND_REPOSITORY_URL', 'git@example.org:team/raft.git');
  expect(sourceAndLicense).toThrow('RAFT_PLAYGROUND_REPOSITORY_URL must be an address');
});
