/** A field for a whole number within limits. */

interface WholeProps {
  label: string;
  value: number;
  min: number;
  max: number;
  set(value: number): void;
}

export function Whole({ label, value, min, max, set }: WholeProps) {
  const take = (input: HTMLInputElement): void => {
    input.valueAsNumber = Math.min(max, Math.max(min, Math.round(input.valueAsNumber) || 0));
    set(input.valueAsNumber);
  };
  return (
    <label class="whole">
      {label}
      <input
        key={value}
        type="number"
        min={min}
        max={max}
        defaultValue={value}
        onChange={(e) => take(e.currentTarget)}
      />
    </label>
  );
}
