/** Recognizes lines in the syntax of other tools, which would otherwise store something that was not meant. */

export const ONE_AT_A_TIME = 'Send one line at a time, with one request in it.';

const AS_TEXT = 'To send this as text, put it in quotes.';

const REPLICA_FIRST = `Name the replica first, as in “to S1: get color”. ${AS_TEXT}`;

/** A key or a value in straight or curly quotes. */
const QUOTED = /(?<=[\s=＝])(?:"[^"]*(?:""[^"]*)*"|["“”„].*?["“”„]|['‘’‚].*?['‘’‚])(?=[\s=＝;]|$)/gs;

/** Redis has its options after the key and the value of a SET. */
const redisOption = (option: string): RegExp =>
  new RegExp(`^(?:put|set) [^ =]+[ =]+[^ =].* (?:${option})(?: |;?$)`, 'i');

const HABITS: [pattern: RegExp, hint: string][] = [
  [/(?:;|&&) ?(?:C\d+: ?)?(?:put|set|get|del|delete|cas) /i, `${ONE_AT_A_TIME} ${AS_TEXT}`],
  // A negative number is no flag.
  [/ (?!-inf(?:inity)?\b)--?[a-z]/i, `There are no flags. ${AS_TEXT}`],
  // A phone turns two hyphens into a dash. Before a capital letter, a dash is more likely text, as in "—Ada".
  [/ [–—][a-z]/, `There are no flags. ${AS_TEXT}`],
  [
    redisOption('NX|XX|IFEQ'),
    `There are no flags. ${AS_TEXT} To write only on a condition, use cas: cas lock "" me`,
  ],
  [redisOption('[EP]X(?:AT)? \\d+|KEEPTTL'), `There are no flags, and keys do not expire. ${AS_TEXT}`],
  [/^set \S+ \S+ get$/i, `There are no flags. ${AS_TEXT}`],
  [/^\S+ \S.* to S\d+$/i, REPLICA_FIRST],
  // In a write, "hello from S1" is an ordinary value.
  [/^(?:get|del|delete) \S.* from S\d+$/i, REPLICA_FIRST],
  // The page's own labels are not the field's syntax.
  [
    /^cas (?:\S+ not set\b|\S+=.* if )/i,
    'Give the key, the old value ("" if not set) and the new one: cas lock "" me',
  ],
  [
    /^delete \S+ if (?:not set|it is )/i,
    'To delete a key only if it has a value, use cas with "" as the new one: cas lock me ""',
  ],
];

/** What to type instead, if the command has such a habit outside its quotes. */
export function habitHint(command: string): string | undefined {
  const bare = command.replace(QUOTED, '""').replace(/\s+/g, ' ');
  return HABITS.find(([pattern]) => pattern.test(bare))?.[1];
}

export const asksForAllKeys = (command: string): boolean => /^(?:keys|ls|list|scan)(?:\s|$)/i.test(command);

/** A line break at either end only comes from how the line was copied. */
export const hasSeveralLines = (text: string): boolean => /[\n\r\u2028\u2029]/.test(text.trim());
