import { LAB_CHECK } from '../lab/check/checker';
import { labProject } from '../lab/protocol';
import { hereIf, type Protocol } from '../protocol';
import { holdsService, readService } from './folder';
import { KV_SEARCH } from './search';

export const SERVICE: Protocol = {
  matches: holdsService,
  here: hereIf(holdsService),
  search: KV_SEARCH,
  check: LAB_CHECK,
  open: async (path, variables) => labProject(await readService(path), variables),
};
