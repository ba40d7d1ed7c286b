/** A field for a whole number within limits. */

interface WholeProps {
  label: string;
  value: number;
  least: number;
  most: number;
  set(value: number): void;
}

export function Whole({ label, value, least, most, set }: WholeProps) {
  const take = (input: HTMLInputElement): void => {
    input.valueAsNumber = Math.min(most, Math.max(least, Math.round(input.valueAsNumber) || 0));
    set(input.valueAsNumber);
  };
  return (
    <label class="whole">
      {label}
      <input
        key={value}
        type="number"
        min={least}
        max={most}
        defaultValue={value}
        onChange={(e) => take(e.currentTarget)}
      />
    </label>
  );
}
