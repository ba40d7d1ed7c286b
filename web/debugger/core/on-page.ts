/** Loads the debugger's core on the page's own thread, for what directs sandboxes: the search, and the judge of code. */
import { fetchCompiled } from '../../src/engine/core/core-address';
import { once } from '../../src/engine/core/on-page';
import { coreAddress } from './address';
import initialize from './pkg/raft_debugger.js';

export const loadCoreOnPage = once(() => initialize({ module_or_path: fetchCompiled(coreAddress()) }));
