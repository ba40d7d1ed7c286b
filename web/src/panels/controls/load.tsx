/** The Load menu: what clients send, and what they do if no answer comes. */
import { DeclaredField } from '../settings/declared';
import { TimingWarning } from '../settings/timing-warning';
import { MenuForm } from './form';
import { WorkloadFields } from './workload-fields';

export function LoadForm() {
  return (
    <MenuForm>
      <WorkloadFields />
      <hr />
      <DeclaredField name="reads" />
      <DeclaredField name="retry_ms" />
      <DeclaredField name="sessions" />
      <TimingWarning />
    </MenuForm>
  );
}
