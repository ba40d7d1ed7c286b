import { RangeField } from '../../ui/range-field';

type Range = [number, number];

interface LatencyFieldProps {
  value: Range;
  set(latency: Range): Promise<string | null>;
}

/** People measure round trips with ping, while scenarios state one way. So the field shows both. */
export function LatencyField({ value, set }: LatencyFieldProps) {
  return (
    <div class="field">
      <RangeField label="One-way latency" unit="ms" value={value} min={0.001} max={60_000} set={set} />
      <span class="quiet-text">{roundTrip(value)}</span>
    </div>
  );
}

export function roundTrip([min, max]: Range): string {
  const times = min === max ? `${2 * min}` : `${2 * min}–${2 * max}`;
  return `${times} ms round trip`;
}
