import { expect, test } from 'vitest';
import { ByDeadline } from '../../../src/library/by-deadline';

test('the first wait is always that of a sorted list, whichever waits are removed', () => {
  const waits = new ByDeadline<{ deadline: number }>();
  let model: { deadline: number }[] = [];

  for (let step = 0; step < 2000; step++) {
    const isGrowing = step % 400 < 250;
    const chosen = model[(step * step) % model.length];

    if (chosen && (!isGrowing || step % 3 === 0)) {
      waits.remove(chosen);
      model = model.filter((wait) => wait !== chosen);
    } else {
      const wait = { deadline: (step * 7) % 23 };
      waits.add(wait);
      model = [...model, wait].sort((one, other) => one.deadline - other.deadline);
    }
    expect(waits.first).toBe(model[0]);
    expect(waits.size).toBe(model.length);
  }

  expect(waits.takeAll()).toEqual(model);
  expect(waits.first).toBeUndefined();
});
