import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

interface Rules {
  LAYERS: string[];
  default: { rules: { layers: { create(context: object): Record<string, (node: object) => void> } } };
}

const rules = (await import(new URL('../../build/config/lint-rules.mjs', import.meta.url).href)) as Rules;

/** What the lint says of an import in a file of `web`. */
function lint(file: string, path: string, kind = 'ImportDeclaration'): string[] {
  const said: string[] = [];
  const report = ({ message }: { message: string }) => said.push(message);
  const visitor = rules.default.rules.layers.create({ filename: `/a/web/src/web/${file}`, report });
  (visitor['Program'] ?? visitor[kind]!)({ source: { value: path } });
  return said;
}

test.each(['ImportDeclaration', 'ImportExpression'])('an %s only reaches lower layers', (kind) => {
  expect(lint('src/panels/share/address.ts', '../../workbench/open', kind)).toEqual([
    'panels must not import workbench.',
  ]);
  expect(lint('src/teach/course-files.ts', '../../cli/files', kind)).toEqual(['teach must not import cli.']);
  expect(lint('src/engine/queue.ts', '../adopt', kind)).toEqual(['engine must not import ui.']);
  expect(lint('src/workbench/open.ts', '../panels/view', kind)).toEqual([]);
  expect(lint('cli/main.ts', '../src/state/run', kind)).toEqual(['cli must not import state.']);
  expect(lint('runtimes/driver.ts', '../src/share/zip', kind)).toEqual(['runtimes must not import share.']);
  expect(lint('src/engine/queue.ts', '../../runtimes/driver', kind)).toEqual([
    'engine must not import runtimes.',
  ]);
  // A subfolder may have the name of a layer.
  expect(lint('src/panels/files.ts', './sources/../share/opening', kind)).toEqual([]);
});

test('an unknown folder is an error', () => {
  expect(lint('src/helpers/any.ts', 'preact')).toEqual([expect.stringMatching(/^helpers is not a layer/)]);
});

test('the map of the code lists the layers in their order', () => {
  const map = readFileSync(new URL('../../../crate/ARCHITECTURE.md', import.meta.url), 'utf8');
  const [table] = /^\| `web\/src` .*?\n\n/ms.exec(map)!;
  const listed = table
    .split('\n')
    .flatMap((row) => row.split('|')[1]?.match(/(?<=`|`\.\.\/)[\w-]+(?=`)/g) ?? []);
  expect([...listed, 'main']).toEqual(rules.LAYERS);
});
