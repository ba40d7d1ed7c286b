/** A source of numbers below a limit, the same for the same seed. */
export function randomBelow(seed: number): (limit: number) => number {
  let state = seed % 2147483647 || 1;
  return (limit) => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
}

/** `count` seeds for a test to run with. A failing test names its seed in its title. */
export function seeds(count: number): number[] {
  return Array.from({ length: count }, (_, i) => 1000 + 7919 * i);
}

/**
 * The size of a seeded test's sample. `cargo xtask test --ci` asks for the small size, here and in
 * `crate/tests/sample/mod.rs`. A seed that has ever failed must run with both sizes.
 */
export function sampleSize(full: number, small: number): number {
  return process.env['RAFT_PLAYGROUND_SAMPLE'] === 'small' ? small : full;
}
