/**
 * `cli.mjs`: checks Node's version, then loads the command line. An old Node cannot even parse the rest, so this file
 * and its imports keep to the syntax of Node 12: no `?.`, no `??` and no top-level `await`.
 */
import { newerNodeAdvice, OLDEST_NODE } from './node-version';

if (parseInt(process.versions.node) < OLDEST_NODE) {
  process.stderr.write(
    `Node ${process.versions.node} is too old for Raft Playground.\n${newerNodeAdvice()}\n`,
  );
  process.exitCode = 2;
} else void import(/* @vite-ignore */ new URL('cli-main.mjs', import.meta.url).href);
