/** Builds the tests of one Go package so that they run from a seed, in virtual time. */
import type { Workspace } from '../../go/workspace';
import type { BuildOptions, Built } from './types';

/** The binary lives in the workspace. */
export function buildTests(
  _folder: string,
  _workspace: Workspace,
  _options: BuildOptions = {},
): Promise<Built> {
  return Promise.resolve({ kind: 'not tried', reason: 'this version cannot build tests yet' });
}
