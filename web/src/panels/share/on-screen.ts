/** Captures the current run for sharing. */
import type { Stamped } from '../../engine/protocol/protocol';
import {
  unknownRunFields,
  BOTTOM_PANELS,
  RUN_LIMITS,
  type UnknownRunFields,
  type SharedRun,
  type SharedView,
} from '../../share/shared-run';
import { isSameButRevision } from '../../engine/run/revision';
import { GRADER, isTestFile } from '../../files/test-file';
import { ask, changes, frame, runsSeen, scenarioText, settings } from '../../state/run/run';
import { bundledScenarios } from '../../state/run/scenarios';
import { selected } from '../../state/run/selection';
import { count } from '../../ui/format';
import { title } from '../../state/run/open-text';
import { bottomPanels, view } from '../layout/open-panels';
import { chosenView } from '../../state/controls/view-choice';
import { SECRET_RUN_ERROR, isSecret } from '../../state/run/export-run';

/** Fields that a later version added to the current run. Sharing it again passes them on. */
let inherited: { run: number; added: UnknownRunFields } | null = null;

export function inheritFields(run: SharedRun): void {
  inherited = { run: runsSeen.peek(), added: unknownRunFields(run) };
}

/**
 * The run with its moment and view. Null if there is none, or if it changes during the call. `inHaste` embeds
 * the scenario's text, because finding its id means fetching the list of bundled scenarios.
 */
export async function runOnScreen(inHaste = false): Promise<SharedRun | null> {
  const text = scenarioText.peek();
  if (text === null) return null;
  if (idCache?.text !== text && !inHaste) idCache = { text, id: await idOf(text) };
  const id = idCache?.text === text ? idCache.id : undefined;
  const actions = await actionsNow();
  const [now, opened] = [frame.peek(), settings.peek()];
  if (scenarioText.peek() !== text || actions === null || now === null || opened === null) return null;
  const added = inherited?.run === runsSeen.peek() ? inherited.added : null;
  return {
    ...added?.run,
    scenario: id ?? { ...added?.scenario, text, name: title.peek().slice(0, RUN_LIMITS.name) },
    seed: opened.seed,
    actions,
    moment: { ...added?.moment, now: now.now, processed: now.counters.processed, hash: now.hash },
    view: { ...added?.view, ...viewNow() },
    ...(isTest(text) ? { grader: GRADER } : { revision: opened.revision }),
  };
}

/** Why the run cannot be shared, or null if it can. */
export function whyNotShareable({ actions, moment }: SharedRun): string | null {
  if (isSecret.peek()) return SECRET_RUN_ERROR;
  if (actions.length > RUN_LIMITS.actions)
    return `This run has more than ${count(RUN_LIMITS.actions)} actions, which is too many to share. Undo some, or use Save run.`;

  const advice = 'Go back to an earlier moment, or use Save run, which saves the scenario and your actions.';
  if (moment.processed > RUN_LIMITS.processed)
    return `This moment comes after more than ${count(RUN_LIMITS.processed)} events, which is too many to share. ${advice}`;
  if (moment.now > RUN_LIMITS.now)
    return `This moment comes after more than a day of virtual time. ${advice}`;
  return null;
}

let testCache: { text: string; isTest: boolean } | null = null;

/** Whether the open text is a test file. Cached, because every URL update asks. */
function isTest(text: string): boolean {
  if (testCache?.text !== text) testCache = { text, isTest: isTestFile(text) };
  return testCache.isTest;
}

/** Caches the last lookup among the bundled scenarios. */
let idCache: { text: string; id: string | undefined } | null = null;

/** The id of the bundled scenario with this text, if any. */
async function idOf(text: string): Promise<string | undefined> {
  try {
    // Each candidate must be fetched, so narrow them down first. CS 3700 tests have no title of their own.
    const ownTitle = settings.peek()?.title;
    const all = await bundledScenarios();
    const candidates = all.filter(({ title, group }) =>
      isTest(text) ? group === 'Course tests' : title === ownTitle,
    );

    const texts = await Promise.all(candidates.map(({ load }) => load()));
    return candidates[texts.findIndex((bundled) => isSameButRevision(text, bundled))]?.id;
  } catch {
    // Fall back to embedding the text, which is longer but just as valid.
    return undefined;
  }
}

let actionCache: { run: number; actions: Stamped[] } | null = null;

/** The actions on the current branch. Cached until they change. */
async function actionsNow(): Promise<Stamped[] | null> {
  const run = changes.peek();
  if (actionCache?.run === run) return actionCache.actions;
  const answer = await ask({ type: 'timeline' });
  if (answer?.type !== 'timeline' || changes.peek() !== run) return null;
  const { current, branches } = answer.timeline;
  const actions = branches.find(({ number }) => number === current)?.actions ?? [];
  actionCache = { run, actions };
  return actions;
}

function viewNow(): SharedView {
  const shown: SharedView = {};
  const pick = selected.peek();
  const panel = view.peek();
  if (pick?.kind === 'replica' || pick?.kind === 'client') shown.selected = pick.name;
  const seen = bottomPanels.peek().flatMap((name) => BOTTOM_PANELS.find((known) => known === name) ?? []);
  const [foot, beside] = seen.reverse();

  // Links call a phone's sheet for the bottom panels "logs".
  if (panel !== null && panel !== 'bottom') shown.panel = panel;
  else if (panel && foot) shown.panel = 'logs';
  if (foot !== undefined) shown.foot = foot;
  if (beside !== undefined) shown.beside = beside;

  const layout = chosenView.peek();
  if (layout) shown.layout = layout;
  return shown;
}
