/** `show` for a failed run of a Go test. */
import { existsSync } from 'node:fs';
import { answer } from '../../../runtimes/asked-run';
import { readSource } from '../../go/read-source';
import { Workspace } from '../../go/workspace';
import { shortPath } from '../../../../cli/paths';
import type { FailureOpener } from '../../show/open-failure';
import { pauseText } from '../slow-places';
import type { GoFailure } from './failure';
import { GoReplay } from './replay';

export const openGoFailure: FailureOpener<GoFailure> = (failure, use) =>
  Workspace.with(async (workspace) => {
    const replay = await GoReplay.of(failure, workspace);

    return use({
      title: titleOf(failure),
      isEdited: Object.entries(failure.build.texts).some(
        ([path, text]) => !existsSync(path) || readSource(path) !== text,
      ),
      pathOf: (file) => shortPath(replay.build.paths[file] ?? file),

      async ask(question) {
        // Only a replay knows the replicas' names, and a report has usually made one.
        if (question.replica !== undefined && replay.replicas === undefined)
          await replay.observe({ count: [], trace: [], keep: 0 });

        return answer(replay.asked(question), question);
      },
    });
  });

function titleOf({ request: { test, seed, delays } }: GoFailure): string {
  const pause = typeof delays === 'object' ? `, pausing ${pauseText(delays)}` : '';
  return `${test}, seed ${seed}${pause}`;
}
