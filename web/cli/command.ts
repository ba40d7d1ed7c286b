/**
 * Turns a command's declaration into its parser and its help. Commander does the parsing and the layout.
 *
 * To add a command or an option, with paths from `web/cli`:
 *
 * 1. Declare it with `command`, as `lin/lin.ts` does, and list it in `commands.ts`, of which the debugger has its
 *    own.
 * 2. Declare each option that names a file with `input` and `output` from `options.ts`. `overwrite.ts` then
 *    refuses an output that would destroy something.
 * 3. Print with `print` and `warn` from `output.ts`, which filter control characters.
 * 4. Run `RECORD=1 cargo xtask test cli commands --dev && npm run format` in `web`, which writes
 *    `web/docs/commands.md`. That page only names the options, so the help is their reference.
 * 5. Describe each new key of `--json` in `web/docs/output.schema.json`, and list a top-level one in `json.md`.
 */
import { existsSync } from 'node:fs';
import * as commander from 'commander';
import { expanded } from './globs';
import type { Option, Options, Values } from './options';
import { print } from './output';
import { checkOutputs } from './overwrite';
import { isStandardOutput } from './replace-file';
import { PROGRAM_NAME, programCall } from './shell';
import { Failure, OK } from './status';

/** What the help and the manual say about a command. Texts are plain paragraphs; the help wraps them. */
export interface About<Declared extends Options = Options> {
  name: string;
  /** Its line in the list of commands: at most 64 characters, without a period. */
  summary: string;
  /** What follows the name in a call, such as "SCENARIO [options]". */
  usage: string;
  description: string;
  /** What each operand in `usage` means. */
  operands?: Record<string, string>;
  options: Declared;
  /** What a call does, and its arguments from the command's name on. */
  examples: [about: string, call: string][];
  exitStatus: string;
}

export interface Call<Declared extends Options> {
  values: Values<Declared>;
  /** With patterns such as `*.json` expanded. */
  positionals: string[];
  /** The words after `--`, if the command declares `afterDashes` and the call has `--`. */
  rest: string[] | undefined;
}

interface Declaration<Declared extends Options> extends About<Declared> {
  /**
   * What `--` introduces: another program's call, which is passed on untouched, or paths, which options may follow.
   * By default it only ends the options.
   */
  afterDashes?: 'call' | 'paths';
  /** Returns the exit status. */
  run(call: Call<Declared>): Promise<number>;
}

export interface Command {
  about: About;
  /** Takes the arguments after the command's name, and returns the exit status. */
  run(args: string[]): Promise<number>;
}

export function command<Declared extends Options>(declared: Declaration<Declared>): Command {
  return {
    about: declared,
    async run(args) {
      const { own, rest } = split(args, declared.afterDashes);
      const parser = parserOf(declared);
      const help = parse(parser, own, `${programCall()} help ${declared.name}`);
      if (help !== undefined) {
        await print(help);
        return OK;
      }
      checkValuesAreGiven(own, declared.options);
      const values = parser.opts<Values<Options>>();
      const positionals = await expanded(parser.args);
      const after = rest && declared.afterDashes === 'paths' ? await expanded(rest) : rest;
      printStandardOutputs(declared.options, values);
      await checkFiles(declared.options, values, [...positionals, ...(after ?? [])]);
      return declared.run({ values: values as Values<Declared>, positionals, rest: after });
    },
  };
}

function split(
  args: string[],
  afterDashes: 'call' | 'paths' | undefined,
): { own: string[]; rest?: string[] } {
  const dashes = args.indexOf('--');
  if (afterDashes === undefined || dashes < 0) return { own: args };
  const [own, rest] = [args.slice(0, dashes), args.slice(dashes + 1)];
  const option =
    afterDashes === 'paths' ? rest.findIndex((word) => /^--\w/.test(word) && !existsSync(word)) : -1;
  return option < 0 ? { own, rest } : { own: [...own, ...rest.slice(option)], rest: rest.slice(0, option) };
}

/** Commander would read `--out --json` as a file named "--json". */
function checkValuesAreGiven(args: string[], options: Options): void {
  for (const [name, { type, placeholder }] of Object.entries(options)) {
    if (type === 'flag') continue;
    const next = args.find((word, nth) => args[nth - 1] === `--${name}` && word.startsWith('--'));
    if (next !== undefined)
      throw new Failure(`--${name} needs a value (${placeholder!}), but ${next} follows it`);
  }
}

/** `/dev/stdout` is `-`, so that the command prints nothing else there, and does not reopen the shell's file. */
function printStandardOutputs(options: Options, values: Values<Options>): void {
  for (const [name, path] of Object.entries(values))
    if (options[name]?.isOutput && isStandardOutput(String(path))) values[name] = '-';
}

async function checkFiles(options: Options, values: Values<Options>, operands: string[]): Promise<void> {
  const given = Object.entries(options).flatMap(([name, option]) =>
    [values[name] ?? []].flat().map((path) => ({ name: `--${name}`, path: String(path), option })),
  );
  await checkOutputs(
    given.flatMap(({ name, path, option }) => (option.isOutput ? [{ name, path }] : [])),
    [...operands, ...given.filter(({ option }) => option.isInput).map(({ path }) => path)],
  );
}

/** Keeps an option's name as it is written. Commander would change its case, and read `--no-op` as "not `--op`". */
class NamedOption extends commander.Option {
  override negate = false;

  override attributeName(): string {
    return this.name();
  }
}

/** Such as "--seeds N". */
export const termOf = (name: string, { placeholder }: Option): string =>
  placeholder === undefined ? `--${name}` : `--${name} ${placeholder}`;

function parserOf({ name, usage, description, operands = {}, options, examples, exitStatus }: About) {
  const parser = new commander.Command(`${PROGRAM_NAME} ${name}`)
    .usage(usage)
    .description(description)
    .allowExcessArguments()
    .helpOption('-h, --help', 'print this help');
  for (const [operand, about] of Object.entries(operands)) parser.argument(`[${operand}]`, about);
  for (const [long, { type, placeholder, about, group, isHidden = false }] of Object.entries(options)) {
    const option = new NamedOption(type === 'flag' ? `--${long}` : `--${long} <${placeholder!}>`, about);
    if (type === 'list') option.argParser((one, before: string[] | undefined) => [...(before ?? []), one]);
    if (group !== undefined) option.helpGroup(`${group}:`);
    parser.addOption(option.hideHelp(isHidden));
  }
  const calls = examples.map(([about, call]) => `  ${about}:\n    ${PROGRAM_NAME} ${call}`);
  const ending = new commander.Help().boxWrap(`Exit status: ${exitStatus}`, helpWidth());
  return parser
    .configureHelp({ optionTerm: ({ flags }) => flags.replace(/[<>]/g, '') })
    .addHelpText('after', `\nExamples:\n${calls.join('\n')}\n\n${ending}`);
}

const helpWidth = (): number => Math.min(100, (process.stdout.isTTY && process.stdout.columns) || 80);

/**
 * Returns the text to print if the arguments ask for help or for the version. Throws a `Failure` if they are wrong;
 * its message points to `helpCall`.
 */
export function parse(parser: commander.Command, args: string[], helpCall: string): string | undefined {
  let text = '';
  const collect = (more: string): void => void (text += more);
  parser.exitOverride().configureOutput({ writeOut: collect, writeErr: collect, getOutHelpWidth: helpWidth });
  try {
    parser.parse(args, { from: 'user' });
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof commander.CommanderError)) throw thrown;
    if (thrown.exitCode === 0) return text;
    throw new Failure(`${thrown.message.replace(/^error: /, '')}\nFor help, run:\n  ${helpCall}`);
  }
}
