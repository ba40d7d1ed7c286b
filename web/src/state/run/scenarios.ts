import first from '../../../../crate/scenarios/first-election.json?raw';
import { newRun } from '../../engine/run/new-run';
import { isSameButRevision } from '../../engine/run/revision';

export { newRun };

/** The bundled scenario that an embed opens if its address names no run. */
export const FIRST_SCENARIO = first;

/** The scenario that Play opens. It sends the first scenario's requests, until the reader acts. */
export const FREE_PLAY = JSON.stringify({
  ...(JSON.parse(first) as object),
  ...newRun('Free play'),
  about: 'Five replicas elect a leader (§5.2). Each put reaches a majority before it is answered (§5.3).',
});

/** Whether a scenario is free play, also if it was saved with an earlier revision. */
export function isFreePlay(text: string | null): boolean {
  return isSameButRevision(text, FREE_PLAY);
}

/** Whether a scenario's script only demonstrates Play. It still does after the reader has changed the cluster. */
export function isDemonstration(text: string | null): boolean {
  if (text === null) return false;
  return isSameButRevision(text, FIRST_SCENARIO) || titledScript(text) === titledScript(FREE_PLAY);
}

function titledScript(text: string): string {
  // The core has accepted the text. `trim` removes a byte order mark.
  const { title, actions } = JSON.parse(text.trim()) as Record<string, unknown>;
  return JSON.stringify([title, actions]);
}

/** All scenarios that come with the page. The list is fetched when it is first needed. */
export const bundledScenarios = () => import('./scenario-list').then(({ scenarios }) => scenarios);
