import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

interface Rules {
  LAYERS: string[];
  DEBUGGER_ENTRIES: string[];
  default: { rules: Record<string, { create(context: object): Record<string, (node: object) => void> }> };
}

const rules = (await import(new URL('../../../build/config/lint-rules.mjs', import.meta.url).href)) as Rules;

/** What the lint says of an import in a file of `web`. */
function lint(file: string, path: string, kind = 'ImportDeclaration', rule = 'layers'): string[] {
  const said: string[] = [];
  const report = ({ message }: { message: string }) => said.push(message);
  const visitor = rules.default.rules[rule]!.create({ filename: `/a/web/src/web/${file}`, report });
  (visitor['Program'] ?? visitor[kind])?.({ source: { value: path } });
  return said;
}

test.each(['ImportDeclaration', 'ImportExpression'])('an %s only reaches lower layers', (kind) => {
  expect(lint('src/panels/share/address.ts', '../../teach/teach', kind)).toEqual([
    'panels must not import teach.',
  ]);
  expect(lint('src/teach/assignment/assignment-files.ts', '../../../cli/files', kind)).toEqual([
    'teach must not import cli.',
  ]);
  expect(lint('src/engine/run/queue.ts', '../../add-styles', kind)).toEqual(['engine must not import ui.']);
  expect(lint('debugger/workbench/open.ts', '../../src/panels/layout/open-panels', kind)).toEqual([]);
  expect(lint('cli/main.ts', '../src/state/run', kind)).toEqual(['cli must not import state.']);
  expect(lint('debugger/runtimes/driver.ts', '../../src/state/run', kind)).toEqual([
    'debugger/runtimes must not import state.',
  ]);
  expect(lint('debugger/runtimes/driver.ts', '../grading/report', kind)).toEqual([
    'debugger/runtimes must not import debugger/grading.',
  ]);
  // A subfolder may have the name of a layer.
  expect(lint('src/panels/files/open-files.ts', '../sources/../share/opening', kind)).toEqual([]);
});

test('a panel may draw a scene, but not reach the running stage', () => {
  expect(lint('src/panels/any.ts', '../stage/scene/resting')).toEqual([]);
  expect(lint('src/panels/any.ts', '../stage/view/stage-view')).toEqual(['panels must not import stage.']);
  expect(lint('src/state/any.ts', '../stage/scene/resting')).toEqual(['state must not import stage.']);
});

test('a panel only reaches the panels before it, also on demand', () => {
  expect(lint('src/panels/gallery/any.ts', '../compare/load')).toEqual([]);
  expect(lint('src/panels/share/any.ts', '../compare/open', 'ImportExpression')).toEqual([
    'panels/share must not import panels/compare.',
  ]);
  expect(lint('src/panels/programs.ts', './client/client')).toEqual([
    expect.stringMatching(/must not import panels\/client/),
  ]);
});

test('a folder of the teacher’s page only reaches the folders before it, and only its tabs stand above them', () => {
  expect(lint('src/teach/teach.tsx', './submissions/submissions')).toEqual([]);
  expect(lint('src/teach/submissions/any.ts', '../assignment/set-up')).toEqual([]);
  expect(lint('src/teach/assignment/any.ts', '../submissions/submissions')).toEqual([
    'teach/assignment must not import teach/submissions.',
  ]);
  expect(lint('src/teach/question-editor/any.ts', '../write-part')).toEqual([
    'teach/question-editor must not import src/teach/write-part.',
  ]);
  expect(lint('src/teach/teach.tsx', './another')).toEqual([expect.stringMatching(/^Add teach\/another/)]);
});

test('students are formed before marks, which know nothing of the class table', () => {
  expect(lint('src/grading/class/marks/any.ts', '../students/students')).toEqual([]);
  expect(lint('src/grading/class/students/any.ts', '../marks/marks')).toEqual([
    'grading/class/students must not import grading/class/marks.',
  ]);
});

test('a folder of the stage only reaches the folders before it', () => {
  expect(lint('src/stage/labels/any.ts', '../draw/shapes')).toEqual([]);
  expect(lint('src/stage/draw/any.ts', '../labels/bubble')).toEqual([
    'stage/draw must not import stage/labels.',
  ]);
  expect(lint('src/stage/draw/any.ts', '../new/any')).toEqual([expect.stringMatching(/^Add stage\/new/)]);
});

test('a folder of the engine only reaches the folders before it, and only three files stand above them', () => {
  expect(lint('src/engine/simulator.ts', './run/queue')).toEqual([]);
  expect(lint('src/engine/run/any.ts', '../pkg/any.js')).toEqual([]);
  expect(lint('src/engine/protocol/any.ts', '../run/queue')).toEqual([
    'engine/protocol must not import engine/run.',
  ]);
  expect(lint('src/engine/run/any.ts', '../simulator')).toEqual([
    'engine/run must not import src/engine/simulator.',
  ]);
  expect(lint('src/engine/another.ts', './run/queue')).toEqual([
    expect.stringMatching(/^Add engine\/another/),
  ]);
  expect(lint('src/files/any.ts', '../engine/run/queue')).toEqual(['files must not import engine.']);
});

test('the folders of the state and of the log reader only reach those before them', () => {
  expect(lint('src/state/browser/any.ts', '../run/run')).toEqual([
    'state/browser must not import state/run.',
  ]);
  expect(lint('src/sources/logs/playback.ts', './answer/why')).toEqual([]);
  expect(lint('src/sources/logs/facts/any.ts', '../answer/why')).toEqual([
    'sources/logs/facts must not import sources/logs/answer.',
  ]);
});

test('an unknown folder is an error', () => {
  expect(lint('src/helpers/any.ts', 'preact')).toEqual([expect.stringMatching(/^helpers is not a layer/)]);
});

test.each(['ImportDeclaration', 'ImportExpression'])(
  'only an entry file has an %s of the debugger',
  (kind) => {
    const said = (file: string, path: string) => lint(file, path, kind, 'debugger-entries');
    const refused = [expect.stringMatching(/^Only these files may import the debugger/)];

    expect(said('src/engine/run/queue.ts', '../../../debugger/runtimes/driver')).toEqual(refused);
    expect(said('tests/unit/any.test.ts', '../../debugger/page')).toEqual(refused);
    expect(said('build/manual/pages.ts', '../../debugger/build/flaky-lab.ts')).toEqual(refused);
    expect(said('src/main.tsx', '../debugger/page')).toEqual([]);
    expect(said('debugger/page.ts', './workbench/open')).toEqual([]);
  },
);

test('the maps of the code list the layers in their order, and the entry files', () => {
  const map = readFileSync(new URL('../../../../crate/ARCHITECTURE.md', import.meta.url), 'utf8');
  const folders = readFileSync(new URL('../../../src/README.md', import.meta.url), 'utf8');
  const [table] = /^\| `web\/src` .*?\n\n/ms.exec(folders)!;
  const listed = table
    .split('\n')
    .flatMap((row) => row.split('|')[1]?.match(/(?<=`|`\.\.\/)[\w-]+(?=`)/g) ?? []);

  expect([...listed, 'main']).toEqual(rules.LAYERS);
  for (const entry of rules.DEBUGGER_ENTRIES) expect(map).toContain(`\`${entry}\``);
});
