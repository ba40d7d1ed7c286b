/** Fetches the run that `raft-playground test --open` serves. `cli/go-test/explain/open.ts` is the other side. */
import { TEST_RUNS } from '../../formats/recorded-test';
import { notify } from '../../../src/state/browser/notices';
import { openElsewhere } from '../../../src/panels/sources/open';

export async function openServedTest(secret: string): Promise<void> {
  const response = await fetch(TEST_RUNS + encodeURIComponent(secret)).catch(() => null);
  const file = response?.ok ? await response.blob().catch(() => null) : null;
  if (file) await openElsewhere([new File([file], 'test.playback.jsonl')]);
  else notify('This address is out of date. Run “raft-playground test” with --open again.', 'bad');
}
