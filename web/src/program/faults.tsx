/** "Find a fault" for the draft. */
import { signal } from '@preact/signals';
import { Sandbox } from '../guests/sandbox';
import { workbench } from '../panels/view';
import { Choices, Desk, Finding, KeptTests, Start } from '../search/desk';
import {
  FAULTS,
  foundIn,
  replayOf,
  rerun,
  searchProgram,
  type FaultKind,
  type FoundSchedule,
  type Plan,
} from '../search/programs';
import { draft, tab } from './draft';
import { openProgram } from './open';
import { onStage, openSchedule, share } from './running';
import { Whole } from './tests';

export const desk = new Desk<Sandbox, FoundSchedule>({
  name: 'program',
  lane: () => new Sandbox(),
  show: (found) => openSchedule(replayOf(found), found.fault),
  isShown: ({ actions }) => onStage.peek()?.program.actions === actions,
  rerun: (lanes, found) => rerun(lanes, draft.peek()!, found),
  version: () => draft.value?.files,
  share,
});

// A search belongs to one program, and its result must not take the stage once the person has moved on.
let before: typeof draft.value = null;
draft.subscribe((now) => {
  const isOther = now?.main !== before?.main;
  if (isOther) desk.cancel();
  // A link or a reload brings its story along.
  const isNews = now?.test !== before?.test && now?.actions !== desk.found.peek()?.actions;
  if (isOther || isNews) desk.found.value = now && foundIn(now);
  before = now;
});
workbench.subscribe(() => desk.cancel());

const seeds = signal(100);
const chosen = signal<FaultKind[] | null>(null);

/** The course never restarts a replica, so most programs save nothing, and every restart would break them. */
function faults(): readonly FaultKind[] {
  const saves = /\bopen\(|write_(text|bytes)|\.save\(/.test(Object.values(draft.value!.files).join());
  return chosen.value ?? FAULTS.filter((kind) => saves || !['restarts', 'slow-disks'].includes(kind));
}

export const searchDraft = (plan: Plan) =>
  desk.search(plan.seeds, (lanes, onProgress) => searchProgram(lanes, draft.peek()!, plan, onProgress));

export async function findInProgram(): Promise<void> {
  openProgram();
  tab.value = 'Faults';
  await searchDraft({
    faults: faults(),
    seeds: seeds.peek(),
    amongOurs: draft.peek()!.amongOurs,
    checks: [],
  });
}

export function Faults() {
  return (
    <div class="bench-page">
      {draft.value?.step === undefined ? (
        <>
          <Start desk={desk} label="Find a fault" start={findInProgram}>
            <Whole
              label="Schedules"
              value={seeds.value}
              least={1}
              most={100_000}
              set={(many) => (seeds.value = many)}
            />
          </Start>
          <Choices
            label="Faults to try"
            all={FAULTS}
            chosen={faults()}
            set={(kinds) => (chosen.value = kinds)}
          />
        </>
      ) : null}
      {desk.found.value === null ? (
        <p class="quiet-text">
          Your program runs under random faults until something breaks. The smallest story in which it does
          appears here.
        </p>
      ) : null}
      <Finding desk={desk} />
      <KeptTests desk={desk} />
    </div>
  );
}
