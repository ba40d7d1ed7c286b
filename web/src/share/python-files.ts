/** Where the built site has Pyodide. The folder names the version, so browsers may keep its files for good. */
import pyodide from 'pyodide/package.json' with { type: 'json' };

export const PYTHON_FOLDER = `python/${pyodide.version}/`;

export const PYTHON_FILES = [
  'pyodide.mjs',
  'pyodide.asm.mjs',
  'pyodide.asm.wasm',
  'python_stdlib.zip',
  'pyodide-lock.json',
] as const;

export type PythonFiles = Record<(typeof PYTHON_FILES)[number], ArrayBuffer>;
