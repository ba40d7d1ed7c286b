/** The branches panel: one row per branch of the run, as a tree. */
import { signal, useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { BranchView, TimelineView } from '../../engine/protocol/protocol';
import { goTo } from '../../state/run/moment';
import { frame, settings } from '../../state/run/run';
import { deleteBranch, syncTimeline, nameBranch, timeline } from '../../state/inquiries/timeline';
import { addStyles } from '../../add-styles';
import { closeBottomPanel } from '../layout/open-panels';
import { ms, plural } from '../../ui/format';
import { AskFirst } from '../../ui/fields';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { slowFrame } from '../../state/run/paced-frame';
import { Marks, nameOf, useWidth } from './parts';
import css from './branches.css?inline';
import { Comparison } from './comparison';
import { HoverCard } from './hover-card';
import { usePointed } from './pointed';
import { clamped, lineDuration, timeUnder } from './scale';
import { isInputMethodKey } from '../../ui/input-method';

addStyles(css);

/** The branch being compared with the current one. */
const compared = signal<number | null>(null);

const ROW = 26;

export function Branches() {
  useEffect(syncTimeline, []);
  const now = timeline.value;
  const other = now?.branches.find(({ number }) => number === compared.value && number !== now.current);
  return (
    <section class="logs-panel branches" aria-label="Branches" data-region tabIndex={-1}>
      <header class="branches-head">
        <h2 class="eyebrow">Branches</h2>
        <p class="quiet-text">
          {(now?.branches.length ?? 1) < 2
            ? 'Go back and do something different. The original run stays here as a branch.'
            : 'Hover to preview a moment, click to go there.'}
        </p>
        <ManualLink topic="branches" />
        <button
          class="quiet square"
          aria-label="Close the branches"
          title="Back to the logs (B)"
          onClick={() => closeBottomPanel('branches')}
        >
          <Icon name="close" />
        </button>
      </header>
      {now && other ? (
        <Comparison
          key={`${now.current} ${other.number}`}
          one={current(now)}
          other={other}
          end={() => (compared.value = null)}
        />
      ) : null}
      {now ? (
        <ul class="branches-rows">
          {inOrder(now.branches).map(({ branch, depth }) => (
            <Row key={branch.number} branch={branch} depth={depth} now={now} />
          ))}
        </ul>
      ) : null}
    </section>
  );
}

const current = (now: TimelineView): BranchView =>
  now.branches.find(({ number }) => number === now.current) ?? now.branches[0]!;

/** Depth-first order. Among siblings, the latest fork comes first. */
function inOrder(
  branches: BranchView[],
  parent: number | null = null,
  depth = 0,
): { branch: BranchView; depth: number }[] {
  return branches
    .filter((branch) => branch.parent === parent)
    .toSorted((one, other) => other.from - one.from)
    .flatMap((branch) => [{ branch, depth }, ...inOrder(branches, branch.number, depth + 1)]);
}

function Row({ branch, depth, now }: { branch: BranchView; depth: number; now: TimelineView }) {
  const { number } = branch;
  const here = number === now.current;
  const renaming = useSignal(false);
  const rename = useRef<HTMLButtonElement>(null);
  const name = nameOf(branch);
  return (
    <li class={here ? 'here' : ''}>
      <div class="branch-name" style={{ paddingLeft: `${Math.min(depth, 6) * 12}px` }}>
        {renaming.value ? (
          <Renaming
            name={name}
            done={(to, byKey) => {
              renaming.value = false;
              if (byKey) rename.current?.focus();
              if (to !== null) void nameBranch(number, to);
            }}
          />
        ) : (
          <button
            class="quiet"
            aria-current={here}
            title={`Go to its end, ${ms(branch.end)} ms`}
            onClick={() => void goTo(branch.end, number)}
          >
            {name}
          </button>
        )}
      </div>
      <Strip branch={branch} now={now} />
      <div class="branch-buttons">
        <span class="quiet-text">{plural(branch.actions.length, 'action')}</span>
        <button
          class="quiet"
          disabled={here}
          aria-pressed={compared.value === number && !here}
          title="Show this branch beside the current one, with what clients saw on each"
          onClick={() => (compared.value = compared.value === number ? null : number)}
        >
          Side by side
        </button>
        <button
          ref={rename}
          class="quiet"
          onClick={() => (renaming.value = true)}
          aria-label={`Rename ${name}`}
        >
          Rename
        </button>
        <AskFirst
          look="quiet square"
          disabled={here || branch.parent === null}
          label={`Delete ${name}`}
          question="Delete it for good?"
          title={
            branch.parent === null
              ? 'The first run cannot be deleted'
              : here
                ? 'This branch is on screen'
                : 'Delete'
          }
          press={() => void deleteBranch(number)}
        >
          <Icon name="close" />
        </AskFirst>
      </div>
    </li>
  );
}

function Renaming({ name, done }: { name: string; done(to: string | null, byKey: boolean): void }) {
  const field = useRef<HTMLInputElement>(null);
  // Removing the field fires `blur`, which must not commit a second time.
  const over = useRef(false);
  const end = (to: string | null, byKey: boolean): void => {
    if (over.current) return;
    over.current = true;
    done(to, byKey);
  };
  // Focus at once, or the first keystroke would trigger a page shortcut.
  useLayoutEffect(() => field.current?.select(), []);
  return (
    <input
      ref={field}
      type="text"
      maxLength={60}
      aria-label="Branch name"
      value={name}
      onBlur={(event) => end(event.currentTarget.value.trim(), false)}
      onKeyDown={(event) => {
        if (isInputMethodKey(event)) return;
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        event.preventDefault();
        event.stopPropagation();
        end(event.key === 'Enter' ? event.currentTarget.value.trim() : null, true);
      }}
    />
  );
}

/** A branch on the shared time axis. The part shared with its parent is drawn thin. */
function Strip({ branch, now }: { branch: BranchView; now: TimelineView }) {
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box).value;
  const pointed = usePointed();
  const here = branch.number === now.current;
  const end = Math.max(branch.end, here ? (slowFrame.value?.end ?? 0) : 0);
  const longest = Math.max(...now.branches.map((other) => other.end), slowFrame.value?.end ?? 0);
  const all = lineDuration(longest, (settings.value?.end_ms ?? Infinity) * 1000);
  const place = (at: number): number => (at / all) * width;
  const timeAt = (event: MouseEvent): number => timeUnder(event, box.current!, all, end);
  const { at } = pointed;
  return (
    <div
      ref={box}
      class="strip"
      role="button"
      tabIndex={0}
      aria-label={`${nameOf(branch)}, from ${ms(branch.from)} to ${ms(end)} ms. Left and right choose a moment, Enter goes there.`}
      onPointerMove={(event) => pointed.hover(timeAt(event))}
      onPointerLeave={pointed.leave}
      onBlur={pointed.leave}
      onClick={(event) => void goTo(timeAt(event), branch.number)}
      onKeyDown={(event) => {
        const from = at ?? Math.min(frame.peek()?.now ?? 0, end);
        if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') {
          const to = from + (event.key === 'ArrowLeft' ? -all : all) / 100;
          pointed.show(clamped(to, end));
        } else if (event.key === 'Enter' || event.key === ' ') void goTo(from, branch.number);
        else return;
        event.preventDefault();
        event.stopPropagation();
      }}
    >
      <i class="shared" style={{ width: `${place(branch.from)}px` }} />
      <i
        class="own"
        style={{ left: `${place(branch.from)}px`, width: `${Math.max(place(end - branch.from), 2)}px` }}
      />
      {width > 0 ? <Marks branch={branch} all={all} width={width} height={ROW} /> : null}
      {here ? <i class="head" style={{ left: `${place(slowFrame.value?.now ?? 0)}px` }} /> : null}
      {at === null ? null : (
        <HoverCard branch={branch} at={at} all={all} width={width} close={pointed.close} spoken />
      )}
    </div>
  );
}
