/** How a message ended: delivered, or why not. */
export const OUTCOME = {
  DELIVERED: 0,
  /** Lost by the network. */
  LOST: 1,
  /** Hit a cut link. */
  CUT: 2,
  /** Arrived at a crashed replica. */
  DOWN: 3,
  /** Dropped by the user. */
  DROPPED: 4,
} as const;

/** A message that was dropped since the last frame: a flight record, followed by two more numbers. */
export const DROPPED_FLIGHT = { AT: 11, OUTCOME: 12, STRIDE: 13 } as const;
