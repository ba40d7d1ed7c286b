/** The core's limit for a history, so that a larger file is refused before it is read. */
export const MAX_HISTORY_BYTES = 100_000_000;
