/** Has Go's own parser read a package. */
import { join } from 'node:path';
import type { PackageOutline } from '../../../runtimes/go/instrument';
import { is_tester_file } from '../../../core/pkg/raft_debugger.js';
import { TEST_CHECK } from '../../go-test/engine/self-check';
import { instrumenterOf } from '../../go/instrumenter';
import { SEARCH_CHECK } from '../../go/self-check';
import { sourcesOf } from '../../go/sources';
import { findGo } from '../../go/toolchain';
import { Workspace } from '../../go/workspace';

/** The student's code in a package. The core must be loaded. */
export async function ownCodeIn(folder: string): Promise<PackageOutline> {
  const files = Object.entries(await sourcesOf(folder));
  const own = files.filter(([name]) => !is_tester_file(join(folder, name)));
  if (own.length === 0) return { imports: [], declarations: [] };

  return Workspace.with(async (workspace) => {
    // A new Go may be able to run the search, but not the tests.
    const go = await findGo(folder, workspace, TEST_CHECK).catch(() =>
      findGo(folder, workspace, SEARCH_CHECK),
    );
    const instrumenter = await instrumenterOf(go, workspace);

    const sources = Object.fromEntries(own);
    const { outline } = await instrumenter({ sources, system: 'linux', isRaft: false, wantsOutline: true });
    return outline!;
  });
}
