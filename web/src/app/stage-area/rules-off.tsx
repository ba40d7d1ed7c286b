/** A lasting label above the stage for each rule that is off, with its switch. */
import { original, switchedOff } from '../../panels/settings/switch-rule';
import { can } from '../../state/run/run';
import { onDemand } from '../../ui/on-demand';

const RuleSwitches = onDemand(() => import('./rule-switches').then((m) => m.RuleSwitches));

export function RulesOff() {
  // A rule that the reader has switched on stays, so that they can switch it off again.
  const names = [...new Set([...original.value.off, ...switchedOff.value])];
  if (names.length === 0 || !can('tune')) return null;

  return <RuleSwitches names={names} />;
}
