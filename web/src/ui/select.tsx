import { useId } from './use-id';

export interface SelectProps<T extends string> {
  label: string;
  value: T;
  options: [T, string][];
  set(value: T): void;
  /** Show the label only to screen readers. */
  bare?: boolean;
}

export function Select<T extends string>({ label, value, options, set, bare }: SelectProps<T>) {
  const id = useId();
  const box = (
    <select
      id={id}
      aria-label={bare ? label : undefined}
      value={value}
      onChange={(e) => set(e.currentTarget.value as T)}
    >
      {options.map(([v, text]) => (
        <option key={v} value={v} selected={v === value}>
          {text}
        </option>
      ))}
    </select>
  );
  return bare ? (
    box
  ) : (
    <div class="field">
      <label for={id}>{label}</label>
      {box}
    </div>
  );
}
