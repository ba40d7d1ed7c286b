const FOLDERS = { playground: 'tests', debugger: 'debugger/tests' };

/** `cargo xtask test playground` and `cargo xtask test debugger` set the variable. */
const HALF = process.env['RAFT_PLAYGROUND_HALF'] as keyof typeof FOLDERS | undefined;

/** The pattern in the tests' folder of each half that is being tested. */
export function testFiles(pattern: string): string[] {
  const folders = HALF ? [FOLDERS[HALF]] : Object.values(FOLDERS);
  return folders.map((folder) => `${folder}/${pattern}`);
}
