import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { loadPyodide } from 'pyodide';
import { PYTHON_FOLDER } from '../../src/share/python-files.ts';

/** Python's standard library with bytecode. Making it takes seconds, so the file is kept for later builds. */
export async function compiledLibrary(web: URL): Promise<URL> {
  const script = readFileSync(new URL('debugger/runtimes/python/precompile.py', web), 'utf8');
  const name = createHash('sha256')
    .update(PYTHON_FOLDER + script)
    .digest('hex');
  const file = new URL(`node_modules/.cache/${name}.zip`, web);
  if (!existsSync(file)) {
    const pyodide = await loadPyodide({ env: { PYTHONHASHSEED: '0' } });
    pyodide.runPython(script);
    mkdirSync(new URL('.', file), { recursive: true });
    writeFileSync(file, pyodide.FS.readFile('/compiled.zip'));
  }
  return file;
}
