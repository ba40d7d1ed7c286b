/** Full seats appear at their moment, even if their step is not told, and linger after it. */

import type { FullSeats } from '../labels/facts';
import type { ReadingClock } from './reading-clock';
import type { Choices } from './step-choice';
import { isSummary, type NarrationStep } from '../steps/step';

/** In ms of real time. */
const LINGER = 1500;

export class LingeringSeats {
  #last: { id: string; seats: FullSeats; until: number; wasTold: boolean } | undefined;

  clear(): void {
    this.#last = undefined;
  }

  /** The seats to show beside the current sentence. */
  update(
    current: NarrationStep | undefined,
    { frame, steps }: Choices,
    clock: ReadingClock,
  ): FullSeats | undefined {
    const filled = steps.filter(({ seats, at }) => seats && at === frame.now);
    const { id, seats } = filled.find((step) => step.id === current?.id) ?? filled[0] ?? {};
    if (id && seats && id !== this.#last?.id)
      this.#last = { id, seats, until: clock.now + LINGER, wasTold: false };

    const last = this.#last;
    if (!last) return undefined;

    const isTold = last.id === current?.id;
    last.wasTold ||= isTold;
    if (isTold && clock.progress === 'unread') last.until = clock.now + LINGER;

    // Beside the next sentence or the summary, the votes of a win would read as the copies of an entry.
    const hasMovedOn = isSummary(current) || (last.wasTold && !isTold);
    if (hasMovedOn && !last.seats.index) return undefined;
    return clock.now < last.until && steps.some((step) => step.id === last.id) ? last.seats : undefined;
  }
}
