// Runs Ruff on the Python files in runtimes and the test Rafts. Its WebAssembly build needs no Python, but has no command line.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { setFlagsFromString } from 'node:v8';

// Node would optimise Ruff for ten times as long as the check takes.
setFlagsFromString('--liftoff-only');
const { PositionEncoding, Workspace } = await import('@astral-sh/ruff-wasm-nodejs');

const settings = {
  'line-length': 120,
  'target-version': 'py312',
  lint: { select: ['E', 'F', 'W', 'B', 'UP', 'ANN'], ignore: ['ANN401'] },
};
const ruff = new Workspace(settings, PositionEncoding.Utf16);

const paths = ['debugger/runtimes', 'debugger/tests/programs/rafts'].flatMap((folder) =>
  globSync('**/*', { cwd: folder }).map((name) => `${folder}/${name}`),
);

for (const path of paths.filter((path) => path.endsWith('.py'))) {
  const text = readFileSync(path, 'utf8');
  const errors = ruff
    .check(text)
    .map(({ start_location, code, message }) => `${start_location.row}: ${code} ${message}`);
  if (process.argv.includes('--write')) writeFileSync(path, ruff.format(text));
  else if (ruff.format(text) !== text) errors.push('1: not formatted: run `npm run format`');
  for (const error of errors) process.stderr.write(`${path}:${error}\n`);
  if (errors.length > 0) process.exitCode = 1;
}
