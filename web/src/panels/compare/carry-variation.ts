/** Keeps a variation meaningful when the reader changes the run. */

const VARIED_ACTION = /^actions\.(\d+)(.*)$/s;

function actionsOf(scenario: string): string[] {
  const { actions = [] } = JSON.parse(scenario) as { actions?: object[] };
  return actions.map((action) => JSON.stringify(action));
}

/** Actions go by their position, which an earlier action shifts. Returns undefined if the varied action is gone. */
export function carryVariation(vary: string | undefined, from: string, to: string): string | undefined {
  const [, position, rest] = VARIED_ACTION.exec(vary ?? '') ?? [];
  if (position === undefined) return vary;

  const varied = actionsOf(from)[Number(position)] ?? '';
  const newPosition = actionsOf(to).indexOf(varied);
  return newPosition < 0 ? undefined : `actions.${newPosition}${rest!}`;
}

/** The same after the setup has left the list of actions. Times and replicas may differ, so this counts from the end. */
export function carryPastSetup(vary: string | undefined, from: string, to: string): string | undefined {
  const [, position, rest] = VARIED_ACTION.exec(vary ?? '') ?? [];
  if (position === undefined) return vary;

  const namesIn = (scenario: string) =>
    actionsOf(scenario).map((text) => (JSON.parse(text) as { do: string }).do);
  const before = namesIn(from).slice(Number(position));
  const after = namesIn(to);

  const isSame = after.slice(-before.length).join() === before.join();
  return isSame ? `actions.${after.length - before.length}${rest!}` : undefined;
}
