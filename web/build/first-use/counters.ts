/**
 * Prints a core's non-zero counters. `crate/xtask/wasm/src/first_load/profile.rs` adds the counters and reads this
 * output.
 */
export function printCounters(exported: object): void {
  for (const [name, reader] of Object.entries(exported)) {
    if (!name.startsWith('readCounters')) continue;

    // Each counter's number is followed by its count.
    const values = (reader as () => bigint[])();
    for (let index = 0; index < values.length; index += 2) {
      const [number, count] = values.slice(index, index + 2);
      if (count !== 0n) console.log(`${number} ${count}`);
    }
  }
}
