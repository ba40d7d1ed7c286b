import * as commander from 'commander';
import { programCommands, programResults, wholeProjects } from '../debugger/cli/commands';
import { version } from '../package.json';
import { Unreadable } from '../src/sources/input';
import { explore } from './runs/explore';
import { gradescope } from './teach/gradescope';
import { lin } from './lin/lin';
import { merge } from './teach/merge';
import { puzzle } from './puzzle';
import { run } from './runs/run';
import { Failure, OK, WRONG } from './status';
import { trace } from './runs/trace';
import { parse, type Command } from './command';
import { print, warn } from './output';
import { serve } from './serve';
import { currentCall, PROGRAM_NAME, programCall } from './shell';
import { verify } from './teach/verify';
import { whatIf } from './what-if';
import { why } from './why';

/** The commands by who needs them, in the order of the help. */
const GROUPS: Record<string, Command[]> = {
  'For learners': [serve, puzzle, whatIf],
  'For teachers': [verify(wholeProjects), merge(programResults), gradescope],
  'For engineers': [why, lin, run, trace, explore],
  'For students who write Raft': programCommands,
};

export const COMMANDS: readonly Command[] = Object.values(GROUPS).flat();

/** Runs the command that the arguments name, and returns the exit status. */
export async function main(args: string[]): Promise<number> {
  try {
    if (args.length === 0) throw new Failure(overview(['--help']).trimEnd());
    const [name, ...rest] = withHelpAsOption(args);
    const command = COMMANDS.find(({ about }) => about.name === name);
    if (command !== undefined) return await command.run(rest);
    await print(overview([name!]));
    return OK;
  } catch (failure) {
    // Any other exception is our bug, and must not get the exit status of a finding.
    warn(
      failure instanceof Failure || failure instanceof Unreadable
        ? failure.message
        : describeFailure(failure),
    );
    return WRONG;
  }
}

/** `help search` means `search --help`. */
function withHelpAsOption(args: string[]): string[] {
  const [first = '', topic = 'help'] = args;
  if (!['help', '--help', '-h'].includes(first)) return args;
  return topic === 'help' ? ['--help'] : [topic, '--help'];
}

/** The list of commands, or the version. Anything else is a typo, and the `Failure` suggests what was meant. */
function overview(args: string[]): string {
  const parser = new commander.Command(PROGRAM_NAME)
    .version(version)
    .helpCommand(true)
    .configureHelp({ formatHelp: listOfCommands });
  for (const { about } of COMMANDS) parser.command(about.name);
  const helpCall = `${programCall()} help`;
  const text = args[0] === '--' ? undefined : parse(parser, args, helpCall);
  if (text === undefined) throw new Failure(`the command must come first. For help, run:\n  ${helpCall}`);
  return text;
}

/** Commander's own layout would not fit a screen of 24 lines. */
function listOfCommands(): string {
  const lines = [`Usage: ${PROGRAM_NAME} COMMAND [options]`];
  for (const [heading, commands] of Object.entries(GROUPS)) {
    lines.push(`${heading}:`);
    for (const { about } of commands) lines.push(`  ${about.name.padEnd(12)}${about.summary}`);
  }
  lines.push("For a command's options and examples, add --help after its name.");
  return `${lines.join('\n')}\n`;
}

function describeFailure(failure: unknown): string {
  if (failure instanceof RangeError && failure.message.includes('allocate Wasm memory')) {
    // `run`, `trace` and `lin` need 12 GB, and `verify` and `grade` 24 GB. With the flag, they need 1 GB and 2.5 GB.
    return `there is not enough address space (ulimit -v): WebAssembly reserves 10 GB for each thread. Raise the limit, or run this command, which needs 2.5 GB in total:\n  node --disable-wasm-trap-handler ${currentCall()}`;
  }
  return failure instanceof Error ? (failure.stack ?? failure.message) : JSON.stringify(failure);
}
