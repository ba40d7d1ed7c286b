import { linesOf } from '../../src/engine/playback/format';
import { Queue } from '../../src/engine/run/queue';
import { playbackOfRun } from '../../src/sources/own-run';
import { moment, oneFile, seedOf } from '../arguments';
import { command } from '../command';
import { flag, value } from '../options';
import { loadCore } from '../core';
import { plain, print, warn } from '../output';
import { endOf, noteRevision, notesOnEnd, opened, readScenario, runTowards } from '../scenario';
import { Failure, FOUND, OK } from '../status';
import { checkLimits, withinMemory } from './memory';

/** Events between two prints: a trace may be longer than memory. */
const BATCH = 4096;

/** Empty at the end. */
function nextBatch(lines: Iterator<string>): string {
  const batch: string[] = [];
  while (batch.length < BATCH) {
    const next = lines.next();
    if (next.done) break;
    batch.push(next.value);
  }
  return batch.join('');
}

export const trace = command({
  name: 'trace',
  summary: 'Print every event of a scenario',
  usage: 'SCENARIO [options]',
  description:
    'Runs a scenario on the built-in Raft and prints its events in order. A saved run stops where you saved it.',
  operands: { SCENARIO: 'a scenario, a saved run (.raft.json), or - for standard input' },
  options: {
    format: value(
      'FORMAT',
      'text (the default), ndjson for trace checkers, shiviz with vector clocks, or playback for the page',
    ),
    json: flag('the same as --format ndjson'),
    until: value(
      'MS',
      "stop after MS virtual milliseconds or a time such as 5s (default: the scenario's end, or else at least 10 s and past its last action)",
    ),
    seed: value('N', "the seed (default: the scenario's)"),
  },
  examples: [
    ['Read the first half second', 'trace scenario.json --until 500'],
    ['Write a log for ShiViz', 'trace scenario.json --format shiviz > run.log'],
  ],
  exitStatus: '0 if all invariants held, 1 if one broke.',
  async run({ values, positionals }) {
    const file = oneFile('trace', 'scenario', positionals);
    const { format = values.json === true ? 'ndjson' : 'text' } = values;
    if (format !== 'ndjson' && format !== 'shiviz' && format !== 'playback' && format !== 'text') {
      throw new Failure(`--format is "${format}": expected ndjson, shiviz, playback or text`);
    }
    if (values.json === true && format !== 'ndjson')
      throw new Failure(`--json and --format ${format} cannot be used together`);
    const until = moment('until', values.until);
    const seed = seedOf(values.seed);
    const instance = await loadCore();
    const scenario = await readScenario(instance, file);
    const core = opened(instance, scenario, seed);
    noteRevision(core);
    core.keep_journal(format === 'playback' ? 'ndjson' : format);
    const queue = new Queue(core, instance.memory);
    const end = endOf(core, scenario, until);
    for (const note of notesOnEnd(core, scenario, end)) warn(plain(note));

    if (format === 'playback') {
      const lines = linesOf(playbackOfRun(core, () => runTowards(queue, end, 1), end.now));
      for (let done = false; !done;) {
        const text = withinMemory(instance.memory, queue, () => nextBatch(lines));
        await print(text);
        done = text === '';
        if (!done) checkLimits(core, queue);
      }
    } else {
      await print(core.take_journal());
      for (let done = false; !done;) {
        done = withinMemory(instance.memory, queue, () => runTowards(queue, end, BATCH));
        await print(core.take_journal());
        if (!done) checkLimits(core, queue);
      }
    }
    return core.violation() === undefined ? OK : FOUND;
  },
});
