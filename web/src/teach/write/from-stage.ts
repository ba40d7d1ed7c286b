/** Gives a prediction, a bug hunt, a run to shrink or a tuning the run on the stage. */
import { title } from '../../state/run/open-text';
import { randomId } from '../../share/assignment-id';
import { captureStart } from '../own-task/stage';
import { at, replace, textOf, write } from './draft';
import type { Json, JsonObject } from '../own-task/json';
import { KINDS, type FormKind } from './kinds';

/** How long after the pause a new prediction asks for the leader. */
const PREDICTED_MS = 3000;

async function runFor(kind: Json | undefined): Promise<{ scenario: JsonObject; atMs: number } | null> {
  const start = await captureStart({ keepsScript: true });

  // These kinds have no budget, so the run itself needs an end.
  const needsEnd = kind === 'shrink' || kind === 'tune';
  return start && needsEnd ? { ...start, scenario: { ...start.scenario, end_ms: start.atMs } } : start;
}

function predictionFrom(shownUntilMs: number): JsonObject {
  const at_ms = Math.round(shownUntilMs / 1000) * 1000 + PREDICTED_MS;
  const question = { id: 'leader', says: `Who leads at ${at_ms} ms?`, answer: 'leader', at_ms };
  return { shown_until_ms: shownUntilMs, questions: [question] };
}

export async function beginWithStage(kind: FormKind): Promise<void> {
  const run = await runFor(kind);
  if (run === null) return;

  const common = {
    id: randomId(),
    title: title.peek(),
    section: '',
    kind,
    text: '',
    hints: [],
    scenario: run.scenario,
  };
  replace(textOf({ ...common, ...(kind === 'predict' ? predictionFrom(run.atMs) : KINDS[kind].keys) }));
}

export async function putStageIn(): Promise<void> {
  const run = await runFor(at(['kind']));
  if (run !== null) write(['scenario'], run.scenario);
}
