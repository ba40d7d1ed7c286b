import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { foundIn, replayOf } from '../../grading/found-schedule';
import { protocolNamed, protocolOf } from '../../protocols/protocols';
import { readProgramFile } from '../../../src/share/shared-program';

const WEB = new URL('../../../', import.meta.url);

const PROTOCOL_FOLDER = /\/(cs3700|lab|kv|rawnode)\//;

function filesIn(folder: string): string[] {
  const files = globSync('**/*', { cwd: new URL(folder, WEB) });
  return files.map((file) => `${folder}/${file.replaceAll('\\', '/')}`);
}

function importsProtocol(file: string): boolean {
  const code = readFileSync(new URL(file, WEB), 'utf8');
  const imports = code.match(/(?<=(from |import[ (])')\.[^']+/g) ?? [];
  return imports.some((path) => PROTOCOL_FOLDER.test(path));
}

test('outside their own folders, only the lists of protocols, runtimes and checks import a protocol', () => {
  const files = ['src', 'cli', 'debugger']
    .flatMap(filesIn)
    .filter((file) => /\.tsx?$/.test(file) && !file.includes('/tests/') && !PROTOCOL_FOLDER.test(file));

  expect(new Set(files.filter(importsProtocol))).toEqual(
    new Set([
      'debugger/cli/protocols.ts',
      'debugger/grading/check/cs3700.ts',
      'debugger/runtimes/service.ts',
      'debugger/protocols/protocols.ts',
    ]),
  );
});

test.each([
  ['found-by-cli', 'course'],
  ['go-found', 'lab'],
] as const)('the settings of the stored schedule %s come back from the core’s form', (file, name) => {
  const program = readProgramFile(
    readFileSync(new URL(`../../../tests/stored/programs/${file}.program.json`, import.meta.url), 'utf8'),
  );
  if (!('files' in program)) throw new Error(program.message);
  const [found, protocol] = [foundIn(program)!, protocolNamed(name)];
  expect([protocolOf(program), protocolOf(found)]).toEqual([protocol, protocol]);
  const { checks, lab } = replayOf({ ...found, ...protocol.fromCore(protocol.toCore(found)) }).test!;
  expect([checks, lab]).toEqual([program.test!.checks, program.test!.lab]);
});
