import { linesOf } from '../engine/playback/format';
import { Queue } from '../engine/queue';
import { playbackOfRun } from '../sources/own-run';
import { flag, moment, oneFile, parsed, seedOf, value, type Command } from './command';
import { loadCore } from './core';
import { print } from './output';
import { endOf, opened, readScenario, runTowards } from './scenario';
import { Failure, FOUND, OK } from './status';

/** Events between two prints: a trace may be longer than memory. */
const BATCH = 4096;

/** Runs a scenario and prints what happens, in order. */
export const trace: Command = {
  usage: `\
trace SCENARIO [--format ndjson|shiviz|playback|text | --json] [--until MS] [--seed N]
    Runs a scenario (a file, or - for standard input) and prints what happens, in order:
    as one JSON object a line (ndjson, or --json) for checkers of traces, with vector clocks for
    ShiViz (shiviz), whose first line is how to read it, as a file that the page plays back
    (playback), or in words (text, the default).
    Also a run that the page saved (.raft.json), up to the moment at which it stood. Any other
    ends with its scenario. --until ends it after MS milliseconds of virtual time (10,000 where
    neither the call nor the scenario says).
    Exit status: 0 if all invariants held, 1 if one was broken.
`,
  async run(args) {
    const { values, positionals } = parsed(args, { format: value, json: flag, until: value, seed: value });
    const file = oneFile('trace', 'scenario', positionals);
    const { format = values.json === true ? 'ndjson' : 'text' } = values;
    if (format !== 'ndjson' && format !== 'shiviz' && format !== 'playback' && format !== 'text') {
      throw new Failure(`--format is "${format}": ndjson, shiviz, playback and text are allowed`);
    }
    if (values.json === true && format !== 'ndjson')
      throw new Failure(`--json and --format ${format} exclude each other`);
    const until = moment('until', values.until);
    const seed = seedOf(values.seed);
    const instance = await loadCore();
    const scenario = await readScenario(instance, file);
    const core = opened(instance, scenario, seed);
    core.keep_journal(format === 'playback' ? 'ndjson' : format);
    const queue = new Queue(core, instance.memory);
    const end = endOf(core, scenario, until);
    if (format === 'playback') {
      for (const line of linesOf(playbackOfRun(core, () => runTowards(queue, end, 1), end.now)))
        await print(line);
    } else {
      await print(core.take_journal());
      for (let done = false; !done;) {
        done = runTowards(queue, end, BATCH);
        await print(core.take_journal());
      }
    }
    return core.violation() === undefined ? OK : FOUND;
  },
};
