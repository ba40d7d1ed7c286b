/** A reporter that notes each file's time and each retry. `crate/xtask/src/test/log.rs` sums them up. */
import { appendFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';

export default class TestLog implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const { duration, collectDuration } = module.diagnostic();
    const rows = [`${Math.round(duration + collectDuration)}\t${module.relativeModuleId}\n`];

    for (const test of module.children.allTests('passed')) {
      if (!test.diagnostic()?.flaky) continue;

      const error = test.result().errors?.[0]?.message.split('\n')[0] ?? '';
      rows.push(`retry\t${module.relativeModuleId} > ${test.fullName} (${error})\n`);
    }
    appendFileSync(process.env['RAFT_PLAYGROUND_TEST_LOG']!, rows.join(''));
  }
}
