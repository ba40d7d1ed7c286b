// `npm version` runs this in `web`, after it has changed package.json.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';

const { npm_old_version: before, npm_new_version: after } = process.env;
if (!before || !after) throw new Error('run this through npm version');

const EARLIER = 'build/packaging/earlier-versions.json';
const earlier = new Set([...JSON.parse(readFileSync(EARLIER, 'utf8')), before]);
writeFileSync(EARLIER, `${JSON.stringify([...earlier])}\n`);

// People also copy commands from the Markdown files, so those name the real file.
const pages = readdirSync('docs').filter((name) => name.endsWith('.md'));
for (const file of ['../README.md', ...pages.map((name) => `docs/${name}`)]) {
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace(/(?<=raft-playground-(?:site-)?)\d+\.\d+\.\d+/g, after));
}
