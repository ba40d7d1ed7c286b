/** The parts of the workbench that only a Raft in Go has. */
import { addStyles } from '../../../src/add-styles';
import { DEBUG_OFF } from '../../formats/builds';
import type { SharedProgram } from '../../../src/share/shared-program';
import { tab } from '../panes';
import css from './go.css?inline';
import { build } from './served';

addStyles(css);

export function BuildState({ program: { files } }: { program: SharedProgram }) {
  const now = build.value;
  const silent = Object.keys(files).find((file) => DEBUG_OFF.test(files[file]!));
  return (
    <div class="build-state" role="status" data-state={now?.state}>
      {now?.state === 'failed' ? (
        <>
          <p>Your last change does not build. This is the previous version.</p>
          <pre tabIndex={0}>{now.text}</pre>
        </>
      ) : now?.state === 'building' ? (
        <p>Building your change…</p>
      ) : tab.value !== 'Code' ? null : (
        <p>
          {now ? (
            'Use your own editor. Each time you save, your code is rebuilt and runs here.'
          ) : (
            <>
              Go code is read-only here. To pick up your edits, use the <code>open</code> command on your
              folder.
            </>
          )}
          {silent === undefined ? null : ` DPrintf is off in ${silent}.`}
        </p>
      )}
    </div>
  );
}
