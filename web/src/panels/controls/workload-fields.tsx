/** The requests that clients send on their own. */
import { useSignal } from '@preact/signals';
import { tune } from '../../state/controls/offers';
import { settings } from '../../state/run/run';
import { NumberField, SliderField, Switch } from '../../ui/fields';

/** Requests per second when the load is first switched on. */
const DEFAULT_RATE = 20;

export function WorkloadFields() {
  const lastRate = useSignal(DEFAULT_RATE);
  const workload = settings.value?.workload;
  if (!workload) return null;

  const isOn = workload.rate > 0;
  const toggle = (start: boolean): void => {
    if (!start) lastRate.value = workload.rate;
    void tune({ workload: { rate: start ? lastRate.value : 0 } });
  };

  return (
    <>
      <Switch on={isOn} set={toggle}>
        Generate load
      </Switch>
      {isOn && (
        <div class="pair">
          <NumberField
            label="Requests"
            unit="per second"
            value={+workload.rate.toPrecision(3)}
            min={0}
            max={10000}
            set={(rate) => tune({ workload: { rate } })}
          />
          <SliderField
            label="Share of gets"
            value={workload.gets}
            min={0}
            max={1}
            step={0.05}
            written={`${Math.round(workload.gets * 100)}%`}
            set={(gets) => void tune({ workload: { gets } })}
          />
        </div>
      )}
    </>
  );
}
