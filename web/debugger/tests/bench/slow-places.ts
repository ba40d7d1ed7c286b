/**
 * Runs the tests of our correct Go programs with slow places, and checks the rules in a recording of each run. It prints a
 * line for each count: its kind, the program, and the number. `cargo xtask bench slow-places` runs it.
 *
 * Usage: node slow-places.ts [PATTERN] [PERCENT_OF_RUNS]
 */
import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';

// Node cannot load the command line's modules, and a bundle would not find the programs, which lie beside their modules.
await runnerImport(fileURLToPath(new URL('slow-place-runs.ts', import.meta.url)));
