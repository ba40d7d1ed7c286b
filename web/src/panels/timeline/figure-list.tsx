/** The figures of a measurement, for the chart and for the comparison of two branches. */
import type { Figure } from '../../engine/words/measurement';

interface Props {
  figures: Figure[];
  /** Figures that differ from these are marked. */
  others?: Figure[];
}

export function FigureList({ figures, others = figures }: Props) {
  const otherValues = new Map(others);

  return (
    <dl>
      {figures.map(([name, value]) => (
        <div key={name} class={value === otherValues.get(name) ? '' : 'differs'}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
